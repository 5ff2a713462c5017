package grapevine.ordering.takings;

import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.payments.RefundedLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What is left of one sale while its corrections and refunds are applied one after the other. A
 * refund first pays back what the customer has paid beyond that rest, and only then reduces the
 * sale. Not thread-safe.
 */
final class SaleBalance {
  /**
   * The effect of one refund.
   *
   * @param sold what the refund has taken off the sale
   * @param credited the same, and what it has paid back for earlier corrections
   * @param amounts of {@code credited}, with their tax
   */
  record Credit(
      long pence,
      List<RefundedLine> lines,
      SaleParts sold,
      SaleParts credited,
      LedgerAmounts amounts) {}

  private Order order;
  private SaleParts whole;
  private SaleParts left;

  /** What no credit note has covered yet. It exceeds {@link #left} until a correction is repaid. */
  private SaleParts uncredited;

  /** What the customer has paid, less all refunds that are made or owed. */
  private long keptPence;

  private final int[] quantities;

  /**
   * @param sold the order as the customer has paid for it
   */
  SaleBalance(Order sold, long paidPence) {
    order = sold;
    whole = SaleParts.of(sold.breakdown());
    left = whole;
    uncredited = whole;
    keptPence = paidPence;
    quantities = sold.lines().stream().mapToInt(QuotedLine::quantity).toArray();
  }

  LedgerAmounts amounts() {
    return left.amounts();
  }

  /** What the restaurant has to pay back before a refund reduces the sale. */
  long overpaidPence() {
    return Math.max(0, keptPence - left.totalPence());
  }

  /** The lines of which something can still be refunded. */
  List<RefundableLine> refundableLines() {
    return IntStream.range(0, quantities.length)
        .mapToObj(
            line -> new RefundableLine(line, quantities[line], left.ofLine(line).totalPence()))
        .filter(line -> line.quantity() > 0 && line.pence() > 0)
        .toList();
  }

  /** Null if nothing is left of the delivery fee. */
  Long refundableDeliveryPence() {
    long pence = left.ofLine(RefundedLine.DELIVERY_FEE.line()).totalPence();
    return pence > 0 ? pence : null;
  }

  /** What is left of the price of these dishes and fees. */
  long priceOf(List<RefundedLine> lines) {
    long pence = 0;
    for (RefundedLine asked : lines) {
      int line = asked.line();
      long whole = left.ofLine(line).totalPence();
      if (asked.equals(RefundedLine.DELIVERY_FEE)) {
        pence += whole;
      } else if (line < quantities.length && asked.quantity() <= quantities[line]) {
        pence += new RefundableLine(line, quantities[line], whole).priceOf(asked.quantity());
      }
    }
    return pence;
  }

  /** Changes what counts as paid, for example by what was lost in rounding cash. */
  void countAsPaid(long pence) {
    keptPence += pence;
  }

  void correct(Order corrected) {
    order = corrected;
    whole = whole.totalPence() == 0 ? whole : SaleParts.of(corrected.breakdown());
    fit();
  }

  void cancel() {
    whole = SaleParts.NONE;
    fit();
  }

  /**
   * @param offSaleMax the most that this refund may take off the sale
   */
  Credit refund(long pence, List<RefundedLine> lines, long offSaleMax) {
    long offSale = Math.max(0, Math.min(offSaleMax, pence - overpaidPence()));
    SaleParts named = SaleParts.NONE;
    List<RefundedLine> taken = new ArrayList<>();
    for (RefundedLine asked : lines) {
      int line = asked.line();
      if (asked.equals(RefundedLine.DELIVERY_FEE)) {
        named = named.plus(left.ofLine(line));
        continue;
      }
      // A late merge can have removed the dishes since the refund was priced.
      int quantity = line < quantities.length ? Math.min(asked.quantity(), quantities[line]) : 0;
      if (quantity > 0) {
        SaleParts parts = left.minus(named).ofLine(line);
        long price =
            new RefundableLine(line, quantities[line], parts.totalPence()).priceOf(quantity);
        named = named.plus(parts.share(price));
        quantities[line] -= quantity;
        taken.add(new RefundedLine(line, quantity));
      }
    }
    named = named.share(offSale);
    SaleParts sold = named.plus(left.minus(named).share(offSale - named.totalPence()));
    SaleParts corrections = uncredited.minus(left);
    long repaid = pence - sold.totalPence();
    SaleParts credited =
        sold.plus(repaid >= corrections.totalPence() ? corrections : corrections.share(repaid));
    LedgerAmounts before = uncredited.amounts();
    left = left.minus(sold);
    uncredited = uncredited.minus(credited);
    keptPence -= pence;
    return new Credit(pence, taken, sold, credited, before.minus(uncredited.amounts()));
  }

  /**
   * If earlier refunds cover a correction, no refund follows it. The correction can still move
   * those refunds to other rates, and then needs a credit note of its own.
   */
  Optional<Credit> creditMovedRefunds() {
    boolean hasMoved =
        uncredited.totalPence() == left.totalPence()
            && !uncredited.amounts().equals(left.amounts());
    return hasMoved ? Optional.of(refund(0, List.of(), 0)) : Optional.empty();
  }

  /**
   * Returns the opposite of the refund. Its tax can differ by the rounding of later refunds,
   * because tax is always that of what is left.
   */
  Credit undo(Credit refund) {
    LedgerAmounts before = uncredited.amounts();
    // A later refund that found nothing left to reduce takes over a part of this one.
    boolean isOverRefunded = keptPence < 0 && left.totalPence() == 0;
    keptPence += refund.pence;
    SaleParts sold = isOverRefunded ? refund.sold.share(Math.max(0, keptPence)) : refund.sold;
    SaleParts credited = refund.credited.minus(refund.sold).plus(sold);
    left = left.plus(sold);
    uncredited = uncredited.plus(credited);
    refund.lines.forEach(line -> quantities[line.line()] += line.quantity());
    fit();
    return new Credit(
        -refund.pence,
        refund.lines,
        SaleParts.NONE.minus(sold),
        SaleParts.NONE.minus(credited),
        before.minus(uncredited.amounts()));
  }

  private void fit() {
    left = left.within(whole);
    for (int line = 0; line < quantities.length; line++) {
      quantities[line] = Math.min(quantities[line], order.lines().get(line).quantity());
    }
  }
}
