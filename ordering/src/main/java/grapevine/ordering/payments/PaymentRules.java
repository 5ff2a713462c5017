package grapevine.ordering.payments;

import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.migration.OldPayments;
import grapevine.ordering.migration.ReleasedJournal;
import grapevine.ordering.migration.ReleasedPaymentRules;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.payments.MoneyJournal.Cause;
import grapevine.ordering.payments.MoneyJournal.Item;
import grapevine.ordering.payments.MoneyJournal.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides the forced updates about payments. Each update that requires a call to the payment
 * provider also queues that call in the outbox.
 */
public record PaymentRules(ForcedState state) {
  /** Of one payment. It bounds what people ask for; automatic refunds are always made. */
  public static final int REFUNDS_MAX = 20;

  /** Opens the payment record of an order, or carries out what the order's account says. */
  ForcedResult follow(SyncPaymentWithAccount sync) {
    String orderId = sync.checkout().orderId();
    Optional<Payment> known = find(orderId);
    if (!OldPayments.mayFollowAccount(known, state)
        || !known.map(Payment::decidedFor).equals(Optional.ofNullable(sync.before()))
        || !MoneyJournal.hasVersion(sync.version(), orderId, state)) {
      return ForcedResult.SUPERSEDED;
    }
    boolean isNew = known.map(Payment::checkout).isEmpty();
    Payment before = current(opened(sync.restaurantId(), sync.checkout(), sync.atMillis()));
    // The first decision stands: what was released is never taken, and nothing is taken twice.
    Payment.Decision decision = before.decision();
    if (decision == null && sync.takePence() != null) {
      decision = new Payment.Decision(sync.takePence(), null);
      long releasedPence = before.coveredPence() - sync.takePence();
      if (before.stage() == ProviderStatus.Stage.HELD && releasedPence > 0 && sync.version() > 0) {
        // A refund or a correction has counted on the whole hold, and its postings must not change.
        MoneyJournal.addEndOfHold(orderId, releasedPence, sync.seen(), state);
      }
    }
    Long shortfallPence = sync.shortfallPence() == 0 ? null : sync.shortfallPence();
    Boolean accountRule = isNew ? Boolean.TRUE : before.accountRule();
    Payment after = before.decided(decision, sync.fingerprint(), accountRule, shortfallPence);
    Cause cause = new Cause(sync.atMillis(), sync.seen());
    if (sync.refundPence() > 0 && !before.isUnsettled()) {
      after = after.plusAutomaticRefund(sync.refundPence(), sync.isWholeRest(), sync.atMillis());
      keepRefund(after, cause, after.refunds().get(before.refunds().size()));
    } else if (isNew || !Objects.equals(decision, before.decision())) {
      keepAndAct(after, cause, List.of());
    } else {
      keep(after, cause, List.of());
    }
    return ForcedResult.DONE;
  }

  /** The order's payment record, or a new one if it has none for an online payment. */
  public Payment opened(String restaurantId, CheckoutParameters checkout, long atMillis) {
    Optional<Payment> known = find(checkout.orderId());
    if (known.isPresent() && known.get().checkout() != null) {
      return known.get();
    }
    Reconciliation.begin(checkout.account(), atMillis, state);
    // A refund by hand can come first, if the order was paid at the door while no payment record
    // could open.
    return Payment.of(checkout.orderId(), restaurantId, checkout)
        .with(known.map(Payment::refunds).orElse(List.of()));
  }

  /** Records what the provider has reported. */
  ForcedResult note(RecordProviderStatus note) {
    Payment stored = find(note.orderId()).filter(found -> found.checkout() != null).orElse(null);
    if (stored == null) {
      return ForcedResult.SUPERSEDED;
    }
    Payment before = current(stored);
    if (before.hasOlderRules()) {
      return new ReleasedPaymentRules(state).note(before, note);
    }
    ProviderReport report = ProviderReport.of(before, note);
    Payment after = report.payment();
    if (after.stage() == ProviderStatus.Stage.RELEASED && before.heldPence() > 0) {
      // What was posted until now has counted on the hold, and must not change.
      MoneyJournal.addEndOfHold(note.orderId(), before.heldPence(), note.seen(), state);
    }
    List<Item> items = new ArrayList<>(report.items());
    if (after.disputedPence() != before.disputedPence()) {
      items.add(new Cause(note.atMillis(), null).item(Kind.DISPUTED, "", after.disputedPence()));
    }
    if (!after.equals(stored)) {
      keep(after, new Cause(note.atMillis(), note.seen()), items);
    }
    return ForcedResult.DONE;
  }

  /**
   * A person's refund that was checked against the order's account.
   *
   * @param parts one for each payment that it returns
   * @param seen as in {@link MoneyJournal.Cause}
   */
  public ForcedResult refund(
      String orderId, String restaurantId, List<Refund> parts, List<Long> seen) {
    Payment payment = current(find(orderId).orElse(Payment.of(orderId, restaurantId, null)));
    if (payment.checkout() == null && parts.get(0).state() == Refund.State.WANTED) {
      // A restore can lose the payment that the refund was checked against.
      return new ForcedResult.AccountChanged();
    }
    for (Refund part : parts) {
      payment = payment.plus(part);
    }
    keepRefund(payment, new Cause(parts.get(0).atMillis(), seen), parts.get(0));
    return ForcedResult.DONE;
  }

  ForcedResult repaid(MarkRefundRepaid mark) {
    Payment payment = find(mark.orderId()).map(this::current).orElse(null);
    Refund owed = payment == null ? null : payment.refund(mark.refundId()).orElse(null);
    if (owed == null || !payment.mayRepay(owed)) {
      return ForcedResult.SUPERSEDED;
    }
    long atMillis = Objects.requireNonNullElse(mark.atMillis(), owed.atMillis());
    Cause cause = new Cause(atMillis, List.of(), null, mark.method());
    if (payment.hasOlderRules()) {
      return new ReleasedPaymentRules(state).repaid(payment, owed, cause);
    }
    List<Refund> refunds = new ArrayList<>(payment.refunds());
    refunds.replaceAll(refund -> refund.equals(owed) ? owed.inPlaceOfProvider() : refund);
    keep(payment.with(refunds), cause, List.of(cause.item(Kind.REPAID, owed.id(), owed.pence())));
    return ForcedResult.DONE;
  }

  ForcedResult settle(SettlePayment settle) {
    Payment before = find(settle.orderId()).filter(Payment::isUnsettled).orElse(null);
    if (before == null || !MoneyJournal.hasVersion(settle.version(), settle.orderId(), state)) {
      return new ForcedResult.AccountChanged();
    }
    int number = before.surprises().settlements() + 1;
    Payment after = before.with(before.refunds(), new Payment.Surprises(false, number));
    Refund refund = settle.refund();
    Cause cause = new Cause(settle.atMillis(), List.of(), settle.seen(), settle.method());
    Item item = cause.item(Kind.SETTLED, refund.id(), refund.pence()).with(settle.entry());
    keepAndAct(refund.pence() == 0 ? after : after.plus(refund), cause, List.of(item));
    return ForcedResult.DONE;
  }

  ForcedResult ask(RefreshPayment ask) {
    find(ask.orderId())
        .filter(payment -> payment.checkout() != null)
        .ifPresent(payment -> Action.want(payment.task(), ask.atMillis(), state));
    return ForcedResult.DONE;
  }

  /**
   * @param first the first part of the refund, which the record already has
   */
  public void keepRefund(Payment payment, Cause cause, Refund first) {
    List<Item> items = List.of(cause.item(Kind.REFUNDED, first.id(), first.pence()));
    if (first.state() == Refund.State.WANTED) {
      keepAndAct(payment, cause, items);
    } else {
      keep(payment, cause, items);
    }
  }

  public Optional<Payment> find(String orderId) {
    return state.find(Payment.key(orderId), Payment.class);
  }

  private Payment current(Payment stored) {
    return OldPayments.current(stored, state);
  }

  public void keepAndAct(Payment payment, Cause cause, List<Item> items) {
    keep(payment, cause, items);
    Action.want(payment.task(), cause.atMillis(), state);
  }

  /**
   * @param items what the journal gets. For an older record, they are inferred instead
   */
  public void keep(Payment payment, Cause cause, List<Item> items) {
    List<Item> added =
        payment.hasOlderRules() ? ReleasedJournal.itemsFor(payment, cause, state) : items;
    MoneyJournal.add(added, payment.orderId(), payment.restaurantId(), state);
    Optional<Payment> before = find(payment.orderId());
    new PaymentIssueRules(state).follow(before, payment, cause.atMillis());
    SurpriseAlert.follow(before, payment, added, cause.atMillis(), state);
    state.keep(Payment.key(payment.orderId()), payment);
  }
}
