package grapevine.ordering.payments;

import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Maintains the list of payment issues that need manual attention. */
record PaymentIssueRules(ForcedState state) {
  /** Most books never have a case, and cost nothing here. */
  void follow(Optional<Payment> before, Payment paymentRecord, long atMillis) {
    List<PaymentIssue> cases = PaymentIssue.of(paymentRecord);
    if (!cases.equals(before.map(PaymentIssue::of).orElse(List.of()))) {
      keep(
          find(paymentRecord.orderId(), paymentRecord.restaurantId())
              .replacing(each -> each.kind().source == PaymentIssue.Source.BOOK, cases, atMillis));
    }
  }

  ForcedResult note(RecordPaymentIssue note) {
    Optional<Payment> paymentRecord = state.find(Payment.key(note.orderId()), Payment.class);
    OrderPaymentIssues known =
        find(note.orderId(), paymentRecord.map(Payment::restaurantId).orElse(null));
    PaymentIssue noted = note.noted();
    Predicate<PaymentIssue> isSame = each -> each.id().equals(noted.id());
    boolean isKnown = known.cases().stream().anyMatch(isSame);
    if (note.isOver() ? !isKnown : known.cases().contains(noted)) {
      return ForcedResult.DONE;
    }
    keep(known.replacing(isSame, note.isOver() ? List.of() : List.of(noted), note.atMillis()));
    if (!isKnown && noted.kind() == PaymentIssue.Kind.FAILING) {
      // An unpaid order soon ends, and its case with it. The comparison goes on showing a wrong
      // key.
      paymentRecord
          .map(Payment::checkout)
          .ifPresent(
              paid -> new StartReconciliation(paid.account(), note.atMillis()).decide(state));
    }
    return ForcedResult.DONE;
  }

  /** A debt stays in the list until it is repaid, and a surprise until it is settled. */
  ForcedResult tickOff(ResolvePaymentIssue tick) {
    OrderPaymentIssues known = find(tick.orderId(), null);
    boolean isOwn = tick.restaurantId() == null || tick.restaurantId().equals(known.restaurantId());
    if (!isOwn
        || known.open().stream()
            .noneMatch(each -> each.id().equals(tick.caseId()) && !each.kind().needsAction())) {
      return ForcedResult.SUPERSEDED;
    }
    keep(known.ticked(tick.caseId()));
    return ForcedResult.DONE;
  }

  private OrderPaymentIssues find(String orderId, String restaurantId) {
    return state
        .find(OrderPaymentIssues.key(orderId), OrderPaymentIssues.class)
        .orElse(new OrderPaymentIssues(orderId, restaurantId, 0, List.of(), List.of()));
  }

  private void keep(OrderPaymentIssues cases) {
    state.keep(OrderPaymentIssues.key(cases.orderId()), cases);
  }
}
