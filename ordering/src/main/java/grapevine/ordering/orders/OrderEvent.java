package grapevine.ordering.orders;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.IndexedFields;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import java.util.Optional;

/** An operation that becomes an event in the history of an order. */
public sealed interface OrderEvent extends Operation
    permits OrderCommand,
        RemoveOrderItems,
        AdjustReservation,
        AssignDriver,
        PayAtDoor,
        RefundOrder {
  long atMillis();

  /** The status to join with the order's. The lowest changes nothing. */
  default OrderStatus target() {
    return OrderStatus.LOWEST;
  }

  /** What people see in the order's history. */
  Order.Event event();

  static Optional<IndexEntry> index(IndexedFields fields) {
    if (fields.orderId() == null || fields.atMillis() == null) {
      return Optional.empty();
    }
    Long ofCourier =
        fields.deliveredBy() == null ? null : IndexKeys.ofDelivered(fields.deliveredBy());
    Long audience =
        "ACCEPT".equals(fields.commandKind()) ? Long.valueOf(IndexKeys.ofDeliveries()) : ofCourier;
    long at = fields.dueAtMillis() == null ? fields.atMillis() : fields.dueAtMillis();
    return DerivedIds.parseOrderId(fields.orderId())
        .map(id -> new IndexEntry(OperationKind.ORDER_EVENT, id.high(), audience, at));
  }
}
