package grapevine.ordering.orders;

import grapevine.ordering.Answer;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.limits.Block;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the open orders that a restaurant stops when it blocks the customer of one order. */
@NullMarked
public record RelatedOrderFinder(OrderQueryHandler orders) {
  private static final int RELATED_MAX = Block.ORDERS_MAX - 1;

  public Answer answer(LimitQuery.ListRelatedOrders list) throws CommittedState.Outdated {
    return forRestaurant(list.order(), found -> new LimitQuery.FoundRelatedOrders(related(found)));
  }

  public Answer answer(LimitQuery.PrepareBlock prepare) throws CommittedState.Outdated {
    return forRestaurant(prepare.order(), found -> prepared(found, prepare.alsoOrderIds()));
  }

  private interface Reading {
    Answer of(OrderReader.Found order) throws CommittedState.Outdated;
  }

  private Answer forRestaurant(OrderQuery.GetOrder get, Reading reading)
      throws CommittedState.Outdated {
    Optional<OrderQueryHandler.OrderWithRoles> part = orders.part(get.orderId(), get.viewer());
    if (part.isEmpty()) {
      return OrderQueryHandler.unknown();
    }
    if (!part.get().actors().contains(ActorRole.RESTAURANT)) {
      return Permission.COOK.refusal();
    }
    return namesCustomer(part.get().found())
        ? reading.of(part.get().found())
        : new Answer.Invalid(
            "ILLEGAL_MOVE",
            null,
            "Nobody can be blocked for this order, because it was sold at the counter or is erased.");
  }

  /** The closest relatives first. */
  private List<LimitQuery.RelatedOrder> related(OrderReader.Found first)
      throws CommittedState.Outdated {
    String restaurantId = first.order().restaurantId();
    Map<String, LimitQuery.RelatedOrder> related = new LinkedHashMap<>();
    for (OrderReader.Found own : openOrdersOf(first.customerId(), restaurantId)) {
      add(own, UnpaidList.Shared.CUSTOMER, related);
    }
    OrderSource source = first.placed().source();
    for (UnpaidList list :
        source == null
            ? List.<UnpaidList>of()
            : UnpaidList.of(restaurantId, first.customerId(), source, false)) {
      for (WorkListEntry entry :
          orders.committed().listed(WorkListRange.all(list.key()), Block.ORDERS_MAX)) {
        find(entry.orderId(), restaurantId).ifPresent(it -> add(it, list.shared(), related));
      }
    }
    for (WorkListEntry entry :
        new OpenOrderLists(orders.committed())
            .board(
                restaurantId, KitchenFilter.OPEN, Long.MAX_VALUE, ListCursor.START, RELATED_MAX)) {
      find(entry.orderId(), restaurantId)
          .filter(RelatedOrderFinder::isUncookedFirstOrder)
          .ifPresent(it -> add(it, null, related));
    }
    related.remove(first.order().id());
    return related.values().stream().limit(RELATED_MAX).toList();
  }

  private static void add(
      OrderReader.Found found,
      UnpaidList.@Nullable Shared shared,
      Map<String, LimitQuery.RelatedOrder> related) {
    if (!found.paying().isHidden()) {
      related.putIfAbsent(found.order().id(), new LimitQuery.RelatedOrder(found.order(), shared));
    }
  }

  private static boolean isUncookedFirstOrder(OrderReader.Found found) {
    OrderSource source = found.placed().source();
    return source != null
        && !source.regular()
        && !found.order().isPaid()
        && found.exactStatus().compareTo(OrderStatus.ACCEPTED) <= 0;
  }

  private Answer prepared(OrderReader.Found first, @Nullable List<String> alsoOrderIds)
      throws CommittedState.Outdated {
    String restaurantId = first.order().restaurantId();
    List<OrderReader.Found> named = new ArrayList<>(List.of(first));
    for (String orderId : alsoOrderIds == null ? withSameNumber(first) : alsoOrderIds) {
      Optional<OrderReader.Found> found = find(orderId, restaurantId);
      if (found.isEmpty()) {
        return new Answer.Invalid(
            "FIELD_INVALID",
            "/alsoOrderIds",
            "alsoOrderIds has an order that this restaurant does not have.");
      }
      found.filter(RelatedOrderFinder::namesCustomer).ifPresent(named::add);
    }
    List<Order> open = new ArrayList<>();
    for (String customerId :
        named.stream().map(OrderReader.Found::customerId).distinct().toList()) {
      openOrdersOf(customerId, restaurantId).forEach(found -> open.add(found.order()));
    }
    List<LimitQuery.Sender> senders =
        named.stream()
            .map(
                it ->
                    new LimitQuery.Sender(
                        it.customerId(), it.placed().source(), it.order().deliverTo()))
            .toList();
    return new LimitQuery.PreparedBlock(restaurantId, senders, open);
  }

  private List<String> withSameNumber(OrderReader.Found first) throws CommittedState.Outdated {
    return related(first).stream()
        .filter(it -> it.shared() == UnpaidList.Shared.NUMBER)
        .map(it -> it.order().id())
        .toList();
  }

  /** Sales at the counter are left out, because voiding one has rules of its own. */
  private List<OrderReader.Found> openOrdersOf(String customerId, String restaurantId)
      throws CommittedState.Outdated {
    return new CustomerHistory(orders.orders(), customerId, restaurantId)
        .open().stream().filter(RelatedOrderFinder::namesCustomer).toList();
  }

  private Optional<OrderReader.Found> find(String orderId, String restaurantId)
      throws CommittedState.Outdated {
    return orders.find(orderId).filter(found -> found.order().restaurantId().equals(restaurantId));
  }

  private static boolean namesCustomer(OrderReader.Found found) {
    return found.order().erased() == null && found.order().atCounter() == null;
  }
}
