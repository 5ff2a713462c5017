package grapevine.simulator.history;

import grapevine.ordering.TaxRate;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.PaymentPart;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What staff have done with one sale at the counter, and the responses that they got. */
@NullMarked
public final class ObservedSale {
  private final TaxRate rate;
  private final int cashStep;
  private final long firstPence;
  private final long addedPence;
  private final ObservedAmendments amendments = new ObservedAmendments();

  // Several, while the outcome of a change is unknown.
  private final List<List<PaymentPart>> payments = new ArrayList<>();
  private long handedOverMillis = Long.MAX_VALUE;

  /**
   * @param rate that of all its dishes
   * @param addedPence what each amendment costs
   */
  public ObservedSale(TaxRate rate, int cashStep, long firstPence, long addedPence) {
    this.rate = rate;
    this.cashStep = cashStep;
    this.firstPence = firstPence;
    this.addedPence = addedPence;
  }

  public ObservedAmendments amendments() {
    return amendments;
  }

  /** Staff have said that these are all payments, and have no answer yet. */
  public void mayBePaid(List<PaymentPart> all) {
    payments.add(all);
  }

  public void isPaid(List<PaymentPart> all) {
    payments.clear();
    payments.add(all);
  }

  /** The cluster has refused the change that was last asked for. */
  public void refused() {
    payments.remove(payments.size() - 1);
  }

  /** The cluster has recorded a hand-over ahead of the order's day. */
  public void handedOverEarly(long atMillis) {
    handedOverMillis = atMillis;
  }

  /** Only a void leaves no payments, and only a void cancels a sale here. */
  List<List<PaymentPart>> possiblePayments(Order order) {
    return payments.stream().filter(parts -> parts.isEmpty() != order.isSold()).toList();
  }

  long pricePence(Order order) {
    return order.isSold() ? firstPence + order.amendments().size() * addedPence : 0;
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
