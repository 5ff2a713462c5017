package grapevine.ordering.outbox;

import grapevine.ordering.ForcedOperation;
import grapevine.ordering.Operation;
import java.util.List;

/**
 * A step of a {@link OutboxTrigger} whose actions may be performed before it is decided. It says how far
 * one member has got with one order, which is the subject of all its tasks. The member holds it in
 * memory, and proposes it later with the results.
 */
public interface SendCursor extends ForcedOperation {
  @Override
  String orderId();

  /** As far as each has got. */
  List<Action> actions();

  /** With one of its actions in a later state, and with what its try has learned. */
  SendCursor with(Action before, Action now, List<Operation> findings);

  /** Whether it may collect more before it is saved, once its tries have ended. */
  boolean mayWait();
}
