package grapevine.ordering.deliveries;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class DeliveryOperations {
  public static final List<OperationType> TYPES = List.of(ClaimDelivery.TYPE, ReleaseDelivery.TYPE);

  private DeliveryOperations() {}
}
