package grapevine.ordering.state;

import grapevine.common.Json;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.ForcedFacts;
import grapevine.ordering.Operation;
import grapevine.ordering.OrderStatus;
import grapevine.protocol.CallId;
import java.util.Optional;

/**
 * A row that changes an order: one of its events, or the fact that says who has claimed it.
 *
 * @param target the status to join with the order's; the lowest if the row leaves it as it is
 */
record OrderChange(CallId order, OperationRow row, OrderStatus target) {
  /** Empty for any other row, and for one that this release cannot read. */
  static Optional<OrderChange> of(OperationRow row) {
    if (row.filing().kind() == OperationKind.FACT) {
      return ForcedFacts.orderOfClaim(Json.readOwn(row.body().bytes(), Fact.class).key())
          .flatMap(orderId -> of(orderId, row, OrderStatus.PLACED));
    }
    if (row.filing().kind() != OperationKind.ORDER_EVENT) {
      return Optional.empty();
    }
    return row.as(Operation.class).flatMap(event -> of(event.orderId(), row, targetOf(event)));
  }

  private static Optional<OrderChange> of(String orderId, OperationRow row, OrderStatus target) {
    return CanonicalHash.parseOrderId(orderId)
        .map(id -> new OrderChange(id.toCallId(), row, target));
  }

  private static OrderStatus targetOf(Operation event) {
    return event instanceof Operation.OrderCommand command ? command.target() : OrderStatus.PLACED;
  }
}
