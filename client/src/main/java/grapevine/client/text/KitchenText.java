package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Formats dishes and settings of a restaurant for its owner. */
public final class KitchenText {
  private KitchenText() {}

  public static List<String> dish(Screen screen, JsonNode dish) {
    List<String> lines = new ArrayList<>();
    List<String> marks = new ArrayList<>();
    if (!dish.path("onMenu").asBoolean(true)) {
      marks.add("off the menu");
    }
    if (!dish.path("inStock").asBoolean(true)) {
      marks.add("out of stock");
    }
    String marked = marks.isEmpty() ? "" : " (" + String.join(", ", marks) + ")";
    lines.addAll(
        screen.bill(
            "",
            Printable.of(dish, "id"),
            Printable.of(dish, "name") + marked,
            screen.money(dish.path("pricePence").asLong())));
    lines.addAll(screen.indented(5, Printable.of(dish, "category")));
    lines.addAll(MenuText.notes(screen, dish));
    lines.addAll(MenuText.optionLines(screen, dish));
    return lines;
  }

  public static String stock(Screen screen, JsonNode answer) {
    boolean isLimited = answer.path("portions").isInt();
    return screen.good(
        isLimited ? "Portions left: " + answer.path("portions").asInt() : "Portions: unlimited");
  }

  public static List<String> dishes(Screen screen, JsonNode all) {
    List<String> lines = new ArrayList<>();
    all.path("items").forEach(dish -> lines.addAll(dish(screen, dish)));
    lines.add("");
    lines.add("Dishes: " + all.path("items").size() + ".");
    int addedMax = all.path("addedMax").asInt();
    if (all.path("added").asInt() >= addedMax) {
      lines.addAll(
          screen.wrap("You cannot add more than " + addedMax + " one by one. Use dish import."));
    }
    return lines;
  }

  public static List<String> hours(JsonNode answer) {
    List<String> lines = new ArrayList<>();
    addHours(lines, answer.path("hours"));
    addHours(lines, answer.path("dates"));
    int last = answer.path("lastOrdersMinutes").asInt();
    if (last > 0) {
      lines.add("Last orders " + last + " minutes before closing.");
    }
    return lines;
  }

  private static void addHours(List<String> lines, JsonNode days) {
    for (var day : days.properties()) {
      List<String> spans = new ArrayList<>();
      for (JsonNode span : day.getValue()) {
        spans.add(span.path(0).asText() + "-" + span.path(1).asText());
      }
      String open = spans.isEmpty() ? "closed" : String.join(", ", spans);
      lines.add(Printable.clean(day.getKey()) + "  " + Printable.clean(open));
    }
  }

  public static List<String> pause(Screen screen, JsonNode answer) {
    String until = Printable.of(answer, "until");
    return List.of(
        until.isEmpty()
            ? screen.good("Not paused.")
            : screen.bad("Paused until " + LondonTime.dated(until) + "."));
  }

  public static List<String> terms(Screen screen, JsonNode answer) {
    List<String> lines = new ArrayList<>();
    lines.add(
        screen.bill("Minimum order", screen.money(answer.path("minimumOrderPence").asLong())));
    for (JsonNode band : answer.path("bands")) {
      String from = screen.money(band.path("minimumAmountPence").asLong());
      lines.add(screen.bill("Delivery from " + from, screen.money(band.path("feePence").asLong())));
    }
    for (JsonNode zone : answer.path("zones")) {
      lines.addAll(
          screen.wrap(
              "From %s away: %s more, minimum order %s."
                  .formatted(
                      RestaurantsText.distance(zone.path("fromMetres")),
                      screen.money(zone.path("extraFeePence").asLong()),
                      screen.money(zone.path("minimumOrderPence").asLong()))));
    }
    lines.add("Delivers up to " + answer.path("radiusMetres").asLong() + " m away.");
    return lines;
  }
}
