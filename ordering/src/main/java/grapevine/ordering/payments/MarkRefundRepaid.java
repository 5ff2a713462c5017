package grapevine.ordering.payments;

import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/**
 * Forced update: records that the restaurant has paid the customer directly after a refund failed.
 */
public record MarkRefundRepaid(String orderId, String refundId) implements ForcedOperation {
  public MarkRefundRepaid {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("refundId", refundId, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    return new PaymentRules(state).repaid(this);
  }
}
