package grapevine.ordering.state;

import grapevine.common.Hash128;
import grapevine.ordering.AdjustReservation;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Operation;
import grapevine.ordering.ShortenOrder;
import java.util.List;
import java.util.Optional;

/** Files orders and their events (see {@link Filing}). Disks depend on it: it must never change. */
final class OrderFiling {
  static final List<FilingRule> RULES =
      List.of(
          new FilingRule(Operation.PlaceOrder.class, OrderFiling::placed),
          new FilingRule(Operation.OrderCommand.class, OrderFiling::event),
          new FilingRule(ShortenOrder.class, OrderFiling::event),
          new FilingRule(AdjustReservation.class, OrderFiling::event));

  private OrderFiling() {}

  private static Optional<Filing> placed(FilingFields fields) {
    if (fields.customerId() == null || fields.placedAtMillis() == null) {
      return Optional.empty();
    }
    String derived = CanonicalHash.orderId(Hash128.of(fields.callId()));
    // The order id must come from this call id. Otherwise two updates could place the same order.
    return derived.equals(fields.orderId())
        ? Optional.of(
            new Filing(
                OperationKind.ORDER,
                Filing.subjectOf(fields.customerId()),
                fields.restaurantId() == null ? null : Filing.audienceOf(fields.restaurantId()),
                fields.dueAtMillis() == null ? fields.placedAtMillis() : fields.dueAtMillis()))
        : Optional.empty();
  }

  private static Optional<Filing> event(FilingFields fields) {
    if (fields.orderId() == null || fields.atMillis() == null) {
      return Optional.empty();
    }
    Long audience = "ACCEPT".equals(fields.commandKind()) ? Filing.deliveriesAudience() : null;
    long at = fields.dueAtMillis() == null ? fields.atMillis() : fields.dueAtMillis();
    return CanonicalHash.parseOrderId(fields.orderId())
        .map(id -> new Filing(OperationKind.ORDER_EVENT, id.high(), audience, at));
  }
}
