package grapevine.ordering.orders;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Applies the events that change what an order contains, and so its total. Their sequence does not
 * matter: dishes are added first, and then removed.
 */
@NullMarked
public final class OrderContents {
  private OrderContents() {}

  /** Whether the event is an amendment, or removes dishes before the hand-over. */
  public static boolean isChangedBy(OrderEvent event) {
    return event instanceof AmendOrder
        || (event instanceof RemoveOrderItems shorten && shorten.byOperator() == null);
  }

  /** Passes over all other events. */
  public static Order after(Order before, List<OrderEvent> events) {
    Order order = before;
    for (AmendOrder amend :
        OrderEvent.ofType(AmendOrder.class, events).sorted(AmendOrder.SEQUENCE).toList()) {
      order = order.amended(amend);
    }
    List<RemoveOrderItems> removals =
        OrderEvent.ofType(RemoveOrderItems.class, events)
            .filter(OrderContents::isChangedBy)
            .toList();
    boolean hasFailedIdCheck = removals.stream().anyMatch(it -> it.idCheckedBy() != null);
    return without(hasFailedIdCheck ? order.withoutAdultsOnly() : order, removals);
  }

  /** The smallest quantity of each line wins. */
  public static Order without(Order order, List<RemoveOrderItems> removals) {
    Map<Integer, Integer> left = new HashMap<>();
    for (RemoveOrderItems removal : removals) {
      List<Integer> places = order.placesOfLines(removal.amendments());
      removal.lines().stream()
          .filter(line -> line.line() < places.size())
          .forEach(line -> left.merge(places.get(line.line()), line.quantity(), Math::min));
    }
    return order.withLeft(left);
  }
}
