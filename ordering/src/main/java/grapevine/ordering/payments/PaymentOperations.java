package grapevine.ordering.payments;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class PaymentOperations {
  public static final List<OperationType> TYPES =
      List.of(
          FollowOrder.TYPE,
          NoteStatement.TYPE,
          AskProvider.TYPE,
          MarkRepaid.TYPE,
          NoteCase.TYPE,
          TickOff.TYPE,
          NoteComparison.TYPE,
          CompareNow.TYPE);

  private PaymentOperations() {}
}
