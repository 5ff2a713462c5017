package grapevine.ordering.payments;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class PaymentOperations {
  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("follow-order", FollowOrder.class).since(FeatureLevel.SIXTH),
          new OperationType("note-statement", NoteStatement.class).since(FeatureLevel.SIXTH),
          new OperationType("ask-provider", AskProvider.class).since(FeatureLevel.SIXTH),
          new OperationType("mark-repaid", MarkRepaid.class).since(FeatureLevel.SIXTH),
          new OperationType("note-case", NoteCase.class).since(FeatureLevel.SIXTH),
          new OperationType("tick-off", TickOff.class).since(FeatureLevel.SIXTH),
          new OperationType("note-comparison", NoteComparison.class).since(FeatureLevel.SIXTH),
          new OperationType("compare-now", CompareNow.class).since(FeatureLevel.SIXTH));

  private PaymentOperations() {}
}
