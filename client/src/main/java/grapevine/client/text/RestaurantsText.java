package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.text.Table.Column;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats restaurants as a table. The dialogue accepts the numbers in its first column. */
public final class RestaurantsText {
  private static final int WIDTH_FOR_RATING = 90;

  /** For a short name and all that a table always has, except the id. */
  private static final int WIDTH_WITHOUT_ID = 34;

  private RestaurantsText() {}

  public static List<String> lines(Screen screen, Iterable<JsonNode> items, boolean withIds) {
    boolean wide = screen.width() >= WIDTH_FOR_RATING;
    // An id is never cut: commands need all of it. In a narrow window it stands below its row.
    boolean isIdBelow = withIds && longestId(items) + WIDTH_WITHOUT_ID > screen.width();
    boolean hasIds = withIds && !isIdBelow;
    List<Column> columns =
        new ArrayList<>(
            List.of(
                Column.right("#"),
                Column.flexible("Restaurant"),
                hasIds ? Column.left("Id") : Column.flexible("Cuisine").optional(),
                Column.left("Now"),
                Column.right("Away").optional(),
                Column.right("Fee"),
                Column.right("Minimum").optional(),
                Column.right("Minutes").optional()));
    if (wide) {
      columns.add(Column.right("Rating").optional());
    }
    Table table = new Table(columns.toArray(Column[]::new));
    int number = 0;
    for (JsonNode item : items) {
      List<String> cells = cells(screen, item, ++number, hasIds);
      if (wide) {
        cells.add(item.path("rating").isNumber() ? item.path("rating").asText() : "-");
      }
      table.row(cells.toArray(String[]::new));
    }
    List<String> rows = table.lines(screen.width());
    List<String> lines = new ArrayList<>();
    lines.add(screen.bold(rows.get(0)));
    Instant now = Instant.now();
    number = 0;
    for (JsonNode item : items) {
      lines.add(rows.get(++number));
      if (isIdBelow) {
        lines.add("   " + Printable.of(item, "id"));
      }
      opening(item, now).ifPresent(text -> lines.add("   " + text));
    }
    return lines;
  }

  private static int longestId(Iterable<JsonNode> items) {
    int longest = 0;
    for (JsonNode item : items) {
      longest = Math.max(longest, Printable.of(item, "id").length());
    }
    return longest;
  }

  /** As in "Opens tomorrow 12:00". Empty while it is open, and if the time is not known. */
  public static Optional<String> opening(JsonNode restaurant, Instant now) {
    String opensAt = Printable.of(restaurant, "opensAt");
    return opensAt.isEmpty() || restaurant.path("openNow").asBoolean()
        ? Optional.empty()
        : Optional.of("Opens " + LondonTime.of(opensAt, now));
  }

  private static List<String> cells(Screen screen, JsonNode item, int number, boolean withIds) {
    return new ArrayList<>(
        List.of(
            Integer.toString(number),
            Printable.of(item, "name"),
            withIds ? Printable.of(item, "id") : cuisines(item),
            now(item),
            distance(item.path("distanceMetres")),
            screen.money(item.path("deliveryFeePence").asLong()),
            screen.money(item.path("minimumOrderPence").asLong()),
            minutes(item.path("etaMinutes"))));
  }

  /** As in "pies, fish and chips". The API joins the words of a cuisine by _ or -. */
  static String cuisines(JsonNode restaurant) {
    List<String> cuisines = new ArrayList<>();
    restaurant.path("cuisines").forEach(cuisine -> cuisines.add(Printable.clean(cuisine.asText())));
    return String.join(", ", cuisines).replaceAll("[_-]", " ");
  }

  private static String now(JsonNode item) {
    if (item.path("hidden").asBoolean()) {
      return "hidden";
    }
    return item.path("openNow").asBoolean() ? "open" : "closed";
  }

  static String distance(JsonNode metres) {
    if (!metres.isNumber()) {
      return "-";
    }
    return metres.asLong() < 1_000
        ? metres.asLong() + " m"
        : "%.1f km".formatted(metres.asLong() / 1_000.0);
  }

  private static String minutes(JsonNode range) {
    return range.size() == 2 ? range.path(0).asInt() + "-" + range.path(1).asInt() : "-";
  }
}
