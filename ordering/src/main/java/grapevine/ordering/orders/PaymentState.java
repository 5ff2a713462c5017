package grapevine.ordering.orders;

import grapevine.common.Json;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.migration.ReleasedPaymentSync;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.Payload;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The payment status of an order, computed from its rows. The payment status does not depend on the
 * sequence in which the order's rows are added.
 *
 * @param isOnline whether the order was placed to be paid online
 * @param book null before its first decision
 * @param bookHash the content hash of the payment record's row
 * @param atDoor the first choice to pay at the door instead; null without one
 * @param price changes whenever the price does: the total as placed, plus a hash of each row that
 *     has shortened or amended the order
 */
public record PaymentState(
    boolean isOnline, Payment book, long bookHash, PayAtDoor atDoor, long price) {
  private static final Comparator<PayAtDoor> FIRST =
      Comparator.comparingLong(PayAtDoor::atMillis)
          .thenComparing(choice -> String.valueOf(choice.method()));

  public static final PaymentState NOT_ONLINE = new PaymentState(false, null, 0, null, 0);

  /** R10: another record of the order can replace this one, and have another total. */
  static PaymentState of(PlaceOrder placed) {
    return placed.paysOnline()
        ? new PaymentState(true, null, 0, null, placed.totalPence())
        : NOT_ONLINE;
  }

  PaymentState with(Payment newest, OperationRow row) {
    return new PaymentState(isOnline, newest, row.contentHash(), atDoor, price);
  }

  PaymentState withoutBook() {
    return new PaymentState(isOnline, null, 0, atDoor, price);
  }

  PaymentState after(Operation event, OperationRow row) {
    if (event instanceof PayAtDoor choice
        && (atDoor == null || FIRST.compare(choice, atDoor) < 0)) {
      return new PaymentState(isOnline, book, bookHash, choice, price);
    }
    if (event instanceof AmendOrder amend && amend.changesPrice()) {
      return new PaymentState(isOnline, book, bookHash, atDoor, price + row.callId().high());
    }
    // The reason is left out, so that the payment record is not behind when it is erased.
    return event instanceof RemoveOrderItems shorten
        ? new PaymentState(
            isOnline,
            book,
            bookHash,
            atDoor,
            price + Payload.of(Json.bytes(shorten.lines())).fingerprint(row.callId().high()))
        : this;
  }

  /** When an online order became the kitchen's business. Null before that, and for other orders. */
  Long openedAtMillis() {
    if (atDoor != null) {
      return atDoor.atMillis();
    }
    return book == null ? null : book.heldAtMillis();
  }

  /** Whether only its customer sees the order. */
  public boolean isHidden() {
    return isOnline && openedAtMillis() == null;
  }

  /** Whether the online payment has opened the order. */
  boolean wasPaidInTime() {
    return book != null && book.heldAtMillis() != null;
  }

  /** Whether the time to pay online has run out, also if the order is now paid at the door. */
  boolean hasExpired() {
    return !wasPaidInTime() && book != null && book.endedAtMillis() != null;
  }

  /** Whether the online payment pays for the order. Otherwise all of it goes back. */
  boolean isOnlineCounted() {
    return atDoor == null && !isHidden();
  }

  /** What the provider has charged, before any refund. */
  public long takenPence() {
    return book != null && book.stage() == ProviderStatus.Stage.TAKEN ? book.takePence() : 0;
  }

  /** What is held on the card, and is going to be taken. */
  long heldPence() {
    return book == null ? 0 : book.heldPence();
  }

  /** What was to be taken from a hold that has ended without a charge. */
  long lapsedPence() {
    boolean isGone = book != null && book.stage() == ProviderStatus.Stage.RELEASED;
    return isGone && book.decision() != null ? book.decision().takePence() : 0;
  }

  public List<Refund> refunds() {
    return book == null ? List.of() : book.refunds();
  }

  public boolean wasChargedAtOnce() {
    return book != null && book.wasChargedAtOnce();
  }

  /** Whether it is fixed how much is charged, also if the charge is still under way. */
  public boolean isDecided() {
    return book != null && book.decision() != null;
  }

  /** As {@link Payment#hasAccountRule}. False while there is no payment record. */
  boolean hasAccountRule() {
    return book != null && book.hasAccountRule();
  }

  /** As {@link Payment#followsAccount}. False while there is no payment record. */
  boolean followsAccount() {
    return book != null && book.followsAccount();
  }

  long disputedPence() {
    return book == null ? 0 : book.disputedPence();
  }

  /** As {@link Payment#isUnsettled}. */
  public boolean isUnsettled() {
    return book != null && book.isUnsettled();
  }

  /** The status to join with that of the order's events. */
  OrderStatus status() {
    if (!isHidden()) {
      return OrderStatus.PLACED;
    }
    return hasExpired() ? OrderStatus.EXPIRED : OrderStatus.AWAITING_PAYMENT;
  }

  /** Whether the payment record has to be opened, or to follow the order. */
  boolean isBehind(OrderStatus status, List<OrderProgress.Event> events) {
    if (!isOnline || book == null) {
      return isOnline;
    }
    return book.decidedFor()
        != (followsAccount()
            ? PaymentSync.fingerprint(this, status, events)
            : ReleasedPaymentSync.orderState(this, status));
  }

  /** What the payment record adds to the order's history. */
  Optional<Order.Event> event() {
    if (!isOnline || atDoor != null || status() == OrderStatus.AWAITING_PAYMENT) {
      return Optional.empty();
    }
    return Optional.of(
        isHidden()
            ? new Order.Event(
                status().publicName(),
                Rfc3339.ofMillis(book.endedAtMillis()),
                "system",
                "It was not paid in time.")
            : new Order.Event(
                status().publicName(), Rfc3339.ofMillis(book.heldAtMillis()), Order.BY_CUSTOMER));
  }
}
