package grapevine.simulator.history;

import grapevine.ordering.TaxRate;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.QuotedLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** What staff have done with one sale at the counter, and the responses that they got. */
@NullMarked
public final class ObservedSale {
  private final TaxRate rate;
  private final int cashStep;
  private final List<QuotedLine> placed;
  private final long addedPence;
  private final ObservedAmendments amendments = new ObservedAmendments();
  private final Map<String, ObservedCorrection> refunds = new TreeMap<>();

  // Several, while the outcome of a change is unknown.
  private final List<Paid> payments = new ArrayList<>();
  // By line: whether its removal can no longer be lost.
  private final Map<Integer, Boolean> removals = new TreeMap<>();
  // The lines whose removal somebody has left to a manager.
  private final Set<Integer> askedRemovals = new TreeSet<>();
  private long handedOverMillis = Long.MAX_VALUE;

  /** All payments of the sale, and how much of them is a tip. */
  public record Paid(List<PaymentPart> parts, long tipPence) {}

  /**
   * @param rate that of all its dishes. It lists its taxes if they are added
   * @param addedPence what each amendment costs
   */
  public ObservedSale(TaxRate rate, int cashStep, List<QuotedLine> placed, long addedPence) {
    this.rate = rate;
    this.cashStep = cashStep;
    this.placed = placed;
    this.addedPence = addedPence;
  }

  /** What the customer pays for these prices. */
  public long withTax(long pence) {
    return pence + rate.taxes().stream().mapToLong(tax -> TaxChecker.added(tax, pence)).sum();
  }

  public ObservedAmendments amendments() {
    return amendments;
  }

  /** By the id of the refund. */
  public Map<String, ObservedCorrection> refunds() {
    return refunds;
  }

  /** Staff have said that these are all payments, and have no answer yet. */
  public void mayBePaid(Paid all) {
    payments.add(all);
  }

  public void isPaid(Paid all) {
    payments.clear();
    payments.add(all);
  }

  /** The change that was last asked for has had no effect. */
  public void refused() {
    payments.remove(payments.size() - 1);
  }

  public void removed(int line, boolean isPromised) {
    removals.merge(line, isPromised, Boolean::logicalOr);
  }

  /** The kitchen may lose this line, but the sale keeps it unless it is also {@link #removed}. */
  public void askedToRemove(int line) {
    askedRemovals.add(line);
  }

  /** The cluster has recorded a hand-over ahead of the order's day. */
  public void handedOverEarly(long atMillis) {
    handedOverMillis = atMillis;
  }

  /** Only a void leaves no payments, and only a void cancels a sale here. */
  List<Paid> possiblePayments(Order order) {
    return payments.stream().filter(paid -> paid.parts.isEmpty() != order.isSold()).toList();
  }

  /**
   * What the dishes cost that were not removed.
   *
   * @param less the refunds whose portions are left out too
   */
  long pricePence(Order order, List<ObservedCorrection> less) {
    long pence = order.amendments().size() * addedPence;
    for (int i = 0; i < placed.size(); i++) {
      int line = i;
      boolean looksRemoved =
          order.lines().get(line).quantity() == 0
              && !(askedRemovals.contains(line) && order.removedDishesCount());
      boolean isRemoved = removals.containsKey(line) && (removals.get(line) || looksRemoved);
      int quantity = placed.get(line).quantity();
      int left = quantity - less.stream().mapToInt(it -> it.portionsOf(line)).sum();
      pence += isRemoved ? 0 : placed.get(line).linePence() * left / quantity;
    }
    return order.isSold() ? withTax(pence) : 0;
  }

  /**
   * Whether the books can still have this much of the order's tip.
   *
   * @param made the refunds that count
   * @param otherPence the most that they can have taken off the tip without naming it
   */
  static boolean mayKeepTip(
      long pence, Order order, List<ObservedCorrection> made, long otherPence) {
    long namedPence = made.stream().mapToLong(ObservedCorrection::tipPence).sum();
    long mostPence = order.isSold() ? order.tipPence() - namedPence : 0;
    return Math.max(0, mostPence - otherPence) <= pence && pence <= mostPence;
  }

  boolean isBookedLate(long atMillis) {
    return atMillis > handedOverMillis;
  }

  TaxRate rate() {
    return rate;
  }

  int cashStep() {
    return cashStep;
  }
}
