package grapevine.ordering.orders;

import grapevine.common.Json;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Operation;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.webhooks.WebhookFacts;
import grapevine.protocol.CallId;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A row that changes an order: one of its events, the fact that says who has claimed it, its
 * reservation, its book, or what is announced of it.
 *
 * @param target the status to join with the order's; the lowest if the row leaves it as it is
 * @param reserved null unless the row is the order's reservation
 * @param handed null unless the row is a hand-over
 * @param event null if the row is a fact
 * @param book null unless the row is the order's book
 * @param announced null unless the row says what webhooks have been told
 */
public record OrderChange(
    CallId order,
    OperationRow row,
    OrderStatus target,
    Cooking cooking,
    Reserved reserved,
    OrderProgress.Handed handed,
    Operation event,
    Payment book,
    WebhookFacts.Announced announced) {
  private static final Set<OrderStatus> COOKED =
      EnumSet.of(
          OrderStatus.PREPARING,
          OrderStatus.READY,
          OrderStatus.OUT_FOR_DELIVERY,
          OrderStatus.DELIVERY_FAILED,
          OrderStatus.COMPLETED);

  /** What an event says about the order's portions. Of two, the later constant counts. */
  enum Cooking {
    NOT_BEGUN,
    BEGUN,
    /** The kitchen began too late: another order had got the portions. */
    STOPPED
  }

  /** Empty for any other row, and for one that this release cannot read. */
  public static Optional<OrderChange> of(OperationRow row) {
    if (row.indexEntry().kind() == OperationKind.FACT) {
      return ofFact(row, Fact.keyIn(row));
    }
    if (row.indexEntry().kind() != OperationKind.ORDER_EVENT) {
      return Optional.empty();
    }
    return row.as(Operation.class).flatMap(event -> ofEvent(row, event));
  }

  boolean isClaim() {
    return event == null && reserved == null && book == null && announced == null;
  }

  private static Optional<OrderChange> ofFact(OperationRow row, String key) {
    Optional<String> reserving = OrderFacts.orderOfReservation(key);
    Reserved reserved =
        reserving.isEmpty()
            ? null
            : Json.readOwn(Fact.valueIn(row, key), Reservation.class).reserved();
    Optional<String> paid = Payment.orderOf(key);
    Payment book = paid.isEmpty() ? null : Json.readOwn(Fact.valueIn(row, key), Payment.class);
    Optional<String> told = WebhookFacts.orderOfAnnounced(key);
    WebhookFacts.Announced announced =
        told.isEmpty() ? null : Json.readOwn(Fact.valueIn(row, key), WebhookFacts.Announced.class);
    return reserving
        .or(() -> paid)
        .or(() -> told)
        .or(() -> OrderFacts.orderOfClaim(key))
        .flatMap(CanonicalHash::callIdOf)
        .map(
            order ->
                new OrderChange(
                    order,
                    row,
                    OrderStatus.LOWEST,
                    Cooking.NOT_BEGUN,
                    reserved,
                    null,
                    null,
                    book,
                    announced));
  }

  private static Optional<OrderChange> ofEvent(OperationRow row, Operation event) {
    OrderStatus target = event instanceof OrderEvent known ? known.target() : OrderStatus.LOWEST;
    Cooking begun = COOKED.contains(target) ? Cooking.BEGUN : Cooking.NOT_BEGUN;
    Cooking cooking = event instanceof AdjustReservation ? Cooking.STOPPED : begun;
    OrderProgress.Handed handed =
        event instanceof HandOver to ? new OrderProgress.Handed(row, to.driver()) : null;
    return CanonicalHash.callIdOf(event.orderId())
        .map(id -> new OrderChange(id, row, target, cooking, null, handed, event, null, null));
  }
}
