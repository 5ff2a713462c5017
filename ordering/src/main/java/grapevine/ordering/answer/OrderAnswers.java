package grapevine.ordering.answer;

import grapevine.ordering.Account;
import grapevine.ordering.Actor;
import grapevine.ordering.Answer;
import grapevine.ordering.Order;
import grapevine.ordering.OrderPage;
import grapevine.ordering.OrderRights;
import grapevine.ordering.Query;
import grapevine.ordering.Role;
import grapevine.ordering.Service;
import grapevine.ordering.Viewer;
import grapevine.ordering.answer.OrderReader.Found;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.FiledUnder;
import grapevine.ordering.state.Filing;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Answers queries about orders for those who may see them, such as their customers, restaurants and
 * couriers.
 */
final class OrderAnswers {
  private final CommittedState committed;
  private final OrderReader orders;
  private final FactReader facts;
  private final OrderMemory memory;

  OrderAnswers(CommittedState committed, OrderReader orders, FactReader facts, OrderMemory memory) {
    this.memory = memory;
    this.committed = committed;
    this.orders = orders;
    this.facts = facts;
  }

  /** An order, and the roles in which the viewer may act on it. */
  record Part(Found found, List<Actor> actors) {}

  /** Finds an order of any customer, with its courier. */
  Optional<Found> find(String orderId) throws CommittedState.Outdated {
    Optional<Found> known = memory.findWatched(orderId, committed, orders.safety());
    return known.isPresent() ? known : read(orderId);
  }

  /** The same, and remembers it. */
  Optional<Found> findWatched(String orderId) throws CommittedState.Outdated {
    Optional<Found> known = memory.findWatched(orderId, committed, orders.safety());
    if (known.isPresent()) {
      return known;
    }
    Optional<Found> found = read(orderId);
    found.ifPresent(order -> memory.keepWatched(order, committed));
    return found;
  }

  private Optional<Found> read(String orderId) throws CommittedState.Outdated {
    Optional<Found> found = orders.find(orderId);
    return found.isPresent() ? Optional.of(withCourier(found.get())) : found;
  }

  /** Empty if there is no such order, or the viewer may not see it. */
  Optional<Part> part(String orderId, Viewer viewer) throws CommittedState.Outdated {
    Optional<Found> found = find(orderId);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Found shown = found.get();
    Set<Actor> actors = actors(viewer, shown);
    return OrderRights.isSeenBy(viewer, actors)
        ? Optional.of(new Part(shown, List.copyOf(actors)))
        : Optional.empty();
  }

  Answer order(Query.GetOrder get) throws CommittedState.Outdated {
    Optional<Part> part = part(get.orderId(), get.viewer());
    if (part.isEmpty()) {
      return unknown();
    }
    Found found = part.get().found();
    return new Answer.FoundOrder(
        found.order(), found.exactStatus(), found.customerId(), part.get().actors());
  }

  static Answer unknown() {
    return new Answer.NotFound("ORDER_UNKNOWN", "you have no order with this id");
  }

  /** Finds an order of this customer. Empty if it belongs to another customer. */
  Optional<Found> own(String orderId, String customerId) throws CommittedState.Outdated {
    Optional<Found> found = orders.find(orderId, customerId);
    return found.isPresent() ? Optional.of(withCourier(found.get())) : found;
  }

  Answer own(Query.ListOrders list) throws CommittedState.Outdated {
    Optional<ListCursor> after = ListCursor.decodeOrStart(list.cursor());
    if (after.isEmpty()) {
      return ListCursor.refusal();
    }
    // One more row shows whether there is a next page.
    List<OperationRow> rows =
        committed.newest(
            FiledUnder.SUBJECT,
            Filing.subjectOf(list.customerId()),
            OperationKind.ORDER,
            after.get(),
            list.limit() + 1);
    List<Order> shown = new ArrayList<>();
    for (OperationRow row : rows.subList(0, Math.min(list.limit(), rows.size()))) {
      Optional<Found> found = orders.of(row, Optional.of(list.customerId()));
      if (found.isPresent()) {
        shown.add(withCourier(found.get()).order());
      }
    }
    boolean hasMore = rows.size() > list.limit();
    return new Answer.FoundOrders(
        new OrderPage(shown, hasMore ? ListCursor.at(rows.get(list.limit() - 1)).encode() : null));
  }

  /**
   * The restaurant's owner is looked up only if the viewer could be the owner. Most viewers are
   * guests.
   */
  private Set<Actor> actors(Viewer viewer, Found found) throws CommittedState.Outdated {
    Order order = found.order();
    String owner =
        viewer.is(Role.RESTAURANT) ? facts.ownerOf(order.restaurantId()).orElse(null) : null;
    return OrderRights.of(viewer, found.customerId(), owner, order.courier());
  }

  private Found withCourier(Found found) throws CommittedState.Outdated {
    Order order = found.order();
    Optional<FactReader.Claim> claim =
        order.service() == Service.DELIVERY ? facts.claimOf(order.id()) : Optional.empty();
    if (claim.isEmpty()) {
      return found;
    }
    String courier = claim.get().courier();
    String name = facts.account(courier).map(Account::name).orElse(null);
    return found.withCourier(courier, name, claim.get().forced());
  }
}
