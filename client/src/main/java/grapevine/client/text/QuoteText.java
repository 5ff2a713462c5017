package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats the bill of a quote or an order. Both have the same fields for amounts. */
public final class QuoteText {
  /** As far as the names of dishes, which stand behind their quantities. */
  private static final int LINE_MARGIN = 5;

  private QuoteText() {}

  public static List<String> lines(Screen screen, JsonNode quote) {
    List<String> lines = new ArrayList<>();
    for (JsonNode line : quote.path("lines")) {
      lines.add(screen.bill(label(line), screen.money(line.path("linePence").asLong())));
      lines.addAll(screen.indented(LINE_MARGIN, DietText.ofLine(line)));
      Printable.lines(line, "note")
          .forEach(note -> lines.addAll(screen.indented(LINE_MARGIN, "\"" + note + "\"")));
      if (line.path("ordered").isInt()) {
        String taken =
            "%d ordered, the others have run out".formatted(line.path("ordered").asInt());
        lines.addAll(screen.indented(LINE_MARGIN, taken));
      }
    }
    addAmount(lines, screen, quote, "Subtotal", "subtotalPence", true);
    addDiscount(lines, screen, quote);
    addAmount(lines, screen, quote, "Delivery", "deliveryFeePence", false);
    addAmount(lines, screen, quote, "Service", "serviceFeePence", false);
    addAmount(lines, screen, quote, "Tip", "tipPence", false);
    lines.add(screen.bold(screen.bill("Total", screen.money(quote.path("totalPence").asLong()))));
    return lines;
  }

  /** The bill, the problems with the basket, and whether it can be ordered. */
  public static List<String> whole(Screen screen, JsonNode quote) {
    List<String> lines = new ArrayList<>(lines(screen, quote));
    lines.add("");
    arrival(quote).ifPresent(lines::add);
    lines.addAll(issues(screen, quote));
    lines.add(
        quote.path("orderable").asBoolean()
            ? screen.good("This can be ordered.")
            : screen.bad("This cannot be ordered as it is."));
    return lines;
  }

  /** As in "Expected 18:25 to 18:40". Empty if it is not known, or over. */
  public static Optional<String> arrival(JsonNode quote) {
    JsonNode arrival = quote.path("arrival");
    if (!arrival.isObject()) {
      return Optional.empty();
    }
    String to = LondonTime.of(Printable.of(arrival, "to"), Instant.now());
    return Optional.of(
        "Expected "
            + LondonTime.of(Printable.of(arrival, "from"), Instant.now())
            + " to "
            + to.substring(to.lastIndexOf(' ') + 1));
  }

  /** The problems that prevent an order, one on each line; empty if there are none. */
  public static List<String> issues(Screen screen, JsonNode quote) {
    List<String> lines = new ArrayList<>();
    for (JsonNode issue : quote.path("issues")) {
      String text = "! " + Printable.of(issue, "detail") + " (" + Printable.of(issue, "code") + ")";
      screen.wrap(text).forEach(line -> lines.add(screen.bad(line)));
    }
    return lines;
  }

  private static String label(JsonNode line) {
    List<String> choices = new ArrayList<>();
    line.path("choices").forEach(choice -> choices.add(Printable.clean(choice.asText())));
    String chosen = choices.isEmpty() ? "" : " (" + String.join(", ", choices) + ")";
    return "%2d x %s%s".formatted(line.path("quantity").asInt(), OrderText.dish(line), chosen);
  }

  private static void addAmount(
      List<String> lines,
      Screen screen,
      JsonNode quote,
      String label,
      String field,
      boolean evenIfZero) {
    long pence = quote.path(field).asLong();
    if (pence != 0 || evenIfZero) {
      lines.add(screen.bill(label, screen.money(pence)));
    }
  }

  /** Always shown as a deduction, whether the answer has a negative or a positive amount. */
  private static void addDiscount(List<String> lines, Screen screen, JsonNode quote) {
    long pence = Math.abs(quote.path("discountPence").asLong());
    if (pence != 0) {
      lines.add(screen.bill("Discount", screen.money(-pence)));
    }
  }
}
