package grapevine.ordering.payments;

import grapevine.ordering.Bounds;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/** Forced: a try has found a case that the book does not show, or has found that it is over. */
public record NoteCase(String orderId, MoneyCase noted, boolean isOver, long atMillis)
    implements ForcedOperation {
  public NoteCase {
    CanonicalHash.requireOrderId(orderId);
    Bounds.present("noted", noted);
    Bounds.present("kind", noted.kind());
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    return new CaseRules(state).note(this);
  }
}
