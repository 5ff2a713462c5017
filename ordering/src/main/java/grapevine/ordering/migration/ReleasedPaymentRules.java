package grapevine.ordering.migration;

import static grapevine.common.migration.ReleasedLevel.LEVEL_10;
import static grapevine.common.migration.ReleasedLevel.LEVEL_12;
import static grapevine.common.migration.ReleasedLevel.LEVEL_7;
import static grapevine.common.migration.ReleasedLevel.LEVEL_9;

import grapevine.common.migration.ReleasedLevel;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentIssue;
import grapevine.ordering.payments.PaymentRules;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.RecordProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import grapevine.ordering.payments.SyncPaymentWithOrder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * How earlier releases decide the forced updates of a payment record. Below feature level 13, they
 * infer what each report of the provider means. A record that was opened below level 12 also
 * decides its capture and its automatic refunds from a stored amount due. A replay decides these
 * updates again, so the rules must not change. Nor may the reasons of automatic refunds.
 */
@NullMarked
public record ReleasedPaymentRules(ForcedState state) {
  /** Opens the payment record of an order, or lets it follow the order. */
  public ForcedResult follow(SyncPaymentWithOrder order) {
    String orderId = order.checkout().orderId();
    SyncPaymentWithOrder.AccountState account = order.account();
    long surplusPence = account == null ? 0 : account.surplusPence();
    Optional<Payment> known = rules().find(orderId);
    // Another member may have opened the record with the account rule meanwhile.
    if (known.filter(it -> it.checkout() != null && it.followsAccount()).isPresent()
        || !known.map(Payment::decidedFor).equals(Optional.ofNullable(order.before()))
        || (surplusPence > 0 && !MoneyJournal.hasVersion(account.version(), orderId, state))) {
      return ForcedResult.SUPERSEDED;
    }
    Payment payment = rules().opened(order.restaurantId(), order.checkout(), order.atMillis());
    Payment.Decision decision = payment.decision();
    if (order.duePence() != null) {
      // What goes back is not due online, or the order would count as unpaid.
      long mostPence = surplusPence > 0 ? payment.coveredPence() - surplusPence : Long.MAX_VALUE;
      decision = decide(payment, Math.min(order.duePence(), mostPence));
    }
    Payment decided = limitingDebts(payment.decided(decision, order.orderState(), null, null));
    rules()
        .keepAndAct(
            refundingSurplus(decided, surplusPence, order.atMillis()),
            new MoneyJournal.Cause(order.atMillis(), account == null ? null : account.seen()),
            List.of());
    return ForcedResult.DONE;
  }

  /** Records what the provider has reported. */
  public ForcedResult note(Payment before, RecordProviderStatus note) {
    ReleasedProviderReport report = new ReleasedProviderReport(note, state);
    Payment told = limitingDebts(report.appliedTo(before));
    Payment after =
        told.hasAccountRule()
            ? told
            : refundingSurplus(told, unreplacedPence(before, told), note.atMillis());
    MoneyJournal.Cause cause = new MoneyJournal.Cause(note.atMillis(), note.seen());
    if (after.hasAccountRule()
        && after.stage() == ProviderStatus.Stage.RELEASED
        && before.coveredPence() > 0) {
      // What was posted until now has counted on the hold, and must not change.
      MoneyJournal.addEndOfHold(note.orderId(), before.coveredPence(), note.seen(), state);
    }
    // An attempt makes no refund while the payment record lacks one, so what still is wanted needs
    // another try.
    boolean hasWaited =
        note.statement() != null
            && !report.lackingIn(before, note.statement()).isEmpty()
            && after.refundedPence(refund -> refund.state() == Refund.State.WANTED) > 0;
    if (hasWaited || !after.equals(told)) {
      rules().keepAndAct(after, cause, List.of());
    } else if (!after.equals(before)) {
      rules().keep(after, cause, List.of());
    }
    return ForcedResult.DONE;
  }

  /** Records that staff have repaid this failed refund. */
  public ForcedResult repaid(Payment payment, Refund owed, MoneyJournal.Cause cause) {
    List<Refund> refunds =
        payment.refunds().stream()
            .map(it -> it.equals(owed) ? owed.in(Refund.State.BY_HAND) : it)
            .toList();
    rules().keep(limitingDebts(payment.with(refunds)), cause, List.of());
    return ForcedResult.DONE;
  }

  private Payment limitingDebts(Payment payment) {
    if (payment.refunds().isEmpty() || !OldMoneyDecisions.limitsDebts(state)) {
      return payment;
    }
    return FailedRefunds.limit(payment, MoneyJournal.in(state, payment.orderId()));
  }

  /**
   * A person's refund below feature level 10. It goes through the provider while money is left
   * there.
   *
   * @param atDoorPence what the customer has paid at the door. The restaurant gives that back
   *     itself
   * @param lines what the refund is for; empty for a refund by amount
   */
  public ForcedResult refund(
      String orderId,
      String restaurantId,
      Refund wanted,
      long atDoorPence,
      List<RefundedLine> lines) {
    Payment payment = rules().find(orderId).orElse(Payment.of(orderId, restaurantId, null));
    if (!payment.hasOlderRules()) {
      return ForcedResult.SUPERSEDED;
    }
    Refundable left = refundable(payment, atDoorPence);
    if (payment.refunds().size() >= PaymentRules.REFUNDS_MAX || wanted.pence() > left.pence) {
      return new ForcedResult.RefundTooLarge(
          payment.refunds().size() >= PaymentRules.REFUNDS_MAX ? 0 : Math.max(0, left.pence));
    }
    Refund made = left.isOnline ? wanted : wanted.in(Refund.State.BY_HAND);
    rules()
        .keepRefund(
            payment.plus(made), new MoneyJournal.Cause(made.atMillis(), lines, null, null), made);
    return ForcedResult.DONE;
  }

  /** The issue of a payment that is more or less than the stored amount due. */
  public static Optional<PaymentIssue> issueOf(Payment payment) {
    if (payment.decision() == null) {
      return Optional.empty();
    }
    long surplus = payment.coveredPence() - payment.decision().duePence();
    long kept = Math.min(surplus, payment.refundablePence());
    if (payment.releases() && kept > 0) {
      return Optional.of(new PaymentIssue(PaymentIssue.Kind.KEPT, null, kept, null));
    }
    // The kitchen may have seen the hold before it heard of the customer's choice.
    boolean isSwitched =
        payment.decidedFor() == ReleasedPaymentSync.AT_DOOR && payment.heldAtMillis() != null;
    long unpaidPence = isSwitched ? payment.checkout().pence() : -surplus;
    return unpaidPence > 0
        ? Optional.of(new PaymentIssue(PaymentIssue.Kind.NOT_PAID, null, unpaidPence, null))
        : Optional.empty();
  }

  /** The first decision stands: what was released is never taken, and nothing is taken twice. */
  private static Payment.Decision decide(Payment payment, long duePence) {
    if (payment.decision() != null) {
      return new Payment.Decision(payment.decision().takePence(), duePence);
    }
    boolean canTake =
        payment.heldAtMillis() != null
            && (duePence >= payment.checkout().minPence() || payment.wasChargedAtOnce());
    return new Payment.Decision(
        canTake ? Math.min(duePence, payment.checkout().pence()) : 0, duePence);
  }

  /**
   * Gives back what we have decided to take beyond what the order is now worth. If the provider has
   * taken money that this record has released, a restore has lost that decision: a person must
   * look. That does not hold for money that was charged at once, which no decision has taken.
   *
   * @param leastPence what has to go back whatever the order is worth
   */
  private Payment refundingSurplus(Payment payment, long leastPence, long atMillis) {
    if (payment.decision() == null || (payment.releases() && !payment.wasChargedAtOnce())) {
      return payment;
    }
    // Nothing was taken, so each report would stop the refund and make another. Release 0.7.0 did
    // just that, and a replay must decide alike.
    if (payment.stage() == ProviderStatus.Stage.RELEASED && isAtLeast(LEVEL_12)) {
      return payment;
    }
    // Earlier refunds count, because a person may have refunded the very dish that is taken off
    // now.
    long refunded = payment.refundedPence(any -> true) - refundedAtDoorPence(payment);
    long left = payment.takePence() - refunded;
    long surplus = Math.max(left - payment.decision().duePence(), Math.min(leastPence, left));
    if (surplus <= 0) {
      return payment;
    }
    return payment.plusAutomaticRefund(surplus, payment.decision().duePence() == 0, atMillis);
  }

  /**
   * What the restaurant has refunded by hand of money from the door, which gives nothing back to
   * the card. A customer has paid in both places after a top-up, or if the choice of the door came
   * after the money was taken.
   */
  private long refundedAtDoorPence(Payment payment) {
    if (payment.refunds().isEmpty()) {
      return 0;
    }
    boolean isSwitched = payment.decidedFor() == ReleasedPaymentSync.AT_DOOR;
    if (isAtLeast(LEVEL_9)) {
      // The journal lacks the changes that are being decided, so the record is asked too.
      MoneyJournal journal = MoneyJournal.in(state, payment.orderId());
      return payment.refundedPence(
          refund ->
              isFromTheDoor(refund, payment) && (isSwitched || isFromTheDoor(refund, journal)));
    }
    if (!isSwitched || !isAtLeast(LEVEL_7)) {
      return 0;
    }
    // Below level 9, an earlier refund by hand could be a failed one that was repaid.
    return payment.refunds().stream()
        .dropWhile(refund -> !refund.isAutomatic())
        .filter(refund -> isFromTheDoor(refund, payment))
        .mapToLong(Refund::countedPence)
        .sum();
  }

  /** Whether the refund returns money that was paid at the door, and repays no failed one. */
  private static boolean isFromTheDoor(Refund refund, Payment payment) {
    return refund.state() == Refund.State.BY_HAND
        && !refund.isAutomatic()
        && !refund.isRepaid()
        && !payment.statement().has(refund);
  }

  /**
   * The same by the journal. A failed refund that was repaid by hand has an earlier item of another
   * kind, or is from below level 7 and so has no date.
   */
  private static boolean isFromTheDoor(Refund refund, MoneyJournal journal) {
    return journal.items().stream()
        .filter(item -> item.id().equals(refund.id()))
        .allMatch(
            item -> item.atMillis() != null && item.kind() == MoneyJournal.Kind.REFUND_BY_HAND);
  }

  /**
   * What is missing of the automatic refunds that were just stopped. It must still go back if the
   * order has reopened, because the customer is then asked for it at the door.
   */
  private long unreplacedPence(Payment before, Payment told) {
    if (told.refunds().isEmpty() || !isAtLeast(LEVEL_10)) {
      return 0;
    }
    long pence = 0;
    for (Refund refund : told.refunds()) {
      long counted = before.refund(refund.id()).map(Refund::countedPence).orElse(0L);
      if (counted == 0 || (refund.isAutomatic() && refund.state() == Refund.State.STOPPED)) {
        pence += counted - refund.countedPence();
      }
    }
    return pence;
  }

  /** The most that the next refund may be, and whether it goes through the provider. */
  private record Refundable(long pence, boolean isOnline) {}

  private Refundable refundable(Payment payment, long atDoorPence) {
    if (payment.coveredPence() <= 0 || payment.takePence() <= 0) {
      return new Refundable(
          atDoorPence - payment.refundedPence(refund -> !refund.isAutomatic()), false);
    }
    if (atDoorPence <= 0 || !isAtLeast(LEVEL_9)) {
      return new Refundable(payment.refundablePence(), true);
    }
    // What was paid at the door on top of an online payment goes back by hand, and last.
    long ofBoth = payment.takePence() + atDoorPence - payment.refundedPence(any -> true);
    long online = ofBoth - Math.max(0, atDoorPence - refundedAtDoorPence(payment));
    return online > 0 ? new Refundable(online, true) : new Refundable(ofBoth, false);
  }

  private boolean isAtLeast(ReleasedLevel level) {
    return level.isReachedAt(state.level());
  }

  private PaymentRules rules() {
    return new PaymentRules(state);
  }
}
