package grapevine.client.text;

import grapevine.client.json.Bill;
import grapevine.client.json.Quote;
import grapevine.common.region.Region;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Formats the bill of a quote or an order. Quotes and orders have the same fields for amounts. */
public final class QuoteText {
  /** As far as the names of dishes, which stand behind their quantities. */
  private static final int LINE_MARGIN = 5;

  private QuoteText() {}

  public static List<String> lines(Screen screen, Bill quote) {
    List<String> lines = new ArrayList<>();
    for (Bill.Line line : quote.lines()) {
      if (line.quantity() == 0) {
        String gone = "%s: %d ordered, but it has run out";
        lines.addAll(
            screen.indented(LINE_MARGIN, gone.formatted(OrderText.dish(line), line.ordered())));
        continue;
      }
      lines.add(screen.bill(label(line), screen.money(line.linePence())));
      lines.addAll(screen.indented(LINE_MARGIN, DietText.ofLine(line, screen.formats().region())));
      line.note()
          .lines()
          .forEach(note -> lines.addAll(screen.indented(LINE_MARGIN, "\"" + note + "\"")));
      if (line.ordered() != null) {
        String taken = "%d ordered, the others have run out".formatted(line.ordered());
        lines.addAll(screen.indented(LINE_MARGIN, taken));
      }
    }
    lines.add(screen.bill("Subtotal", screen.money(quote.subtotalPence())));
    if (quote.breakdown() == null || quote.breakdown().offers().isEmpty()) {
      // A deduction, whether the answer has a negative or a positive amount.
      addAmount(lines, screen, "Discount", -Math.abs(quote.discountPence()));
    } else {
      for (Bill.Discount offer : quote.breakdown().offers()) {
        String label = "Discount (" + screen.formats().withSymbol(offer.name()) + ")";
        addAmount(lines, screen, label, -offer.discountPence());
      }
    }
    addAmount(lines, screen, "Delivery", quote.deliveryFeePence());
    addAmount(lines, screen, "Service", quote.serviceFeePence());
    for (Bill.TaxAmount tax : addedTaxes(quote)) {
      addAmount(lines, screen, tax.label(screen.formats().region()), tax.taxPence());
    }
    addAmount(lines, screen, "Tip", quote.tipPence());
    lines.add(screen.bold(screen.bill("Total", screen.money(quote.totalPence()))));
    vat(screen.formats().region(), quote)
        .forEach((label, pence) -> lines.add(screen.bill(label, screen.money(pence))));
    return lines;
  }

  public static List<Bill.TaxAmount> addedTaxes(Bill bill) {
    return bill.addedTax() == null ? List.of() : bill.addedTax().taxes();
  }

  /** The VAT that the total includes, by labels such as "Includes VAT at 20%". */
  public static Map<String, Long> vat(Region region, Bill bill) {
    Map<String, Long> rows = new LinkedHashMap<>();
    for (Bill.VatShare share : bill.vat()) {
      if (share.percent() != null && bill.addedTax() == null) {
        rows.put(
            "Includes "
                + region.conventions().taxName()
                + " at "
                + share.percent().toPlainString()
                + "%",
            share.vatPence());
      }
    }
    return rows;
  }

  /** The bill, the problems with the basket, and whether it can be ordered. */
  public static List<String> whole(Screen screen, Quote quote) {
    List<String> lines = new ArrayList<>(lines(screen, quote));
    lines.add("");
    arrival(screen.formats(), quote).ifPresent(lines::add);
    lines.addAll(issues(screen, quote));
    lines.add(
        quote.orderable()
            ? screen.good("This basket can be ordered.")
            : screen.bad("This basket cannot be ordered as it is."));
    return lines;
  }

  /** As in "Expected 18:25 to 18:40". Empty if it is not known, or over. */
  public static Optional<String> arrival(RegionFormats formats, Bill quote) {
    Bill.Arrival arrival = quote.arrival();
    if (arrival == null) {
      return Optional.empty();
    }
    String to = formats.time(arrival.to());
    String from = formats.time(arrival.from());
    String what = arrival.travelUnknown() ? "Leaves the restaurant " : "Expected ";
    return Optional.of(what + from + " to " + to.substring(to.lastIndexOf(' ') + 1));
  }

  /** Hints about offers, and the problems that prevent an order, one on each line. */
  public static List<String> issues(Screen screen, Quote quote) {
    List<String> lines = new ArrayList<>();
    boolean isCodeRefused = quote.issues().stream().anyMatch(it -> it.code().startsWith("VOUCHER"));
    for (Quote.OfferHint hint : quote.offerHints()) {
      if (hint.code().isEmpty() || !isCodeRefused) {
        lines.addAll(screen.wrap(screen.formats().withSymbol(hint.detail())));
      }
    }
    for (Quote.Issue issue : quote.issues()) {
      String text = "! " + screen.formats().withSymbol(issue.detail()) + " (" + issue.code() + ")";
      screen.wrap(text).forEach(line -> lines.add(screen.bad(line)));
    }
    return lines;
  }

  private static String label(Bill.Line line) {
    List<String> choices = line.choices();
    String chosen = choices.isEmpty() ? "" : " (" + String.join(", ", choices) + ")";
    return "%2d x %s%s".formatted(line.quantity(), OrderText.dish(line), chosen);
  }

  static void addAmount(List<String> lines, Screen screen, String label, long pence) {
    if (pence != 0) {
      lines.add(screen.bill(label, screen.money(pence)));
    }
  }
}
