package grapevine.ordering.orders;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class OrderOperations {
  public static final List<OperationType> TYPES =
      List.of(
          PlaceOrder.TYPE,
          OrderCommand.TYPE,
          ShortenOrder.TYPE,
          HandOver.TYPE,
          PayAtDoor.TYPE,
          RefundOrder.TYPE,
          StartTelling.TYPE,
          AdjustReservation.TYPE,
          ReservePlaces.TYPE,
          SetQuarterLimit.TYPE);

  private OrderOperations() {}
}
