package grapevine.ordering.migration;

import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.Refund.State;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Below feature level 13, decides how much of its failed refunds the restaurant owes. The provider
 * does not count a failed refund, so it can pay the same money out again: in its dashboard, or for
 * a call that arrives late.
 */
@NullMarked
final class FailedRefunds {
  private FailedRefunds() {}

  /**
   * Owes no more than the other refunds leave of the payment, the oldest failure first. Each call
   * starts from the amounts that failed, so a debt returns if the refund that covered it is
   * cancelled.
   */
  static Payment limit(Payment payment, MoneyJournal journal) {
    Payment whole =
        payment.with(payment.refunds().stream().map(each -> noted(each, journal)).toList());
    long leftPence =
        whole.takePence()
            - whole.refundedPence(
                each -> each.state() == State.WANTED || each.isMade() || each.isRepaid());
    List<Refund> limited = new ArrayList<>();
    for (Refund refund : whole.refunds()) {
      if (refund.state() == State.FAILED) {
        limited.add(owing(refund, Math.max(0, Math.min(refund.pence(), leftPence))));
        leftPence -= refund.pence();
      } else {
        limited.add(refund);
      }
    }
    return whole.with(limited);
  }

  /**
   * In an older record, only the journal tells a repaid refund from one of money paid at the door.
   */
  private static Refund noted(Refund refund, MoneyJournal journal) {
    if (refund.failedPence() != null) {
      return refund.isRepaid()
          ? refund
          : failed(refund, refund.failedPence(), refund.failedPence());
    }
    boolean hasFailed =
        refund.state() == State.FAILED
            || (refund.state() == State.BY_HAND
                && (refund.isAutomatic() || ReleasedJournal.hasFailed(journal, refund.id())));
    return hasFailed
        ? new Refund(
            refund.id(),
            refund.pence(),
            refund.state(),
            refund.reason(),
            refund.atMillis(),
            refund.pence())
        : refund;
  }

  /** The part of a failed refund that other refunds have paid. */
  static long coveredPence(Refund refund) {
    return refund.failedPence() == null ? 0 : refund.failedPence() - refund.countedPence();
  }

  private static Refund owing(Refund refund, long owedPence) {
    return owedPence == 0
        ? refund.in(State.CANCELLED)
        : failed(refund, owedPence, refund.failedPence());
  }

  private static Refund failed(Refund refund, long owedPence, Long failedPence) {
    return new Refund(
        refund.id(), owedPence, State.FAILED, refund.reason(), refund.atMillis(), failedPence);
  }
}
