package grapevine.ordering.payments;

import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Keeps the list of money that needs a person. */
record CaseRules(ForcedState state) {
  /** Most books never have a case, and cost nothing here. */
  void follow(Optional<Payment> before, Payment book, long atMillis) {
    List<MoneyCase> cases = MoneyCase.of(book);
    if (!cases.equals(before.map(MoneyCase::of).orElse(List.of()))) {
      keep(
          find(book.orderId(), book.restaurantId())
              .replacing(each -> each.kind().source == MoneyCase.Source.BOOK, cases, atMillis));
    }
  }

  ForcedResult note(NoteCase note) {
    Optional<Payment> book = state.find(Payment.key(note.orderId()), Payment.class);
    OrderCases known = find(note.orderId(), book.map(Payment::restaurantId).orElse(null));
    MoneyCase noted = note.noted();
    Predicate<MoneyCase> isSame = each -> each.id().equals(noted.id());
    boolean isKnown = known.cases().stream().anyMatch(isSame);
    if (note.isOver() ? !isKnown : known.cases().contains(noted)) {
      return ForcedResult.DONE;
    }
    keep(known.replacing(isSame, note.isOver() ? List.of() : List.of(noted), note.atMillis()));
    if (!isKnown && noted.kind() == MoneyCase.Kind.FAILING) {
      // An unpaid order soon ends, and its case with it. The comparison goes on showing a wrong
      // key.
      book.map(Payment::checkout)
          .ifPresent(paid -> new CompareNow(paid.account(), note.atMillis()).decide(state));
    }
    return ForcedResult.DONE;
  }

  /** Money that is owed stays in the list until it is repaid. */
  ForcedResult tickOff(TickOff tick) {
    OrderCases known = find(tick.orderId(), null);
    boolean isOwn = tick.restaurantId() == null || tick.restaurantId().equals(known.restaurantId());
    if (!isOwn
        || known.open().stream()
            .noneMatch(
                each -> each.id().equals(tick.caseId()) && each.kind() != MoneyCase.Kind.OWED)) {
      return ForcedResult.OVERTAKEN;
    }
    keep(known.ticked(tick.caseId()));
    return ForcedResult.DONE;
  }

  private OrderCases find(String orderId, String restaurantId) {
    return state
        .find(OrderCases.key(orderId), OrderCases.class)
        .orElse(new OrderCases(orderId, restaurantId, 0, List.of(), List.of()));
  }

  private void keep(OrderCases cases) {
    state.keep(OrderCases.key(cases.orderId()), cases);
  }
}
