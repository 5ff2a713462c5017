package grapevine.ordering.orders;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.offers.Offer;
import grapevine.ordering.offers.OfferCandidate;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A customer's earlier orders at one restaurant, newest first. They are read only as far as a
 * question needs them. Not thread-safe.
 */
final class CustomerHistory {
  /** Of the customer's newest orders at all restaurants: one a day for more than ten years. */
  private static final int ORDERS_MAX = 5_000;

  private static final int PAGE_ROWS = 100;

  /** Every order asks for its customer's standing, so that reads only so many. */
  private static final int STANDING_ORDERS_MAX = 20;

  /** Orders are listed by the time when they are due, so the open ones are among the newest. */
  private static final int OPEN_ORDERS_MAX = 500;

  /**
   * @param isRegular whether the customer has completed an order
   * @param hasMissedOne whether an order was not collected since
   */
  record Standing(boolean isRegular, boolean hasMissedOne) {}

  private final OrderReader orders;
  private final String customerId;
  private final String restaurantId;
  private final List<OperationRow> rows = new ArrayList<>();
  private ListCursor after = ListCursor.START;
  private int unread = ORDERS_MAX;

  CustomerHistory(OrderReader orders, String customerId, String restaurantId) {
    this.orders = orders;
    this.customerId = customerId;
    this.restaurantId = restaurantId;
  }

  /**
   * An order that ended without being completed, or whose dishes were all refunded, does not count.
   */
  boolean hasOrdered() throws CommittedState.Outdated {
    for (int i = 0; hasRow(i); i++) {
      if (statusUnlessLost(rows.get(i)).isPresent()) {
        return true;
      }
    }
    return false;
  }

  Standing standing() throws CommittedState.Outdated {
    boolean hasMissedOne = false;
    for (int i = 0; i < STANDING_ORDERS_MAX && hasRow(i); i++) {
      Optional<OrderReader.Found> found = order(rows.get(i));
      if (found.filter(it -> it.exactStatus() == OrderStatus.COMPLETED).isPresent()) {
        return new Standing(true, hasMissedOne);
      }
      hasMissedOne |= found.filter(it -> it.progress().wasNotCollected()).isPresent();
    }
    return new Standing(false, hasMissedOne);
  }

  List<OrderReader.Found> open() throws CommittedState.Outdated {
    List<OrderReader.Found> open = new ArrayList<>();
    for (int i = 0; i < OPEN_ORDERS_MAX && hasRow(i); i++) {
      order(rows.get(i)).filter(found -> !found.exactStatus().isFinal()).ifPresent(open::add);
    }
    return open;
  }

  /** One card of an offer for every nth order. */
  OfferCandidate.StampCard card(Offer offer, int number) throws CommittedState.Outdated {
    int full = offer.conditions().everyNthOrder() - 1;
    int stamps = 0;
    int open = 0;
    for (int i = 0; stamps < full && hasRow(i); i++) {
      Integer card = cardOf(rows.get(i), offer.id());
      // The orders of two consecutive cards can be mixed, but no older ones are among them.
      Optional<OrderStatus> status =
          card != null && (card == number || card < number - 1)
              ? statusUnlessLost(rows.get(i))
              : Optional.empty();
      boolean isCompleted = status.equals(Optional.of(OrderStatus.COMPLETED));
      if (status.isPresent() && card == number) {
        stamps += isCompleted ? 1 : 0;
        open += isCompleted ? 0 : 1;
      } else if (isCompleted) {
        break;
      }
    }
    return new OfferCandidate.StampCard(number, stamps, open);
  }

  /** Null if the order does not count for the offer. Most such orders need not be parsed. */
  private static Integer cardOf(OperationRow row, String offerId) {
    return row.mentions(offerId)
        ? row.as(PlaceOrder.class).map(it -> it.offerClaims().stamps().get(offerId)).orElse(null)
        : null;
  }

  private Optional<OrderReader.Found> order(OperationRow row) throws CommittedState.Outdated {
    return orders
        .of(row, Optional.of(customerId))
        // Two restaurants can have the same fingerprint.
        .filter(found -> found.placed().restaurantId().equals(restaurantId));
  }

  private Optional<OrderStatus> statusUnlessLost(OperationRow row) throws CommittedState.Outdated {
    return order(row)
        .filter(
            found ->
                found.order().refunds().isEmpty() || !new RefundedDishes(found.account()).areAll())
        .map(OrderReader.Found::exactStatus)
        .filter(status -> !status.isLost());
  }

  private boolean hasRow(int index) throws CommittedState.Outdated {
    while (index >= rows.size() && unread > 0) {
      long customer = IndexKeys.ofCustomer(customerId);
      Long restaurant = IndexKeys.ofRestaurant(restaurantId);
      List<OperationRow> page =
          orders
              .committed()
              .newest(RowIndex.SUBJECT, customer, OperationKind.ORDER, after, PAGE_ROWS);
      for (OperationRow row : page) {
        after = ListCursor.at(row);
        if (Objects.equals(row.indexEntry().audience(), restaurant)) {
          rows.add(row);
        }
      }
      unread = page.size() < PAGE_ROWS ? 0 : unread - PAGE_ROWS;
    }
    return index < rows.size();
  }
}
