package grapevine.ordering.takings;

import grapevine.ordering.Money;
import grapevine.ordering.TaxRate;
import grapevine.ordering.orders.PriceBreakdown;
import grapevine.ordering.payments.RefundedLine;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongBiFunction;

/**
 * Gross amounts for the parts of one order. The tax of a rate is always computed from the sum of
 * its parts, so a refund takes back the difference of two such taxes. No series of refunds can
 * therefore leave a penny of tax behind, or take back one too many.
 *
 * @param pence in the sequence of the price breakdown's lines
 */
record SaleParts(Map<Part, Long> pence) {
  static final SaleParts NONE = new SaleParts(Map.of());

  /**
   * @param line as in {@link RefundedLine}; null for the service fee and the tip
   * @param rate null if none is stated
   */
  record Part(Integer line, TaxRate rate, boolean isTip) {}

  static SaleParts of(PriceBreakdown breakdown) {
    Map<Part, Long> parts = new LinkedHashMap<>();
    for (PriceBreakdown.Line line : breakdown.lines()) {
      Integer index =
          line.kind() == PriceBreakdown.Kind.DELIVERY_FEE
              ? Integer.valueOf(RefundedLine.DELIVERY_FEE.line())
              : line.line();
      Part part = new Part(index, line.rate(), line.kind() == PriceBreakdown.Kind.TIP);
      parts.merge(part, line.grossPence(), Long::sum);
    }
    return new SaleParts(parts);
  }

  long totalPence() {
    return pence.values().stream().mapToLong(Long::longValue).sum();
  }

  SaleParts plus(SaleParts other) {
    Map<Part, Long> sum = new LinkedHashMap<>(pence);
    other.pence.forEach((part, more) -> sum.merge(part, more, Long::sum));
    return new SaleParts(sum);
  }

  SaleParts minus(SaleParts other) {
    return plus(other.map((part, amount) -> -amount));
  }

  SaleParts ofLine(int line) {
    return map((part, amount) -> Objects.equals(part.line, line) ? amount : 0);
  }

  /**
   * An amount shared over the positive parts by their size, or all of these if it is larger. The
   * amount is first shared between the rates, so that many small parts cannot skew a rate's share.
   */
  SaleParts share(long wantedPence) {
    Map<Part, Map<Part, Long>> byRate = new LinkedHashMap<>();
    pence.forEach(
        (part, amount) ->
            byRate
                .computeIfAbsent(
                    new Part(null, part.rate, part.isTip), rate -> new LinkedHashMap<>())
                .put(part, Math.max(0, amount)));
    long[] weights =
        byRate.values().stream().mapToLong(parts -> new SaleParts(parts).totalPence()).toArray();
    long[] ofRates = Money.split(Math.min(wantedPence, Money.sum(weights)), weights);
    Map<Part, Long> shares = new LinkedHashMap<>();
    int rate = 0;
    for (Map<Part, Long> parts : byRate.values()) {
      long[] ofParts =
          Money.split(ofRates[rate++], parts.values().stream().mapToLong(it -> it).toArray());
      int next = 0;
      for (Part part : parts.keySet()) {
        shares.put(part, ofParts[next++]);
      }
    }
    return new SaleParts(shares);
  }

  /**
   * What is left when the order shrinks to these parts. Earlier refunds count towards the
   * reduction, as they do for the automatic refund, even if they were for other dishes.
   */
  SaleParts within(SaleParts order) {
    SaleParts capped = order.map((part, most) -> Math.min(most, pence.getOrDefault(part, 0L)));
    return capped.plus(order.minus(capped).share(totalPence() - capped.totalPence()));
  }

  LedgerAmounts amounts() {
    LedgerAmounts.Sum sum = new LedgerAmounts.Sum();
    Map<TaxRate, Long> byRate = new TreeMap<>();
    pence.forEach(
        (part, amount) -> {
          if (part.rate == null) {
            sum.sellUntaxed(part.isTip ? 0 : amount, part.isTip ? amount : 0);
          } else {
            byRate.merge(part.rate, amount, Long::sum);
          }
        });
    byRate.forEach((rate, gross) -> sum.sell(rate, gross, rate.taxIn(gross)));
    return sum.amounts();
  }

  private SaleParts map(ToLongBiFunction<Part, Long> change) {
    Map<Part, Long> changed = new LinkedHashMap<>();
    pence.forEach((part, amount) -> changed.put(part, change.applyAsLong(part, amount)));
    return new SaleParts(changed);
  }
}
