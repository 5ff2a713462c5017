package grapevine.ordering.orders;

import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.SyncPaymentWithAccount;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Reads from an order's account what its online payment has to do: how much of a hold to capture,
 * and how much to refund. Both follow from one amount, the account's online surplus.
 *
 * <p>The payment record stores a fingerprint of the account's inputs, and the outbox looks at the
 * order again whenever that differs. An order that is simply charged its price needs no further
 * update after its capture is decided.
 */
@NullMarked
record PaymentSync(OrderAccount order) {
  /** The fingerprint of every order that is neither ready nor ended. Nothing is to be done yet. */
  private static final long UNDECIDED = 0;

  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  /**
   * Changes whenever the account can have got a surplus, so the payment record is behind if it
   * differs from the stored one. The work lists use it in place of the account, which needs the
   * journal and is too much work for the event loop. An erasure leaves it alone. It is stored on
   * disk, so the way in which it is computed must never change.
   */
  static long fingerprint(
      PaymentState paying, OrderStatus status, List<OrderProgress.Event> events) {
    Payment payment = paying.book();
    if (!paying.followsAccount() || !isDecidable(paying, status)) {
      return UNDECIDED;
    }
    if (isPaidAsPlaced(paying, status, events)) {
      return paying.price();
    }
    long hash = mix(paying.price(), payment.stage().name().hashCode());
    hash = mix(hash, paying.wasPaidInTime() ? 1 : 0);
    for (OrderProgress.Event event : events) {
      // R10: another record of the event can replace this one, and is from another time.
      hash = mix(mix(hash, PostingSequence.nameOf(event)), event.operation().atMillis());
    }
    for (Refund refund : payment.refunds()) {
      hash = mix(mix(hash, refund.pence()), refund.countedPence());
    }
    // A settlement lets automatic refunds go on.
    return payment.settlements() == 0 ? hash : mix(hash, payment.settlements());
  }

  SyncPaymentWithAccount update(long nowMillis) {
    PaymentState paying = order.paying();
    Payment payment = paying.book();
    boolean isDecidable = isDecidable(paying, order.status());

    // A capture that is under way can still fail, so only money that has arrived goes back.
    long refundPence =
        isDecidable && isOpened() && payment.stage() == Stage.TAKEN ? surplusPence() : 0;
    long takePence = isDecidable ? takePence() : 0;
    return new SyncPaymentWithAccount(
        order.placed().restaurantId(),
        order.placed().checkout(),
        payment == null ? null : payment.decidedFor(),
        fingerprint(paying, order.status(), order.events()),
        order.journal().items().size(),
        order.seen(),
        isDecidable ? takePence : null,
        refundPence,
        refundPence > 0 && refundPence == order.rules().onlinePence(),
        isDecidable ? shortfallPence(takePence) : 0,
        nowMillis);
  }

  /** The part of what is overpaid that the card gets back, or is never charged. */
  long overpaidOnlinePence() {
    return order.paying().isOnlineCounted() ? surplusPence() : 0;
  }

  private boolean isOpened() {
    return order.paying().book() != null && order.paying().book().checkout() != null;
  }

  private long surplusPence() {
    return order.paying().book().wasTakenUnasked()
        ? 0
        : order.rules().onlineSurplusPence(order.tipAtDoorPence());
  }

  /** What is to be captured, or else what was decided. */
  private long takePence() {
    if (!isOpened()) {
      // Nothing can be paid before the record is opened.
      return 0;
    }
    Payment payment = order.paying().book();
    if (payment.decision() != null) {
      return payment.decision().takePence();
    }
    long pence = payment.coveredPence() - surplusPence();
    return pence >= payment.checkout().minPence() || payment.wasChargedAtOnce() ? pence : 0;
  }

  /** As in {@link SyncPaymentWithAccount}. */
  private long shortfallPence(long takePence) {
    PaymentState paying = order.paying();
    Payment payment = paying.book();
    if (order.status().isLost() || !paying.wasPaidInTime()) {
      return 0;
    }
    if (paying.atDoor() != null) {
      // The kitchen may have seen the hold before it heard of the customer's choice.
      return payment.checkout().pence();
    }
    long cardPence = payment.stage() == Stage.HELD ? takePence : decidedPence(payment);
    List<OrderEvent> events = order.operations();
    boolean hasReopened = events.stream().anyMatch(event -> event.target().isLost());
    if (cardPence > 0 && !hasReopened && !AmendOrder.in(events).isEmpty()) {
      // The dishes that were added after the charge have always been due at the door.
      return 0;
    }
    long tipPence = order.tipAtDoorPence();
    long pricePence =
        Math.min(order.contents().totalPence() - tipPence, order.placed().totalPence());
    // A hold that is too small to capture still counts in the account, until its release is
    // decided.
    long doorPence =
        cardPence == 0
            ? pricePence
            : order.rules().openPence() + order.collectedExactlyPence() - tipPence;
    return Math.max(0, Math.min(pricePence - cardPence, doorPence));
  }

  /** What the card was meant to keep. A surprise has its own issue, and makes no shortfall. */
  private static long decidedPence(Payment payment) {
    long closedPence =
        payment.refunds().stream()
            .filter(it -> it.isAutomatic() && it.state() == Refund.State.CANCELLED)
            .mapToLong(Refund::pence)
            .sum();
    return Math.max(0, payment.coveredPence() - (payment.hasHadSurprise() ? closedPence : 0));
  }

  /** Until then, dishes can still be removed without a refund. */
  private static boolean isDecidable(PaymentState paying, OrderStatus status) {
    return status.isLost() || paying.atDoor() != null || status.compareTo(OrderStatus.READY) >= 0;
  }

  /**
   * Most orders are charged their first price, and nothing else happens to their money. Neither
   * their capture nor their hand-over can cause a surplus, so these need no forced update.
   */
  private static boolean isPaidAsPlaced(
      PaymentState paying, OrderStatus status, List<OrderProgress.Event> events) {
    Payment payment = paying.book();
    return !status.isLost()
        && paying.isOnlineCounted()
        && payment.refunds().isEmpty()
        && payment.coveredPence() == paying.price()
        && events.stream()
            .map(OrderProgress.Event::operation)
            .noneMatch(event -> event instanceof AmendOrder || event instanceof RemoveOrderItems);
  }

  static long mix(long hash, long value) {
    return Long.rotateLeft(hash * MULTIPLIER, 31) + value;
  }
}
