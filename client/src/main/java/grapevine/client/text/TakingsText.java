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
    lines.addAll(parts(screen, takings));
    lines.add(
        "%d not finished, %d lost"
            .formatted(takings.path("open").asInt(), takings.path("lost").asInt()));
    if (!takings.path("dishes").isEmpty()) {
      lines.add("");
      lines.addAll(dishes(screen, takings.path("dishes")));
    }
    return lines;
  }

  /** They give the total. The table of dishes cannot: it has only those that were sold most. */
  private static List<String> parts(Screen screen, JsonNode takings) {
    long delivery = takings.path("deliveryFeePence").asLong();
    long service = takings.path("serviceFeePence").asLong();
    long tips = takings.path("tipPence").asLong();
    long vouchers = takings.path("discountPence").asLong();
    long dishes = takings.path("totalPence").asLong() + vouchers - delivery - service - tips;
    boolean hasFees = takings.has("serviceFeePence");
    List<String> lines = new ArrayList<>();
    lines.add(
        screen.bill(hasFees ? "Dishes in it" : "Dishes and service fees", screen.money(dishes)));
    lines.add(screen.bill("Delivery fees in it", screen.money(delivery)));
    if (hasFees) {
      lines.add(screen.bill("Service fees in it", screen.money(service)));
    }
    lines.add(screen.bill("Tips in it", screen.money(tips)));
    lines.add(screen.bill("Vouchers taken off", screen.money(vouchers)));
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
