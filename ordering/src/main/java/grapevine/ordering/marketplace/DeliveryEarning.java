package grapevine.ordering.marketplace;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The fee and the tip of one public courier's delivery, after an operator's deduction.
 *
 * @param to who gets them
 * @param promised false for a claim of an older release, whose amounts follow the sale
 * @param latePickUp whether the pick-up arrived after the courier had lost the delivery
 * @param delivered whether this courier has handed the food to the customer
 * @param reason null unless an operator has taken something off
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeliveryEarning(
    String courierId,
    MarketplaceTerms.Party to,
    long feePence,
    long tipPence,
    boolean promised,
    boolean latePickUp,
    boolean delivered,
    long deductedPence,
    PayPromise.@Nullable Reason reason) {

  /** A deduction lowers the fee first, because the tip is the customer's gift. */
  public static DeliveryEarning of(PayPromise promise, boolean delivered, long tipAtDoorPence) {
    long feePence = promise.fee().pence();
    long tipPence = promise.tipPence() + tipAtDoorPence;
    PayPromise.Deduction deduction = promise.deduction();
    long deductedPence = deduction == null ? 0 : Math.min(deduction.pence(), feePence + tipPence);
    long offFeePence = Math.min(deductedPence, feePence);
    return new DeliveryEarning(
        promise.courier(),
        promise.fee().to(),
        feePence - offFeePence,
        tipPence - (deductedPence - offFeePence),
        true,
        promise.latePickUpMillis() != null,
        delivered,
        deductedPence,
        deduction == null || deductedPence == 0 ? null : deduction.reason());
  }

  /** The courier's part. */
  public CourierPay pay() {
    return to == MarketplaceTerms.Party.COURIER
        ? new CourierPay(feePence, tipPence)
        : CourierPay.NOTHING;
  }
}
