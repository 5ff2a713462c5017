package grapevine.database;

import grapevine.common.region.Region;
import grapevine.ordering.Tax;
import grapevine.ordering.TaxAmount;
import grapevine.ordering.TaxRate;
import grapevine.ordering.orders.PriceBreakdown;
import grapevine.ordering.orders.PriceBreakdown.Kind;
import grapevine.ordering.orders.QuotedLine;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The breakdown of a generated line to which two taxes are added. */
@NullMarked
final class TaxedLines {
  /** Only the second is paid for, at a rate of its own. */
  static final List<String> CHOICES = List.of("Free dip", "Dip");

  private static final long DIP_PENCE = 50;

  static final TaxRate TWO_TAXES =
      TaxRate.of(
          List.of(
              new Tax("GST", TaxRate.ofPercent(5)),
              new Tax("QST", new TaxRate(99_750, List.of()))));

  private TaxedLines() {}

  static PriceBreakdown breakdown(QuotedLine line, long discountPence) {
    long dipPence = DIP_PENCE * line.quantity();
    return new PriceBreakdown(
        Region.byDefault().currency(),
        List.of(
            part(Kind.DISH, null, line.linePence() - dipPence, discountPence, TWO_TAXES),
            part(Kind.OPTION, CHOICES.get(1), dipPence, 0, TaxRate.ofPercent(20).itemised())),
        List.of(),
        true);
  }

  private static PriceBreakdown.Line part(
      Kind kind, @Nullable String name, long pence, long discountPence, TaxRate rate) {
    long netPence = pence - discountPence;
    List<TaxAmount> taxes =
        rate.taxes().stream()
            .map(tax -> TaxAmount.of(tax, netPence, tax.percent().taxOn(netPence)))
            .toList();
    return new PriceBreakdown.Line(
        kind,
        0,
        name,
        pence,
        discountPence,
        TaxRate.sum(rate),
        TaxAmount.totalPence(taxes),
        null,
        taxes);
  }
}
