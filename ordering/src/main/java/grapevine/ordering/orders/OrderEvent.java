package grapevine.ordering.orders;

import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Operation;
import grapevine.ordering.Subjects;
import grapevine.ordering.state.IndexEntry;
import grapevine.ordering.state.IndexedFields;
import grapevine.ordering.state.OperationKind;
import java.util.Optional;

/** An operation that becomes an event in the history of an order. */
public sealed interface OrderEvent extends Operation
    permits OrderCommand, ShortenOrder, AdjustReservation, HandOver, PayAtDoor, RefundOrder {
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
        fields.deliveredBy() == null ? null : Subjects.ofDelivered(fields.deliveredBy());
    Long audience =
        "ACCEPT".equals(fields.commandKind()) ? Long.valueOf(Subjects.ofDeliveries()) : ofCourier;
    long at = fields.dueAtMillis() == null ? fields.atMillis() : fields.dueAtMillis();
    return CanonicalHash.parseOrderId(fields.orderId())
        .map(id -> new IndexEntry(OperationKind.ORDER_EVENT, id.high(), audience, at));
  }
}
