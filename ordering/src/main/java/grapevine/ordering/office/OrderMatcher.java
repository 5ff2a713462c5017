package grapevine.ordering.office;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderFinder;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderSearchEntry;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.ReceiptNumbers;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.text.SearchTerm;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds orders by number, name, street, phone or postcode. An order matches by the details that it
 * was placed with, and by those of any amendment.
 */
final class OrderMatcher extends OrderScan<OperationRow> {
  private static final int ORDERS_MAX = 1_000;

  private final CommittedState committed;
  private final OrderFinder finder;
  private final OrderQueryHandler orders;
  private final Optional<ReceiptNumbers.Sought> number;
  private final SearchTerm text;

  OrderMatcher(CommittedState committed, OrderQueryHandler orders, OfficeQuery.SearchOrders query)
      throws CommittedState.Outdated {
    super(ORDERS_MAX);
    this.committed = committed;
    this.finder = new OrderFinder(committed, query.text(), query.sinceMillis());
    this.orders = orders;
    this.number = ReceiptNumbers.parse(query.text());
    this.text = new SearchTerm(query.text());
  }

  @Override
  List<OperationRow> next(String restaurantId, ListCursor after, int limit)
      throws CommittedState.Outdated {
    long list = IndexKeys.ofRestaurant(restaurantId);
    ListCursor from = after == null ? ListCursor.START : after;
    return finder.next(list, from, limit);
  }

  @Override
  ListCursor placeOf(OperationRow row) {
    return ListCursor.at(row);
  }

  @Override
  Optional<Order> sought(OperationRow row) throws CommittedState.Outdated {
    String id = DerivedIds.orderId(Hash128.of(row.callId()));
    boolean isMeant = number.isPresent() ? number.get().matches(id) : matches(row);
    return isMeant ? orders.find(id).map(OrderReader.Found::order) : Optional.empty();
  }

  private boolean matches(OperationRow row) throws CommittedState.Outdated {
    PlaceOrder order = row.as(PlaceOrder.class).orElse(null);
    if (order == null) {
      return false;
    }
    // The word that stands for an erased name is nobody's name.
    if (row.isErased()) {
      return matches(order, null, order.postcode());
    }
    return matches(order, order.deliverTo(), order.postcode())
        || committed.ofSubject(IndexKeys.ofOrder(row.callId()), OperationKind.ORDER_EVENT).stream()
            .filter(event -> !event.isErased())
            .flatMap(event -> OrderSearchEntry.amendmentIn(event).stream())
            .anyMatch(amendment -> matches(order, amendment.deliverTo(), amendment.postcode()));
  }

  private boolean matches(PlaceOrder order, DeliverTo to, Postcode postcode) {
    String words = OrderNumber.of(order.orderId()) + " " + order.restaurantName();
    return text.matches(
        to == null ? words : String.join(" ", words, to.name(), to.line1()),
        to == null ? null : to.phone(),
        Objects.toString(postcode, null));
  }
}
