package grapevine.ordering.payments;

import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/**
 * Forced update: marks a {@link PaymentIssue} as resolved.
 *
 * @param restaurantId the restaurant whose cases that person may tick off; null for all
 */
public record ResolvePaymentIssue(String orderId, String caseId, String restaurantId)
    implements ForcedOperation {
  public ResolvePaymentIssue {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("caseId", caseId, Bounds.NOTE_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    return new PaymentIssueRules(state).tickOff(this);
  }
}
