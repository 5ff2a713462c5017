package grapevine.ordering.payments;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.outbox.Action;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the forced updates about payments. Each update that requires a call to the payment
 * provider also queues that call in the outbox.
 */
public record PaymentRules(ForcedState state) {
  /** Of one payment. It bounds what people ask for; automatic refunds are always made. */
  public static final int REFUNDS_MAX = 20;

  /** Opens the payment record of an order, or lets it follow the order. */
  ForcedResult follow(SyncPaymentWithOrder order) {
    Optional<Payment> known = find(order.checkout().orderId());
    SyncPaymentWithOrder.AccountState account = order.account();
    long surplusPence = account == null ? 0 : account.surplusPence();
    if (!known.map(Payment::decidedFor).equals(Optional.ofNullable(order.before()))
        || (surplusPence > 0
            && !MoneyJournal.hasVersion(account.version(), order.checkout().orderId(), state))) {
      return ForcedResult.SUPERSEDED;
    }
    Payment payment = known.filter(found -> found.checkout() != null).orElse(null);
    if (payment == null) {
      // A refund by hand can come first, if the order was paid at the door while no payment record
      // could open.
      payment =
          Payment.of(order.checkout().orderId(), order.restaurantId(), order.checkout())
              .with(known.map(Payment::refunds).orElse(List.of()));
      Reconciliation.begin(order.checkout().account(), order.atMillis(), state);
    }
    Payment.Decision decision = payment.decision();
    if (order.duePence() != null) {
      // What goes back is not due online, or the order would count as unpaid.
      long mostPence = surplusPence > 0 ? payment.coveredPence() - surplusPence : Long.MAX_VALUE;
      decision = decide(payment, Math.min(order.duePence(), mostPence));
    }
    Payment decided = limitingDebts(payment.decided(decision, order.orderState()));
    keepAndAct(
        refundingSurplus(decided, surplusPence, order.atMillis()),
        new MoneyJournal.Cause(order.atMillis(), account == null ? null : account.seen()));
    return ForcedResult.DONE;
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

  private Payment limitingDebts(Payment payment) {
    if (payment.refunds().isEmpty() || state.level() < FeatureLevel.NINTH) {
      return payment;
    }
    return FailedRefunds.limit(payment, MoneyJournal.in(state, payment.orderId()));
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
    // Earlier refunds count, because a person may have refunded the very dish that is taken off
    // now.
    long refunded = payment.refundedPence(any -> true) - refundedAtDoorPence(payment);
    long left = payment.takePence() - refunded;
    long surplus = Math.max(left - payment.decision().duePence(), Math.min(leastPence, left));
    if (surplus <= 0) {
      return payment;
    }
    int number = 1;
    while (payment.refund(Refund.AUTOMATIC + number).isPresent()) {
      number++;
    }
    String reason =
        payment.decision().duePence() == 0
            ? "Nothing is to be paid online for this order."
            : "Dishes were taken off the order.";
    return payment.plus(
        new Refund(Refund.AUTOMATIC + number, surplus, Refund.State.WANTED, reason, atMillis));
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
    boolean isSwitched = payment.decidedFor() == Payment.AT_DOOR;
    if (state.level() >= FeatureLevel.NINTH) {
      // The journal lacks the changes that are being decided, so the record is asked too.
      MoneyJournal journal = MoneyJournal.in(state, payment.orderId());
      return payment.refundedPence(
          refund ->
              payment.isFromTheDoor(refund) && (isSwitched || journal.isFromTheDoor(refund.id())));
    }
    if (!isSwitched || state.level() < FeatureLevel.SEVENTH) {
      return 0;
    }
    // Below level 9, an earlier refund by hand could be a failed one that was repaid.
    return payment.refunds().stream()
        .dropWhile(refund -> !refund.isAutomatic())
        .filter(payment::isFromTheDoor)
        .mapToLong(Refund::countedPence)
        .sum();
  }

  ForcedResult note(RecordProviderStatus note) {
    Payment before = find(note.orderId()).filter(found -> found.checkout() != null).orElse(null);
    if (before == null) {
      return ForcedResult.SUPERSEDED;
    }
    Payment told = limitingDebts(told(before, note));
    Payment after = refundingSurplus(told, unreplacedPence(before, told), note.atMillis());
    MoneyJournal.Cause cause = new MoneyJournal.Cause(note.atMillis(), note.seen());
    // An attempt makes no refund while the payment record lacks one, so what still is wanted needs
    // another try.
    boolean hasWaited =
        note.statement() != null
            && before.lacksRefundOf(note.statement(), state.level())
            && after.refundedPence(refund -> refund.state() == Refund.State.WANTED) > 0;
    if (hasWaited || !after.equals(told)) {
      keepAndAct(after, cause);
    } else if (!after.equals(before)) {
      keep(after, cause);
    }
    return ForcedResult.DONE;
  }

  /**
   * What is missing of the automatic refunds that were just stopped. It must still go back if the
   * order has reopened, because the customer is then asked for it at the door.
   */
  private long unreplacedPence(Payment before, Payment told) {
    if (told.refunds().isEmpty() || state.level() < FeatureLevel.TENTH) {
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

  private Payment told(Payment payment, RecordProviderStatus note) {
    ProviderStatus said = note.statement() == null ? payment.statement() : note.statement();
    ProviderStatus.Stage stage = said == null ? ProviderStatus.Stage.OPEN : said.stage();
    Long heldAt = payment.heldAtMillis();
    Long endedAt = payment.endedAtMillis();
    // A hold that comes after the order's end opens nothing. It is released.
    if (heldAt == null && endedAt == null && payment.decision() == null) {
      if (stage == ProviderStatus.Stage.HELD || stage == ProviderStatus.Stage.TAKEN) {
        heldAt = note.atMillis();
      } else if (stage == ProviderStatus.Stage.RELEASED || note.isOverdue()) {
        endedAt = note.atMillis();
      }
    }
    Payment told = payment.told(said, heldAt, endedAt);
    return note.statement() == null ? told : told.with(refunds(payment, said, note.refused()));
  }

  /**
   * The payment record's refunds as the provider has them, and then those that only the provider
   * has.
   */
  private List<Refund> refunds(Payment payment, ProviderStatus said, List<String> refused) {
    Map<String, Refund> all = new LinkedHashMap<>();
    Set<String> stopped = stopped(payment, said);
    for (Refund refund : payment.refunds()) {
      boolean isRefused = refund.state() == Refund.State.WANTED && refused.contains(refund.id());
      Refund.State next = isRefused ? Refund.State.FAILED : refund.state();
      all.put(refund.id(), refund.in(stopped.contains(refund.id()) ? Refund.State.STOPPED : next));
    }
    for (ProviderStatus.Refunded made : said.refunds()) {
      Refund known = all.get(made.id());
      Refund.State next = made.recordedState();
      if (known == null) {
        all.put(made.id(), new Refund(made.id(), made.pence(), next, null, made.atMillis()));
      } else if (known.state() != Refund.State.BY_HAND) {
        all.put(
            made.id(), new Refund(made.id(), made.pence(), next, known.reason(), known.atMillis()));
      } else if (state.level() >= FeatureLevel.NINTH) {
        // The money has gone out twice, so it counts twice. If it fails again, nothing is owed.
        String id = Refund.repeatOf(made.id());
        if (made.movesMoney()) {
          all.put(id, new Refund(id, made.pence(), next, null, made.atMillis()));
        } else {
          all.computeIfPresent(id, (same, repeat) -> repeat.in(Refund.State.CANCELLED));
        }
      }
    }
    return List.copyOf(all.values());
  }

  /**
   * The wanted refunds that are not to be made. Whoever asked for one did not know of those that
   * the payment record lacks, and may have meant one of them. An automatic one goes on while it
   * fits: its call may be under way, and another in its place would double it.
   */
  private Set<String> stopped(Payment payment, ProviderStatus said) {
    List<ProviderStatus.Refunded> lacking =
        said.refunds().stream()
            .filter(made -> payment.lacks(made, state.level()))
            .filter(made -> made.recordedState() != Refund.State.CANCELLED)
            .toList();
    if (lacking.isEmpty() && said.stage() != ProviderStatus.Stage.RELEASED) {
      return Set.of();
    }
    boolean mayGoOn = lacking.stream().noneMatch(made -> made.id().startsWith(Refund.AUTOMATIC));
    long room =
        said.takenPence()
            - lacking.stream().mapToLong(ProviderStatus.Refunded::pence).sum()
            - payment.refundedPence(
                refund -> refund.state() != Refund.State.WANTED || said.has(refund));
    Set<String> stopped = new HashSet<>();
    for (Refund refund : payment.refunds()) {
      if (refund.state() != Refund.State.WANTED || said.has(refund)) {
        continue;
      }
      if (mayGoOn && refund.isAutomatic() && refund.pence() <= room) {
        room -= refund.pence();
      } else {
        stopped.add(refund.id());
      }
    }
    return stopped;
  }

  /**
   * A person's refund that was checked against the order's account.
   *
   * @param parts one for each payment that it returns
   * @param seen as in {@link MoneyJournal.Cause}
   */
  public ForcedResult refund(
      String orderId, String restaurantId, List<Refund> parts, List<Long> seen) {
    Payment payment = find(orderId).orElse(Payment.of(orderId, restaurantId, null));
    if (payment.checkout() == null && parts.get(0).state() == Refund.State.WANTED) {
      // A restore can lose the payment that the refund was checked against.
      return new ForcedResult.AccountChanged();
    }
    for (Refund part : parts) {
      payment = payment.plus(part);
    }
    keepRefund(payment, new MoneyJournal.Cause(parts.get(0).atMillis(), seen), parts.get(0));
    return ForcedResult.DONE;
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
    Payment payment = find(orderId).orElse(Payment.of(orderId, restaurantId, null));
    Refundable left = refundable(payment, atDoorPence);
    if (payment.refunds().size() >= REFUNDS_MAX || wanted.pence() > left.pence) {
      return new ForcedResult.RefundTooLarge(
          payment.refunds().size() >= REFUNDS_MAX ? 0 : Math.max(0, left.pence));
    }
    Refund made = left.isOnline ? wanted : wanted.in(Refund.State.BY_HAND);
    keepRefund(
        payment.plus(made), new MoneyJournal.Cause(made.atMillis(), lines, null, null), made);
    return ForcedResult.DONE;
  }

  private void keepRefund(Payment payment, MoneyJournal.Cause cause, Refund first) {
    if (first.state() == Refund.State.WANTED) {
      keepAndAct(payment, cause);
    } else {
      keep(payment, cause);
    }
  }

  /** The most that the next refund may be, and whether it goes through the provider. */
  private record Refundable(long pence, boolean isOnline) {}

  private Refundable refundable(Payment payment, long atDoorPence) {
    if (payment.coveredPence() <= 0 || payment.takePence() <= 0) {
      return new Refundable(
          atDoorPence - payment.refundedPence(refund -> !refund.isAutomatic()), false);
    }
    if (atDoorPence <= 0 || state.level() < FeatureLevel.NINTH) {
      return new Refundable(payment.refundablePence(), true);
    }
    // What was paid at the door on top of an online payment goes back by hand, and last.
    long ofBoth = payment.takePence() + atDoorPence - payment.refundedPence(any -> true);
    long online = ofBoth - Math.max(0, atDoorPence - refundedAtDoorPence(payment));
    return online > 0 ? new Refundable(online, true) : new Refundable(ofBoth, false);
  }

  ForcedResult repaid(MarkRefundRepaid mark) {
    Optional<Payment> payment = find(mark.orderId());
    Optional<Refund> failed =
        payment
            .flatMap(found -> found.refund(mark.refundId()))
            .filter(refund -> refund.state() == Refund.State.FAILED);
    if (failed.isEmpty()) {
      return ForcedResult.SUPERSEDED;
    }
    Refund owed = failed.get();
    List<Refund> refunds = new ArrayList<>(payment.get().refunds());
    refunds.replaceAll(refund -> refund.equals(owed) ? owed.in(Refund.State.BY_HAND) : refund);
    long atMillis = Objects.requireNonNullElse(mark.atMillis(), owed.atMillis());
    keep(
        limitingDebts(payment.get().with(refunds)),
        new MoneyJournal.Cause(atMillis, List.of(), null, mark.method()));
    return ForcedResult.DONE;
  }

  ForcedResult ask(RefreshPayment ask) {
    find(ask.orderId())
        .filter(payment -> payment.checkout() != null)
        .ifPresent(payment -> Action.want(payment.task(), ask.atMillis(), state));
    return ForcedResult.DONE;
  }

  private Optional<Payment> find(String orderId) {
    return state.find(Payment.key(orderId), Payment.class);
  }

  private void keepAndAct(Payment payment, MoneyJournal.Cause cause) {
    keep(payment, cause);
    Action.want(payment.task(), cause.atMillis(), state);
  }

  private void keep(Payment payment, MoneyJournal.Cause cause) {
    MoneyJournal.follow(payment, cause, state);
    new PaymentIssueRules(state).follow(find(payment.orderId()), payment, cause.atMillis());
    state.keep(Payment.key(payment.orderId()), payment);
  }
}
