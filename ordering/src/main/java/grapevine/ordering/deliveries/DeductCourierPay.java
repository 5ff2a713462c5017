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
 * Forced update: an operator takes an amount off a courier's pay for one delivery. It replaces an
 * earlier deduction. It is superseded if nothing was promised to the courier.
 */
@NullMarked
public record DeductCourierPay(String orderId, String courier, PayPromise.Deduction deduction)
    implements ForcedOperation {

  public DeductCourierPay {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("courier", courier, Bounds.ID_CHARS);
    Bounds.present("deduction", deduction);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    ClaimFact claim = ClaimFact.in(state, orderId);
    PayPromise promise = claim.promiseTo(courier).orElse(null);
    if (promise == null) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(OrderStorageSchema.claimKey(orderId), claim.with(promise.withDeduction(deduction)));
    return ForcedResult.DONE;
  }
}
