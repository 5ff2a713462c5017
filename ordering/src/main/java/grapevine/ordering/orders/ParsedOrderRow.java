package grapevine.ordering.orders;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import grapevine.protocol.CallId;
import java.util.Optional;

/**
 * A parsed database row that changes an order: one of the order's events, or a stored fact about
 * it. Exactly one of this record's last five fields is not null.
 *
 * @param claim who has claimed the delivery
 * @param reservation what the order has reserved
 * @param announced what webhooks have been told
 */
public record ParsedOrderRow(
    CallId order,
    OperationRow row,
    Operation event,
    OrderStorageSchema.ClaimFact claim,
    Reservation reservation,
    Payment book,
    WebhookStorageSchema.Announced announced) {

  /** Empty for any other row, and for one that this release cannot read. */
  public static Optional<ParsedOrderRow> of(OperationRow row) {
    if (row.indexEntry().kind() == OperationKind.FACT) {
      return ofFact(row, Fact.keyIn(row));
    }
    if (row.indexEntry().kind() != OperationKind.ORDER_EVENT) {
      return Optional.empty();
    }
    return row.as(Operation.class)
        .flatMap(
            event ->
                DerivedIds.callIdOf(event.orderId())
                    .map(order -> new ParsedOrderRow(order, row, event, null, null, null, null)));
  }

  boolean isClaim() {
    return claim != null;
  }

  private static Optional<ParsedOrderRow> ofFact(OperationRow row, String key) {
    Optional<String> claimed = OrderStorageSchema.orderOfClaim(key);
    Optional<String> reserving = OrderStorageSchema.orderOfReservation(key);
    Optional<String> paid = Payment.orderOf(key);
    Optional<String> told = WebhookStorageSchema.orderOfAnnounced(key);
    return claimed
        .or(() -> reserving)
        .or(() -> paid)
        .or(() -> told)
        .flatMap(DerivedIds::callIdOf)
        .map(
            order ->
                new ParsedOrderRow(
                    order,
                    row,
                    null,
                    claimed.isEmpty() ? null : Fact.read(row, OrderStorageSchema.ClaimFact.class),
                    reserving.isEmpty() ? null : Fact.read(row, Reservation.class),
                    paid.isEmpty() ? null : Fact.read(row, Payment.class),
                    told.isEmpty() ? null : Fact.read(row, WebhookStorageSchema.Announced.class)));
  }
}
