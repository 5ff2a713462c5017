package grapevine.ordering.orders;

import grapevine.common.Hash128;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.state.WorkListEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Answers queries about orders for those who may see them, such as their customers, restaurants and
 * couriers.
 */
public record OrderQueryHandler(CommittedState committed, OrderReader orders, FactReader facts) {
  /** The most orders that one page of a customer's list passes over. */
  private static final int LOOKED_AT_MAX = 500;

  /** For a reader that answers no query, and so shows no durability. */
  public static OrderQueryHandler once(FactReader facts) {
    return new OrderQueryHandler(facts.committed(), OrderReader.once(facts.committed()), facts);
  }

  /** An order, and the roles in which the viewer may act on it. */
  public record OrderWithRoles(Found found, List<ActorRole> actors, OrderFieldVisibility view) {
    /** Messages can say how to get in, so a courier has them only while the delivery lasts. */
    public boolean hasMessages() {
      return view != OrderFieldVisibility.COURIER || !found.exactStatus().isFinal();
    }
  }

  /** Finds an order of any customer, with its courier. Empty if only its customer sees it. */
  public Optional<Found> find(String orderId) throws CommittedState.Outdated {
    return findAny(orderId).filter(found -> !found.paying().isHidden());
  }

  /** The same, also for an order that only its customer sees. */
  public Optional<Found> findAny(String orderId) throws CommittedState.Outdated {
    Optional<Found> found = orders.find(orderId);
    return found.isPresent() ? Optional.of(withNames(found.get())) : found;
  }

  /** The orders that a long receipt number stands for, of any restaurant. Usually there is one. */
  public List<Order> withIdPrefix(long idPrefix) throws CommittedState.Outdated {
    List<Order> all = new ArrayList<>();
    for (OperationRow row : committed.ordersWithPrefix(idPrefix)) {
      find(DerivedIds.orderId(Hash128.of(row.callId()))).map(Found::order).ifPresent(all::add);
    }
    return all;
  }

  /** Empty if there is no such order, or the viewer may not see it. */
  public Optional<OrderWithRoles> part(String orderId, Viewer viewer)
      throws CommittedState.Outdated {
    Optional<Found> found = findAny(orderId);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Found shown = found.get();
    OrderPermissions rights = rights(shown, viewer);
    return rights
        .view(viewer)
        .map(view -> new OrderWithRoles(shown, List.copyOf(rights.actors(viewer)), view));
  }

  private OrderPermissions rights(Found shown, Viewer viewer) throws CommittedState.Outdated {
    // Most viewers are guests, for whom the owner need not be looked up.
    String owner =
        viewer.canOwn() ? facts.ownerOf(shown.order().restaurantId()).orElse(null) : null;
    return shown.rights(owner);
  }

  public Answer order(OrderQuery.GetOrder get) throws CommittedState.Outdated {
    Found found = findAny(get.orderId()).orElse(null);
    if (found == null) {
      return unknown();
    }
    return rights(found, get.viewer())
        .found(get.viewer(), found.order(), found.exactStatus())
        .<Answer>map(
            it ->
                it.with(
                    HandOvers.tapIdsIn(found.account().operations()), found.firstAmbiguousLine()))
        .orElseGet(OrderQueryHandler::unknown);
  }

  public static Answer unknown() {
    return new Answer.NotFound("ORDER_UNKNOWN", "you have no order with this id");
  }

  /** Finds an order of this customer. Empty if it belongs to another customer. */
  public Optional<Found> own(String orderId, String customerId) throws CommittedState.Outdated {
    Optional<Found> found = orders.find(orderId, customerId);
    return found.isPresent() ? Optional.of(withNames(found.get())) : found;
  }

  /**
   * A guest's pages leave out the orders of the account that it became, and do not hint at them.
   */
  public Answer own(OrderQuery.ListOrders list) throws CommittedState.Outdated {
    ListCursor at = CursorCodec.decode(list.cursor());
    List<Order> shown = new ArrayList<>();
    ListCursor lastShown = at;
    // One more row shows whether there is a next page.
    int atOnce = list.limit() + 1;
    for (int looked = 0; looked < LOOKED_AT_MAX; looked += atOnce) {
      List<OperationRow> rows =
          committed.newest(
              RowIndex.SUBJECT, IndexKeys.of(list.customerId()), OperationKind.ORDER, at, atOnce);
      for (OperationRow row : rows) {
        at = ListCursor.at(row);
        Optional<Found> found =
            orders
                .of(row, Optional.of(list.customerId()))
                .filter(own -> own.opensFor(list.loggedIn()));
        if (found.isEmpty()) {
          continue;
        }
        if (shown.size() == list.limit()) {
          return new OrderQuery.FoundOrders(new OrderPage(shown, CursorCodec.encode(lastShown)));
        }
        shown.add(OrderFieldVisibility.CUSTOMER.show(withNames(found.get()).order()));
        lastShown = at;
      }
      if (rows.size() < atOnce) {
        return new OrderQuery.FoundOrders(new OrderPage(shown, null));
      }
    }
    return new OrderQuery.FoundOrders(new OrderPage(shown, CursorCodec.encode(at)));
  }

  private Found withNames(Found found) throws CommittedState.Outdated {
    return withAuthors(withCourierName(found));
  }

  private Found withAuthors(Found found) throws CommittedState.Outdated {
    SaleAuthors authors = SaleAuthors.of(found.account());
    if (authors == null) {
      return found;
    }
    // As for the courier, an erased name has to change the version.
    long version = found.version();
    for (String id : authors.accountIds()) {
      version += facts.account(id).filter(Account::hasLostName).isPresent() ? 1 : 0;
    }
    return new Found(
        found.order().withAuthors(authors.named(facts)),
        found.progress(),
        found.account(),
        version);
  }

  private Found withCourierName(Found found) throws CommittedState.Outdated {
    Order order = found.order();
    String courier = order.courier();
    if (courier == null) {
      return found;
    }
    Optional<Account> account = facts.account(courier);
    String name = facts.nameOf(courier).orElse(null);
    // Front ends keep an order until its version changes, and the courier's name with it.
    boolean isErased = account.filter(Account::hasLostName).isPresent();
    Order named = order.withCourier(courier, name, order.handedOver() != null);
    return new Found(
        named, found.progress(), found.account(), found.version() + (isErased ? 1 : 0));
  }

  /**
   * @param listed one more than the limit, if there is a next page
   * @param shown the order as the viewer may see it
   */
  public Answer page(List<WorkListEntry> listed, int limit, Function<Order, Optional<Order>> shown)
      throws CommittedState.Outdated {
    List<Order> page = new ArrayList<>();
    for (WorkListEntry entry : listed.subList(0, Math.min(limit, listed.size()))) {
      find(entry.orderId()).map(Found::order).flatMap(shown).ifPresent(page::add);
    }
    return new OrderQuery.FoundOrders(
        new OrderPage(page, OpenOrderLists.nextCursor(listed, limit)));
  }
}
