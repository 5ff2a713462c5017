package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.text.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the takings of some days. */
public final class TakingsText {
  private TakingsText() {}

  public static List<String> lines(Screen screen, JsonNode takings) {
    List<String> lines = new ArrayList<>();
    String from = Printable.of(takings, "from");
    String to = Printable.of(takings, "to");
    lines.add(screen.bold(from.equals(to) ? from : from + " to " + to));
    lines.add(row(screen, takings, "completed orders"));
    for (JsonNode service : takings.path("services")) {
      String name = Printable.of(service, "service").toLowerCase(Locale.ROOT);
      lines.add(row(screen, service, "by " + name));
    }
    lines.add(
        "%d not finished, %d lost"
            .formatted(takings.path("open").asInt(), takings.path("lost").asInt()));
    if (!takings.path("dishes").isEmpty()) {
      lines.add("");
      lines.addAll(dishes(screen, takings.path("dishes")));
    }
    return lines;
  }

  private static String row(Screen screen, JsonNode sum, String label) {
    return screen.bill(
        sum.path("orders").asInt() + " " + label, screen.money(sum.path("totalPence").asLong()));
  }

  private static List<String> dishes(Screen screen, JsonNode dishes) {
    Table table = new Table(Column.flexible("Dish"), Column.right("Sold"), Column.right("Sum"));
    for (JsonNode dish : dishes) {
      table.row(
          OrderText.dish(dish),
          dish.path("quantity").asText(),
          screen.money(dish.path("totalPence").asLong()));
    }
    return table.lines(screen.width());
  }
}
