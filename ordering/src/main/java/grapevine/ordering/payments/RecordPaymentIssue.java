package grapevine.ordering.payments;

import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/**
 * Forced update: records that an attempt has found a payment issue that the payment record does not
 * show, or that the issue is over.
 */
public record RecordPaymentIssue(String orderId, PaymentIssue noted, boolean isOver, long atMillis)
    implements ForcedOperation {
  public RecordPaymentIssue {
    DerivedIds.requireOrderId(orderId);
    Bounds.present("noted", noted);
    Bounds.present("kind", noted.kind());
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    return new PaymentIssueRules(state).note(this);
  }
}
