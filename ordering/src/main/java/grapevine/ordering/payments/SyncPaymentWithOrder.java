package grapevine.ordering.payments;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/**
 * Forced update: creates the payment record of an online order, or updates it to match the order's
 * status.
 *
 * @param before what the payment record had followed when this was made; null if there was no
 *     payment record. So a member that lags behind changes nothing
 * @param orderState as {@link Payment#decidedFor}
 * @param duePence what the order is worth online; null while it is neither ready nor lost
 */
public record SyncPaymentWithOrder(
    String restaurantId,
    CheckoutParameters checkout,
    Long before,
    long orderState,
    Long duePence,
    long atMillis)
    implements ForcedOperation {
  public SyncPaymentWithOrder {
    Bounds.present("checkout", checkout);
    DerivedIds.requireOrderId(checkout.orderId());
  }

  @Override
  public int level() {
    if (checkout.localMethods() != null) {
      return FeatureLevel.NINTH;
    }
    return checkout.currency() == null && checkout.language() == null
        ? ForcedOperation.super.level()
        : FeatureLevel.SEVENTH;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    return new PaymentRules(state).follow(this);
  }
}
