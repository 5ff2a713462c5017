package grapevine.ordering.deliveries;

import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.orders.OrderStorageSchema;
import grapevine.ordering.orders.OrderStorageSchema.ClaimFact;
import org.jspecify.annotations.NullMarked;

/**
 * Forced update: a courier's pick-up has arrived after the kitchen reassigned or cancelled the
 * order. It earns the promised pay, and leaves the order as it is. It is superseded if the courier
 * has no promise, or one that bars a late pick-up.
 */
@NullMarked
public record RecordLatePickUp(String orderId, String courier, long atMillis)
    implements ForcedOperation {

  public RecordLatePickUp {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("courier", courier, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    ClaimFact claim = ClaimFact.in(state, orderId);
    PayPromise promise = claim.promiseTo(courier).orElse(null);
    if (promise == null || promise.latePickUpBarred() != null) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(OrderStorageSchema.claimKey(orderId), claim.with(promise.afterLatePickUp(atMillis)));
    return ForcedResult.DONE;
  }
}
