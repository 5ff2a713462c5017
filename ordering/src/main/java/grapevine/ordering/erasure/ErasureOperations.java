package grapevine.ordering.erasure;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class ErasureOperations {
  public static final List<OperationType> TYPES =
      List.of(
          AskErasure.TYPE,
          AskRetention.TYPE,
          AdvanceErasure.TYPE,
          EraseRows.TYPE,
          ConfirmErasures.TYPE);

  private ErasureOperations() {}
}
