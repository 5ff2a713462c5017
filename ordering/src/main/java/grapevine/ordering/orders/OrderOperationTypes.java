package grapevine.ordering.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationType;
import java.util.List;

/** Lists the operation types of the package {@code orders}. */
public final class OrderOperationTypes {
  public static final List<OperationType> TYPES =
      List.of(
          PlaceOrder.TYPE,
          event("order-command", OrderCommand.class),
          event("shorten-order", RemoveOrderItems.class),
          event("hand-over", AssignDriver.class).since(FeatureLevel.SIXTH),
          event("pay-at-door", PayAtDoor.class).since(FeatureLevel.SIXTH),
          event("refund-order", RefundOrder.class).since(FeatureLevel.SIXTH),
          event("start-telling", StartNotifications.class).since(FeatureLevel.SIXTH),
          event("adjust-reservation", AdjustReservation.class).since(FeatureLevel.SIXTH),
          event("amend-order", AmendOrder.class).since(FeatureLevel.NINTH),
          event("correct-payments", CorrectPayments.class).since(FeatureLevel.NINTH),
          new OperationType("correct-sale", CorrectSale.class).since(FeatureLevel.SEVENTH),
          new OperationType("reserve-places", ReserveSlots.class).since(FeatureLevel.SIXTH),
          new OperationType("set-quarter-limit", SetSlotCapacity.class)
              .since(FeatureLevel.ABOVE_FIRST));

  private OrderOperationTypes() {}

  private static OperationType event(String name, Class<? extends Operation> type) {
    return new OperationType(name, type, OperationKind.ORDER_EVENT, OrderEvent::index);
  }
}
