package grapevine.ordering.deliveries;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class DeliveryOperations {
  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("claim-delivery", ClaimDelivery.class),
          new OperationType("release-delivery", ReleaseDelivery.class));

  private DeliveryOperations() {}
}
