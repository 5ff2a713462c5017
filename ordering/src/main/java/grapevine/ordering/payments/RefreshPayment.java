package grapevine.ordering.payments;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/**
 * Forced update: makes the cluster fetch a payment's status from the payment provider, because it
 * may have changed. The provider's webhooks and customers who return from checkout trigger only
 * this update, so their order and number do not matter.
 */
public record RefreshPayment(String orderId, long atMillis) implements ForcedOperation {
  public RefreshPayment {
    DerivedIds.requireOrderId(orderId);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    return new PaymentRules(state).ask(this);
  }
}
