package grapevine.ordering.payments;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import java.util.List;

/** Lists the operation types of the package {@code payments}. */
public final class PaymentOperationTypes {
  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("follow-order", SyncPaymentWithOrder.class),
          new OperationType("follow-account", SyncPaymentWithAccount.class),
          new OperationType("note-statement", RecordProviderStatus.class),
          new OperationType("ask-provider", RefreshPayment.class),
          new OperationType("mark-repaid", MarkRefundRepaid.class),
          new OperationType("settle-payment", SettlePayment.class).since(FeatureLevel.SURPRISES),
          new OperationType("record-early-sale", RecordEarlySale.class),
          new OperationType("issue-credit-notes", IssueCreditNotes.class),
          new OperationType("note-case", RecordPaymentIssue.class),
          new OperationType("tick-off", ResolvePaymentIssue.class),
          new OperationType("note-comparison", RecordReconciliation.class),
          new OperationType("compare-now", StartReconciliation.class));

  private PaymentOperationTypes() {}
}
