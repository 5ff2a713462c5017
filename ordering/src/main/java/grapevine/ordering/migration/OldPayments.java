package grapevine.ordering.migration;

import grapevine.ordering.ForcedState;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.MoneyJournal.Item;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentIssue;
import grapevine.ordering.payments.PaymentIssue.Kind;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Dispute;
import grapevine.ordering.payments.Refund;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Brings a payment record from below feature level 13 under today's rules, with its first update at
 * that level. Its journal keeps its reading. If that reading had to guess what a report meant, the
 * record gets an unsettled surprise, so that a manager can put the books right.
 */
@NullMarked
public final class OldPayments {
  private OldPayments() {}

  /** Below level 13, it returns the record as it is. */
  public static Payment current(Payment stored, ForcedState state) {
    if (!stored.hasOlderRules() || !OldMoneyDecisions.leavesSurprisesToPeople(state.level())) {
      return stored;
    }
    Payment payment = stored.with(stored.refunds(), Payment.Surprises.NONE);
    if (!isOldWithRefunds(stored)) {
      return payment;
    }
    MoneyJournal journal = MoneyJournal.in(state, stored.orderId());
    if (!isGuessed(stored, journal)) {
      return payment;
    }
    // The journal of a record from below level 7 is computed from its refunds, which now change.
    state.keep(MoneyJournal.key(stored.orderId()), journal);
    return payment.withOpenSurprise();
  }

  /** Below level 13, a record that was opened without the account rule keeps its own. */
  public static boolean mayFollowAccount(Optional<Payment> known, ForcedState state) {
    return OldMoneyDecisions.leavesSurprisesToPeople(state.level())
        || known.filter(it -> it.checkout() != null && !it.hasAccountRule()).isEmpty();
  }

  /**
   * Only such a record can be {@linkplain #isGuessed guessed}, so no other needs its journal read.
   */
  public static boolean isOldWithRefunds(Payment payment) {
    return payment.hasOlderRules() && payment.checkout() != null && !payment.refunds().isEmpty();
  }

  /**
   * The id from which a refund's idempotency key is made. Under the account rule, an automatic
   * refund that replaces stopped ones has the key of the first of them. Its call may still be under
   * way, and the provider then makes only one of the two.
   */
  public static String keyOf(Payment payment, Refund refund) {
    String firstStopped = null;
    for (Refund earlier : payment.refunds().subList(0, payment.refunds().indexOf(refund))) {
      if (earlier.isAutomatic() && earlier.state() != Refund.State.STOPPED) {
        firstStopped = null;
      } else if (earlier.isAutomatic() && firstStopped == null) {
        firstStopped = earlier.id();
      }
    }
    return payment.hasAccountRule() && refund.isAutomatic() && firstStopped != null
        ? firstStopped
        : refund.id();
  }

  /**
   * An older status knows only the state of the newest dispute, so that one has no id, the time 0,
   * and the whole payment as its amount.
   */
  public static List<Dispute> disputesOf(ProviderStatus status) {
    return status.dispute() != null && status.disputes().isEmpty()
        ? List.of(new Dispute(null, status.takenPence(), status.dispute(), 0))
        : status.disputes();
  }

  /** Of a dispute in an older record, only the status is known. */
  public static boolean hasDispute(ProviderStatus status, Dispute listed) {
    return disputesOf(status).stream()
        .filter(known -> known.status().equals(listed.status()))
        .anyMatch(
            known ->
                known.id() == null
                    || (known.id().equals(listed.id()) && known.pence() == listed.pence()));
  }

  /** The issue that an older record has for this refund instead of a surprise. */
  public static Optional<PaymentIssue> issueOf(Refund refund) {
    return refund.state() == Refund.State.STOPPED && !refund.isAutomatic()
        ? Optional.of(new PaymentIssue(Kind.REFUND_STOPPED, refund.id(), refund.pence(), null))
        : Optional.empty();
  }

  /** The same for refunds that cover failed ones, or go beyond the payment. */
  public static List<PaymentIssue> overlapsOf(Payment payment) {
    PaymentIssue.Totals totals =
        new PaymentIssue.Totals(
            payment.takePence(),
            payment.refundedPence(Refund::isMade),
            payment.refundedPence(Refund::isRepaid));
    List<PaymentIssue> issues = new ArrayList<>();
    for (Refund refund : payment.refunds()) {
      long coveredPence = FailedRefunds.coveredPence(refund);
      if (coveredPence > 0) {
        issues.add(new PaymentIssue(Kind.REFUND_COVERED, refund.id(), coveredPence, null, totals));
      }
    }
    long excess = totals.toCardPence() + totals.repaidPence() - totals.takenPence();
    if (totals.repaidPence() > 0 && excess > 0) {
      issues.add(new PaymentIssue(Kind.OVER_REFUNDED, null, excess, null, totals));
    }
    return issues;
  }

  /**
   * Whether a refund was reversed or made twice, or was made in the dashboard beside a failed one.
   */
  public static boolean isGuessed(Payment payment, MoneyJournal journal) {
    Map<String, Long> amounts = new HashMap<>();
    boolean hasChanged = false;
    for (Item item : journal.items()) {
      Long before = item.isRefund() ? amounts.put(item.id(), item.pence()) : null;
      hasChanged |= before != null && before != item.pence();
    }
    // Without the account rule, a refund after a switch to the door could lower the wrong amount.
    boolean isSwitched =
        !payment.hasAccountRule()
            && payment.decidedFor() == ReleasedPaymentSync.AT_DOOR
            && payment.takePence() > 0;
    return hasChanged
        || (isSwitched && payment.refunds().stream().anyMatch(it -> !it.isAutomatic()))
        || !overlapsOf(payment).isEmpty()
        || payment.refunds().stream()
            .anyMatch(
                it ->
                    issueOf(it).isPresent()
                        || (isUnasked(it) && isBesideFailure(it, payment, journal)));
  }

  private static boolean isUnasked(Refund refund) {
    return refund.reason() == null && refund.countedPence() > 0;
  }

  private static boolean isBesideFailure(Refund refund, Payment payment, MoneyJournal journal) {
    return payment.refunds().stream()
        .anyMatch(
            other ->
                !other.equals(refund)
                    && (other.isRepaid() || ReleasedJournal.hasFailed(journal, other.id())));
  }
}
