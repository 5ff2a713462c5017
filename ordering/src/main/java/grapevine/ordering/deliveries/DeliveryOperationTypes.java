package grapevine.ordering.deliveries;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import java.util.List;

/** Lists the operation types of the package {@code deliveries}. */
public final class DeliveryOperationTypes {
  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("claim-delivery", ClaimDelivery.class),
          new OperationType("release-delivery", ReleaseDelivery.class),
          new OperationType("record-late-pick-up", RecordLatePickUp.class)
              .since(FeatureLevel.COURIER_PAY),
          new OperationType("deduct-courier-pay", DeductCourierPay.class)
              .since(FeatureLevel.COURIER_PAY));

  private DeliveryOperationTypes() {}
}
