package grapevine.ordering.orders;

import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.Refund;
import org.jspecify.annotations.NullMarked;

/**
 * What an order's account says about its voucher and its offers. They are used up for as long as
 * the sale stands and any of its dishes is not refunded. It is stored in the {@link Reservation}.
 *
 * @param fingerprint that of the order whose account was read. The work lists compare it in place
 *     of the account, which needs the journal and is too much work for the event loop
 */
@NullMarked
public record VoucherCheck(long fingerprint, boolean areUsed) {
  /** The fingerprint of every order whose status alone says whether its voucher is used. */
  private static final long STATUS_DECIDES = 0;

  static VoucherCheck byStatus(ReservedResources reserved) {
    return new VoucherCheck(STATUS_DECIDES, reserved == ReservedResources.ALL);
  }

  static VoucherCheck of(OrderProgress order, OrderAccount account) {
    long fingerprint = fingerprint(order);
    if (fingerprint == STATUS_DECIDES) {
      return byStatus(order.rightlyReserved());
    }
    boolean isSold = !order.status().isLost() || account.standsAlthoughCancelled();
    return new VoucherCheck(fingerprint, isSold && !new RefundedDishes(account).areAll());
  }

  boolean isOutdated(OrderProgress order) {
    return fingerprint != fingerprint(order);
  }

  private static long fingerprint(OrderProgress order) {
    PaymentState paying = order.shownPaying();
    if (paying.refunds().isEmpty()
        && order.events().stream().noneMatch(it -> VoidTap.waitsForManager(it.operation()))) {
      return STATUS_DECIDES;
    }
    // The hash of the payment record would keep a trace of the refunds' reasons after an erasure.
    Payment payment = paying.book();
    long hash = payment == null ? 1 : 1L + payment.settlements();
    for (Refund refund : paying.refunds()) {
      hash = PaymentSync.mix(PaymentSync.mix(hash, refund.pence()), refund.countedPence());
    }
    return hash
        + order.events().stream().mapToLong(it -> MoneyJournal.fingerprint(it.callId())).sum();
  }
}
