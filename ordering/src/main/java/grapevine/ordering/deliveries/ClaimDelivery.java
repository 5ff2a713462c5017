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

/**
 * Forced update: gives the delivery to this courier until the courier releases it.
 *
 * @param publicCourier as in {@link ClaimFact}
 * @param promise null, and then not written, unless the order offers a pay to this courier
 */
public record ClaimDelivery(
    String orderId,
    String courier,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean publicCourier,
    @JsonInclude(JsonInclude.Include.NON_NULL) PayPromise promise)
    implements ForcedOperation {

  public ClaimDelivery {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("courier", courier, Bounds.ID_CHARS);
  }

  /** A claim that does not say who the courier works for, as in old data. */
  public ClaimDelivery(String orderId, String courier) {
    this(orderId, courier, null, null);
  }

  @Override
  public int level() {
    return promise == null ? ForcedOperation.super.level() : FeatureLevel.COURIER_PAY;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    ClaimFact claim = ClaimFact.in(state, orderId);
    if (claim.courier() == null) {
      state.keep(
          OrderStorageSchema.claimKey(orderId), promised(claim.heldBy(courier, publicCourier)));
    }
    return claim.courier() == null || claim.courier().equals(courier)
        ? ForcedResult.DONE
        : new ForcedResult.ClaimLost(claim.courier());
  }

  /** Claiming again undoes neither a late pick-up nor an operator's deduction. */
  private ClaimFact promised(ClaimFact claim) {
    boolean isFinal =
        claim
            .promiseTo(courier)
            .filter(it -> it.latePickUpMillis() != null || it.deduction() != null)
            .isPresent();
    return promise == null || isFinal ? claim : claim.with(promise);
  }
}
