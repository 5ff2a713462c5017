package grapevine.ordering.orders;

import grapevine.ordering.Rfc3339;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

  /** The order after one more event. It must not be a hand-over, which only its row can rank. */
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
    Map<Integer, Integer> left = new HashMap<>();
    Map<Integer, Integer> corrected = new HashMap<>();
    List<OrderCommand> completions = new ArrayList<>();
    boolean hasFailedIdCheck = false;
    Order order = before.after(status, events.stream().map(OrderEvent::event).toList());
    for (OrderEvent event : events) {
      if (event instanceof RemoveOrderItems shorten) {
        Map<Integer, Integer> into = shorten.byOperator() == null ? left : corrected;
        shorten.lines().forEach(line -> into.merge(line.line(), line.quantity(), Math::min));
        hasFailedIdCheck |= shorten.idCheckedBy() != null;
      } else if (event instanceof OrderCommand command) {
        if (command.readyAtMillis() != null) {
          order = order.withReadyAt(Rfc3339.ofMillis(command.readyAtMillis()));
        }
        if (command.target() == OrderStatus.COMPLETED) {
          completions.add(command);
        }
      }
    }
    order = (hasFailedIdCheck ? order.withoutAdultsOnly() : order).withLeft(left);
    // If one of those who completed an order saw a sum to collect, it counts as collected.
    if (!completions.isEmpty() && completions.stream().allMatch(it -> it.paidOnline() != null)) {
      order = order.completedAsPaid();
    }
    // Food is handed over once, however many tablets say so.
    long collectedPence = -1;
    for (OrderCommand completion : completions) {
      if (completion.collectedPence() != null) {
        collectedPence = Math.max(collectedPence, completion.collectedPence());
      }
    }
    if (collectedPence >= 0) {
      order = order.withCollected(collectedPence);
    }
    boolean wasCompleted = before.isCompleted() || !completions.isEmpty();
    if (wasCompleted && (status != OrderStatus.COMPLETED || !corrected.isEmpty())) {
      order = order.withCollectedFixed().withLeft(corrected);
    }
    if (timing == null) {
      return order;
    }
    Long readyAt = order.readyAt() == null ? null : Rfc3339.toMillis(order.readyAt());
    return order.withArrival(timing.arrival(status, sinceMillis(order), readyAt));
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
