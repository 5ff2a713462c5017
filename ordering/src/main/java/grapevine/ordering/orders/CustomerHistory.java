package grapevine.ordering.orders;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A customer's earlier orders at one restaurant, as far as offers ask for them. Nothing is read
 * before the first question. Not thread-safe.
 */
final class CustomerHistory {
  /** Of the customer's newest orders at all restaurants. */
  private static final int ORDERS_MAX = 200;

  private final OrderReader orders;
  private final String customerId;
  private final String restaurantId;
  private List<Placed> placed;

  private record Placed(OperationRow row, PlaceOrder order) {}

  CustomerHistory(OrderReader orders, String customerId, String restaurantId) {
    this.orders = orders;
    this.customerId = customerId;
    this.restaurantId = restaurantId;
  }

  /** An order that ended without being completed does not count. */
  boolean hasOrdered() throws CommittedState.Outdated {
    for (Placed earlier : placed()) {
      if (status(earlier).filter(status -> !status.isLost()).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** The completed orders on one card of an offer for every nth order. */
  int stamps(String offerId, int card) throws CommittedState.Outdated {
    int stamps = 0;
    for (Placed earlier : placed()) {
      if (Objects.equals(earlier.order.offerClaims().stamps().get(offerId), card)
          && status(earlier).equals(Optional.of(OrderStatus.COMPLETED))) {
        stamps++;
      }
    }
    return stamps;
  }

  private Optional<OrderStatus> status(Placed earlier) throws CommittedState.Outdated {
    return orders.of(earlier.row, Optional.of(customerId)).map(OrderReader.Found::exactStatus);
  }

  private List<Placed> placed() throws CommittedState.Outdated {
    if (placed == null) {
      long key = IndexKeys.ofCustomer(customerId);
      placed =
          orders
              .committed()
              .newest(RowIndex.SUBJECT, key, OperationKind.ORDER, ListCursor.START, ORDERS_MAX)
              .stream()
              .flatMap(row -> row.as(PlaceOrder.class).map(it -> new Placed(row, it)).stream())
              .filter(earlier -> earlier.order.restaurantId().equals(restaurantId))
              .toList();
    }
    return placed;
  }
}
