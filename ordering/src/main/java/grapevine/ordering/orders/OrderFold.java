package grapevine.ordering.orders;

import grapevine.ordering.Rfc3339;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies events to an order as clients see it. A replica manager applies all of an order's events
 * to the order as it was placed. A front end applies a command to the order that it has read, so
 * that its response matches the next read.
 */
public final class OrderFold {
  /** The events in an order's history from which its arrival is estimated. */
  private static final Set<String> MILESTONES =
      Set.of(
          OrderStatus.ACCEPTED.publicName(),
          OrderStatus.READY.publicName(),
          OrderStatus.OUT_FOR_DELIVERY.publicName());

  private OrderFold() {}

  /**
   * The order after one more event. It must not be a driver's assignment, an amendment or a
   * correction of payments, which are ranked among the other rows.
   */
  public static Order after(OrderQuery.FoundOrder found, OrderEvent event) {
    OrderStatus status = found.exactStatus().join(event.target());
    return after(found.order(), status, found.order().timing(), List.of(event));
  }

  /**
   * @param status the join of the order's status and those of all events
   * @param timing null if the order has no time of arrival
   * @param events the oldest first
   */
  static Order after(
      Order before, OrderStatus status, OrderTiming timing, List<OrderEvent> events) {
    Order order =
        OrderContents.after(
            before.after(status, events.stream().map(OrderEvent::event).toList()), events);
    for (OrderEvent event : events) {
      if (event instanceof OrderCommand command && command.readyAtMillis() != null) {
        order = order.withReadyAt(Rfc3339.ofMillis(command.readyAtMillis()));
      } else if (event instanceof AmendOrder amend && amend.wantedAtMillis() != null) {
        order = order.withReadyAt(null);
      }
    }
    List<OrderCommand> commands = OrderEvent.ofType(OrderCommand.class, events).toList();
    List<OrderCommand> completions =
        commands.stream().filter(it -> it.target() == OrderStatus.COMPLETED).toList();
    order = withPayments(withCollected(order, completions), completions, events);
    List<RemoveOrderItems> corrections =
        OrderEvent.ofType(RemoveOrderItems.class, events)
            .filter(it -> it.byOperator() != null)
            .toList();
    boolean wasCompleted = before.isCompleted() || order.wasEverCompleted();
    if (wasCompleted && (status != OrderStatus.COMPLETED || !corrections.isEmpty())) {
      order = OrderContents.without(order.withCollectedFixed(), corrections);
    }
    if (!order.amendments().isEmpty()) {
      order = order.withCrossed(it -> commands.stream().anyMatch(by -> crosses(by, it, status)));
    }
    if (timing == null) {
      return order;
    }
    Long readyAt = order.readyAt() == null ? null : Rfc3339.toMillis(order.readyAt());
    return order.withArrival(timing.arrival(status, sinceMillis(order), readyAt));
  }

  private static Order withCollected(Order order, List<OrderCommand> completions) {
    // If one of those who completed an order saw a sum to collect, it counts as collected.
    if (!completions.isEmpty() && completions.stream().allMatch(it -> it.paidOnline() != null)) {
      return order.completedAsPaid();
    }
    // Food is handed over once, however many tablets say so.
    return completions.stream()
        .map(OrderCommand::collectedPence)
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder())
        .map(order::withCollected)
        .orElse(order);
  }

  /** What somebody has stated about payments overrides what is only assumed. */
  private static Order withPayments(
      Order order, List<OrderCommand> completions, List<OrderEvent> events) {
    Optional<CorrectPayments> correction =
        OrderEvent.ofType(CorrectPayments.class, events).max(CorrectPayments.SEQUENCE);
    Order corrected = correction.map(it -> order.withPaidAtDoor(it.payments())).orElse(order);
    if (correction.filter(CorrectPayments::afterHandOver).isPresent()) {
      return corrected;
    }
    List<PaymentPart> atOnce = order.wasPaidAtOnce() ? corrected.paidAtDoor() : List.of();
    return completions.stream()
        .map(OrderCommand::payments)
        .filter(Objects::nonNull)
        .max(Comparator.comparingLong(PaymentPart::sum))
        .map(
            more ->
                corrected.withPaidAtDoor(Stream.concat(atOnce.stream(), more.stream()).toList()))
        .orElse(corrected);
  }

  /** A driver on the road can still learn of another address, but cannot get more dishes. */
  private static boolean crosses(OrderCommand command, Amendment amendment, OrderStatus status) {
    OrderStatus target = command.target();
    boolean hasEnded = target == OrderStatus.COMPLETED || (target == status && status.isFinal());
    boolean hasLeft = target == OrderStatus.OUT_FOR_DELIVERY && !amendment.lines().isEmpty();
    return (hasEnded || hasLeft) && !command.knows(amendment);
  }

  /** When the order reached its last milestone, or else the kitchen. */
  private static long sinceMillis(Order order) {
    boolean wasOpened = order.payment() != null && order.payment().openedAt() != null;
    String since = wasOpened ? order.payment().openedAt() : order.placedAt();
    for (Order.Event event : order.events()) {
      since = MILESTONES.contains(event.status()) ? event.at() : since;
    }
    return Rfc3339.toMillis(since);
  }
}
