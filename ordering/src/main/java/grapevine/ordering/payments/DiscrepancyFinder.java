package grapevine.ordering.payments;

import grapevine.ordering.migration.OldPayments;
import grapevine.ordering.payments.PaymentIssue.Kind;
import java.util.Optional;

/**
 * Compares one entry in the payment provider's lists with our payment record. Our payment record is
 * read after the provider's list, so an entry that is merely older than the record is not a
 * discrepancy.
 */
final class DiscrepancyFinder {
  private DiscrepancyFinder() {}

  /**
   * @param paymentRecord null if the order has none
   */
  static Optional<PaymentIssue> between(ProviderListPage.Line line, Payment paymentRecord) {
    if (!isOf(line, paymentRecord)) {
      return ofOtherPayment(line, paymentRecord == null ? null : paymentRecord.statement());
    }
    if (line.refund() != null) {
      return ofRefund(line.refund(), paymentRecord);
    }
    if (line.dispute() != null) {
      return OldPayments.hasDispute(paymentRecord.statement(), line.dispute())
          ? Optional.empty()
          : Optional.of(
              new PaymentIssue(Kind.DISPUTE_DIFFERED, line.dispute().status(), line.pence(), null));
    }
    boolean differs =
        line.stage() == paymentRecord.stage()
            ? line.stage() == ProviderStatus.Stage.TAKEN
                && line.pence() != paymentRecord.takePence()
            : progress(line.stage()) >= progress(paymentRecord.stage());
    return differs ? Optional.of(of(Kind.PAYMENT_DIFFERED, line)) : Optional.empty();
  }

  /** Whether the line is about the payment that the payment record has. */
  static boolean isOf(ProviderListPage.Line line, Payment paymentRecord) {
    return paymentRecord != null
        && paymentRecord.statement() != null
        && line.paymentId().equals(paymentRecord.statement().paymentId());
  }

  private static Optional<PaymentIssue> ofOtherPayment(
      ProviderListPage.Line line, ProviderStatus known) {
    if (line.stage() == ProviderStatus.Stage.OPEN
        || line.stage() == ProviderStatus.Stage.RELEASED) {
      return Optional.empty();
    }
    if (known != null && known.stage() == ProviderStatus.Stage.OPEN) {
      return Optional.of(of(Kind.PAYMENT_DIFFERED, line));
    }
    boolean isSecond = known != null && known.stage() != ProviderStatus.Stage.RELEASED;
    return Optional.of(of(isSecond ? Kind.SECOND_PAYMENT : Kind.PAYMENT_UNKNOWN, line));
  }

  private static Optional<PaymentIssue> ofRefund(
      ProviderStatus.Refunded made, Payment paymentRecord) {
    Refund.State recorded =
        paymentRecord.refund(paymentRecord.idOf(made)).map(Refund::state).orElse(null);
    boolean isBehind =
        made.movesMoney() && recorded != Refund.State.DONE && recorded != made.state();
    return isBehind || !paymentRecord.expects(made)
        ? Optional.of(
            new PaymentIssue(Kind.REFUND_DIFFERED, made.id(), made.pence(), made.state().name()))
        : Optional.empty();
  }

  private static int progress(ProviderStatus.Stage stage) {
    return switch (stage) {
      case OPEN -> 0;
      case HELD -> 1;
      case TAKEN, RELEASED -> 2;
    };
  }

  private static PaymentIssue of(Kind kind, ProviderListPage.Line line) {
    return new PaymentIssue(kind, line.paymentId(), line.pence(), line.stage().name());
  }
}
