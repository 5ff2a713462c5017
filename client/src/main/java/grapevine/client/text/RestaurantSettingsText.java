package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.Dish;
import grapevine.client.json.TextSanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats dishes and settings of a restaurant for its owner. */
public final class RestaurantSettingsText {
  /**
   * A restaurant's opening periods for each weekday and for special dates. A period is a list of
   * two times.
   */
  public record Hours(
      Map<String, List<List<String>>> hours,
      Map<String, List<List<String>>> dates,
      Integer lastOrdersMinutes) {}

  public record DeliveryTerms(
      long minimumOrderPence,
      List<FeeBand> bands,
      List<DistanceZone> zones,
      Long radiusMetres,
      List<DistrictFee> districts) {}

  public record DistrictFee(List<String> outcodes, long feePence, long minimumOrderPence) {}

  public record FeeBand(long minimumAmountPence, long feePence) {}

  public record DistanceZone(long fromMetres, long extraFeePence, long minimumOrderPence) {}

  private RestaurantSettingsText() {}

  public static List<String> dish(Screen screen, Dish dish) {
    List<String> lines = new ArrayList<>();
    List<String> marks = new ArrayList<>();
    if (!dish.isOnMenu()) {
      marks.add("off the menu");
    }
    if (!dish.isInStock()) {
      marks.add("out of stock");
    }
    String marked = marks.isEmpty() ? "" : " (" + String.join(", ", marks) + ")";
    lines.addAll(screen.bill("", dish.id(), dish.name() + marked, screen.money(dish.pricePence())));
    lines.addAll(screen.indented(5, dish.category()));
    if (dish.needsTaxRate()) {
      lines.addAll(
          screen.indented(
              5,
              "Off sale until it has a tax rate. Use dish edit with --tax-percent or --taxes-like."));
    }
    if (!dish.choicesNeedingTaxRate().isEmpty()) {
      lines.addAll(
          screen.indented(
              5,
              "Some choices are off sale until you choose their tax rates on the kitchen's page, under Money."));
    }
    lines.addAll(MenuText.notes(screen, dish));
    lines.addAll(MenuText.optionLines(screen, dish));
    return lines;
  }

  public static String stock(Screen screen, ApiResponse answer) {
    record Stock(Integer portions) {}
    Integer portions = answer.as(Stock.class).portions();
    return screen.good(portions == null ? "Portions: unlimited" : "Portions left: " + portions);
  }

  public static List<String> dishes(Screen screen, ApiResponse answer) {
    record Dishes(List<Dish> items, int roomLeft) {}
    Dishes all = answer.as(Dishes.class);
    List<String> lines = new ArrayList<>();
    all.items().forEach(dish -> lines.addAll(dish(screen, dish)));
    lines.add("");
    lines.add("Dishes: " + all.items().size() + ".");
    if (all.roomLeft() == 0) {
      lines.addAll(screen.wrap("You cannot add more dishes one by one. Use dish import."));
    }
    return lines;
  }

  public static List<String> hours(Hours answer) {
    List<String> lines = new ArrayList<>();
    addHours(lines, answer.hours());
    addHours(lines, answer.dates());
    Integer last = answer.lastOrdersMinutes();
    if (last != null && last > 0) {
      lines.add("Last orders " + last + " minutes before closing.");
    }
    return lines;
  }

  private static void addHours(List<String> lines, Map<String, List<List<String>>> days) {
    days.forEach(
        (day, spans) -> {
          List<String> open = spans.stream().map(span -> String.join("-", span)).toList();
          lines.add(day + "  " + (open.isEmpty() ? "closed" : String.join(", ", open)));
        });
  }

  public static List<String> pause(Screen screen, ApiResponse answer) {
    record Pause(String until) {}
    String until = answer.as(Pause.class).until();
    return List.of(
        until.isEmpty()
            ? screen.good("Not paused.")
            : screen.bad("Paused until " + screen.formats().dated(until) + "."));
  }

  public static List<String> terms(Screen screen, DeliveryTerms answer) {
    List<String> lines = new ArrayList<>();
    lines.add(screen.bill("Minimum order", screen.money(answer.minimumOrderPence())));
    for (FeeBand band : answer.bands()) {
      String from = screen.money(band.minimumAmountPence());
      lines.add(screen.bill("Delivery from " + from, screen.money(band.feePence())));
    }
    for (DistanceZone zone : answer.zones()) {
      lines.addAll(
          screen.wrap(
              "From %s away: %s more, minimum order %s."
                  .formatted(
                      RestaurantsText.distance(zone.fromMetres()),
                      screen.money(zone.extraFeePence()),
                      screen.money(zone.minimumOrderPence()))));
    }
    for (DistrictFee fee : answer.districts()) {
      lines.addAll(
          screen.wrap(
              "To %s: delivery %s, minimum order %s."
                  .formatted(
                      TextSanitizer.clean(String.join(", ", fee.outcodes())),
                      screen.money(fee.feePence()),
                      screen.money(fee.minimumOrderPence()))));
    }
    lines.add("Delivers up to " + answer.radiusMetres() + " m away.");
    return lines;
  }
}
