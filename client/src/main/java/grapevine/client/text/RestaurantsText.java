package grapevine.client.text;

import grapevine.client.json.Restaurant;
import grapevine.client.text.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Formats restaurants as a table. In the ordering dialogue, the user picks a restaurant by its
 * number in the first column.
 */
public final class RestaurantsText {
  private static final int WIDTH_FOR_RATING = 90;

  /** For a short name and all that a table always has, except the id. */
  private static final int WIDTH_WITHOUT_ID = 34;

  private RestaurantsText() {}

  public static List<String> lines(Screen screen, List<Restaurant> items, boolean withIds) {
    return lines(screen, items, withIds, Set.of());
  }

  /**
   * The same for an owner, who also sees the restaurants with these ids, although they are hidden.
   */
  public static List<String> lines(
      Screen screen, List<Restaurant> items, boolean withIds, Set<String> hidden) {
    return lines(screen, items, withIds, hidden, 0);
  }

  /** The restaurants from one index up to, but without, another. They keep their numbers. */
  public static List<String> part(Screen screen, List<Restaurant> all, int from, int to) {
    return lines(screen, all.subList(from, to), false, Set.of(), from);
  }

  private static List<String> lines(
      Screen screen, List<Restaurant> items, boolean withIds, Set<String> hidden, int skipped) {
    int longestId = items.stream().mapToInt(item -> item.id().length()).max().orElse(0);

    // An id is never cut: commands need all of it. In a narrow window it stands below its row.
    boolean isIdBelow = withIds && longestId + WIDTH_WITHOUT_ID > screen.width();
    boolean hasIds = withIds && !isIdBelow;
    Table table =
        new Table(
            Column.right("#"),
            Column.flexible("Restaurant"),
            hasIds ? Column.left("Id") : Column.flexible("Cuisine").optional(),
            Column.left("Now"),
            Column.right("Away").optional(),
            Column.right("Fee"),
            Column.right("Minimum").optional(),
            Column.right("Minutes").optional(),
            Column.right("Rating").optional());
    if (screen.width() < WIDTH_FOR_RATING) {
      table.omit("Rating");
    }
    int number = skipped;
    for (Restaurant item : items) {
      table.row(
          Integer.toString(++number),
          item.name(),
          hasIds ? item.id() : cuisines(item.cuisines()),
          hidden.contains(item.id()) ? "hidden" : item.openNow() ? "open" : "closed",
          distance(item.distanceMetres()),
          (item.hasZones() ? "from " : "") + screen.money(item.deliveryFeePence()),
          screen.money(item.minimumOrderPence()),
          minutes(item.etaMinutes()),
          item.rating().isEmpty() ? "-" : item.rating());
    }
    List<String> rows = table.lines(screen);
    List<String> lines = new ArrayList<>();
    lines.add(rows.get(0));
    number = 0;
    for (Restaurant item : items) {
      lines.add(rows.get(++number));
      if (isIdBelow) {
        lines.add("   " + item.id());
      }
      opening(screen.formats(), item).ifPresent(text -> lines.add("   " + text));
    }
    items.stream()
        .map(Restaurant::serviceFee)
        .filter(Objects::nonNull)
        .findFirst()
        .ifPresent(fee -> lines.addAll(screen.wrap(serviceFee(screen, fee))));
    return lines;
  }

  private static String serviceFee(Screen screen, Restaurant.ServiceFee fee) {
    String least = screen.money(fee.minPence());
    return fee.percent() == 0 || fee.minPence() == fee.maxPence()
        ? "Every delivery also has a service fee of %s.".formatted(least)
        : "Every delivery also has a service fee of %d%%, from %s to %s."
            .formatted(fee.percent(), least, screen.money(fee.maxPence()));
  }

  /** As in "Opens tomorrow 12:00". Empty while it is open, and if the time is not known. */
  public static Optional<String> opening(RegionFormats formats, Restaurant restaurant) {
    String opensAt = restaurant.opensAt();
    return opensAt.isEmpty() || restaurant.openNow()
        ? Optional.empty()
        : Optional.of("Opens " + formats.time(opensAt));
  }

  /** As in "pies, fish and chips". The API joins the words of a cuisine by _ or -. */
  static String cuisines(List<String> cuisines) {
    return String.join(", ", cuisines).replaceAll("[_-]", " ");
  }

  static String distance(Long metres) {
    if (metres == null) {
      return "-";
    }
    return metres < 1_000 ? metres + " m" : "%.1f km".formatted(metres / 1_000.0);
  }

  private static String minutes(List<Integer> range) {
    return range.size() == 2 ? range.get(0) + "-" + range.get(1) : "-";
  }
}
