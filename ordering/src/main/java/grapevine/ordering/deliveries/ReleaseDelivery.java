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
 * @param givesUpPay true if the courier has ended it, and so cannot have picked the order up
 *     unnoticed; else null, and not written
 */
public record ReleaseDelivery(
    String orderId, String courier, @JsonInclude(JsonInclude.Include.NON_NULL) Boolean givesUpPay)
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
    return givesUpPay == null ? ForcedOperation.super.level() : FeatureLevel.COURIER_PAY;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    ClaimFact claim = ClaimFact.in(state, orderId);
    if (claim.courier() != null && !claim.courier().equals(courier)) {
      return new ForcedResult.ClaimLost(claim.courier());
    }
    if (claim.courier() != null) {
      ClaimFact released = claim.heldBy(null, null);
      Optional<PayPromise> givenUp =
          claim.promiseTo(courier).filter(it -> givesUpPay != null).map(PayPromise::afterGivingUp);
      state.keep(
          OrderStorageSchema.claimKey(orderId), givenUp.map(released::with).orElse(released));
    }
    return ForcedResult.DONE;
  }
}
