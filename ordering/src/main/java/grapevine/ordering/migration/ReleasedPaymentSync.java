package grapevine.ordering.migration;

import grapevine.ordering.books.PostingRules;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PaymentState;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.SyncPaymentWithOrder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What {@code PaymentSync} does, for a payment record that was opened below feature level 12. Such
 * a record stores what the order is worth online, and follows only its status and its price.
 */
@NullMarked
public record ReleasedPaymentSync(OrderAccount order) {
  // The states of an order that its payment record has to follow. A ready order has one for each
  // price.
  public static final long AT_DOOR = -1;
  private static final long UNDECIDED = 0;
  private static final long NOTHING_DUE = 1;
  private static final long READY = 2;

  /** As {@link Payment#decidedFor}. */
  public static long orderState(PaymentState paying, OrderStatus status) {
    if (status.isLost()) {
      return NOTHING_DUE;
    }
    if (paying.atDoor() != null) {
      return AT_DOOR;
    }
    return status.compareTo(OrderStatus.READY) < 0 ? UNDECIDED : READY + paying.price();
  }

  public SyncPaymentWithOrder update(long nowMillis) {

    return new SyncPaymentWithOrder(
        order.placed().restaurantId(),
        order.placed().checkout(),
        order.paying().book().decidedFor(),
        orderState(order.paying(), order.status()),
        duePence(),
        nowMillis,
        // A charge can be recorded while this update is on its way, and is then refunded by it.
        new SyncPaymentWithOrder.AccountState(
            order.journal().items().size(), order.seen(), onlineSurplusPence()));
  }

  /** Until the payment record has followed the order, a surplus online is about to go back. */
  public long overpaidPence() {
    PaymentState paying = order.paying();
    PostingRules rules = order.rules();
    boolean hasFollowed =
        paying.isDecided() && paying.book().decidedFor() == orderState(paying, order.status());
    long tipPence = rules.isCancelled() ? 0 : order.tipAtDoorPence();
    return !paying.isOnline() || hasFollowed
        ? -rules.openPence()
        : Math.min(-rules.openPence(), rules.paidAtDoorPence() - tipPence);
  }

  /**
   * What is to be taken online; null while that is not decided. The rest of an amended order is
   * collected at the door, because a card gives no more than was approved, and is charged only
   * once.
   */
  private @Nullable Long duePence() {
    PaymentState paying = order.paying();
    if (order.status().isLost() || paying.atDoor() != null) {
      return 0L;
    }
    if (orderState(paying, order.status()) == UNDECIDED) {
      return null;
    }
    long mostPence = order.placed().totalPence();
    if (!AmendOrder.in(order.operations()).isEmpty()
        && paying.isDecided()
        && paying.book().decision().duePence() != 0) {
      mostPence = paying.book().decision().duePence();
    }
    return Math.min(order.contents().totalPence() - keptAtDoorPence(), mostPence);
  }

  /**
   * What the online payment has kept beyond the dishes that are not refunded. An update that names
   * a surplus counts only for this version of the account. So it is 0 if the order's price says the
   * same whatever is refunded meanwhile. That is not so after a refund by line, or while money from
   * the door pays for a tip.
   */
  private long onlineSurplusPence() {
    long refundedPence =
        order.rules() instanceof ReleasedRefundRules old ? old.refundedPortionsPence() : 0;
    long worthPence = order.contents().totalPence() - keptAtDoorPence() - refundedPence;
    return refundedPence == 0 && keptAtDoorPence() == 0
        ? 0
        : Math.max(0, keptOnlinePence() - worthPence);
  }

  /** A capture counts once it is decided, although it is posted only when Stripe reports it. */
  private long keptOnlinePence() {
    PaymentState paying = order.paying();
    return paying.isDecided() && paying.book().stage() == ProviderStatus.Stage.HELD
        ? paying.book().coveredPence()
        : order.account().leftOf(ReportedPaymentMethod.ONLINE);
  }

  /**
   * The part of the price that the online payment never pays for: the tip, as far as the money from
   * the door is not refunded. It is negative if a refund has returned cash that was rounded up as a
   * part of a price, because the online payment then keeps that rounding.
   */
  private long keptAtDoorPence() {
    long leastPence = Math.min(0, -order.account().roundingPence());
    return Math.min(order.tipAtDoorPence(), Math.max(leastPence, order.rules().paidAtDoorPence()));
  }
}
