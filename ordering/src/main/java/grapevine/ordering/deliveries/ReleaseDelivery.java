package grapevine.ordering.deliveries;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.orders.OrderStorageSchema;
import grapevine.ordering.orders.OrderStorageSchema.ClaimFact;
import java.util.Optional;

/**
 * Forced update: ends a courier's claim of a delivery.
 *
 * @param barsLatePickUp true if no pick-up can still be on its way, because the courier has ended
 *     the claim, or the food was not ready; else null, and not written
 */
public record ReleaseDelivery(
    String orderId,
    String courier,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean barsLatePickUp)
    implements ForcedOperation {

  public ReleaseDelivery {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("courier", courier, Bounds.ID_CHARS);
  }

  public ReleaseDelivery(String orderId, String courier) {
    this(orderId, courier, null);
  }

  @Override
  public int level() {
    return barsLatePickUp == null ? ForcedOperation.super.level() : FeatureLevel.COURIER_PAY;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    ClaimFact claim = ClaimFact.in(state, orderId);
    if (claim.courier() != null && !claim.courier().equals(courier)) {
      return new ForcedResult.ClaimLost(claim.courier());
    }
    if (claim.courier() != null) {
      ClaimFact released = claim.heldBy(null, null);
      Optional<PayPromise> barred =
          claim
              .promiseTo(courier)
              .filter(it -> barsLatePickUp != null)
              .map(PayPromise::barringLatePickUp);
      state.keep(OrderStorageSchema.claimKey(orderId), barred.map(released::with).orElse(released));
    }
    return ForcedResult.DONE;
  }
}
