package grapevine.ordering.payments;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/**
 * Forced: something may have changed at the provider, so the cluster asks it. Its webhooks and
 * returning customers cause only this. So their sequence and number do not matter.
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
