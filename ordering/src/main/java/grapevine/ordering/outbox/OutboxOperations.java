package grapevine.ordering.outbox;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class OutboxOperations {
  public static final List<OperationType> TYPES =
      List.of(Batch.TYPE, TakeAction.TYPE, EndAction.TYPE);

  private OutboxOperations() {}
}
