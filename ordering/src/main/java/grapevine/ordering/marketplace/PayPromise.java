package grapevine.ordering.marketplace;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The fee and the tip for which a public courier has claimed a delivery. It outlasts the claim,
 * because the courier's pick-up can arrive after the kitchen has taken the delivery away.
 *
 * @param tipPence the tip that the customer has paid online
 * @param latePickUpBarred true if the courier has released the delivery, or has lost it before the
 *     food was ready; else null
 * @param latePickUpMillis when a pick-up arrived that could not move the order any more; else null
 * @param deduction null unless an operator has lowered the pay
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PayPromise(
    String courier,
    CourierFee fee,
    long tipPence,
    @Nullable Boolean latePickUpBarred,
    @Nullable Long latePickUpMillis,
    @Nullable Deduction deduction) {

  /** Why an operator can lower a pay. Free text could name a customer, and outlive an erasure. */
  public enum Reason {
    NOT_PICKED_UP,
    NOT_DELIVERED,
    DAMAGED,
    WRONG_AMOUNT
  }

  /** What an operator takes off the pay. The restaurant then owes that much less. */
  public record Deduction(long pence, Reason reason, long atMillis) {
    public Deduction {
      Bounds.number("pence", pence, 0, Bounds.SCALED_PENCE);
      Bounds.present("reason", reason);
    }
  }

  public PayPromise(String courier, CourierFee fee, long tipPence) {
    this(courier, fee, tipPence, null, null, null);
  }

  public PayPromise barringLatePickUp() {
    return new PayPromise(courier, fee, tipPence, true, latePickUpMillis, deduction);
  }

  /** The first such pick-up counts. */
  public PayPromise afterLatePickUp(long atMillis) {
    return latePickUpMillis != null
        ? this
        : new PayPromise(courier, fee, tipPence, latePickUpBarred, atMillis, deduction);
  }

  public PayPromise withDeduction(Deduction newest) {
    return new PayPromise(courier, fee, tipPence, latePickUpBarred, latePickUpMillis, newest);
  }
}
