package grapevine.ordering.answer;

import grapevine.ordering.Answer;
import grapevine.ordering.GetTakings;
import grapevine.ordering.Order;
import grapevine.ordering.OrderPage;
import grapevine.ordering.OrderRights;
import grapevine.ordering.Query;
import grapevine.ordering.Subjects;
import grapevine.ordering.Viewer;
import grapevine.ordering.Watched;
import grapevine.ordering.answer.OrderReader.Found;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Lists of orders for restaurants and couriers. A page reads only the orders that it shows. */
public final class WorkAnswers {
  public static final long OFFERED_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final WorkLists lists;
  private final OrderAnswers orders;
  private final FactReader facts;
  private final TakingsReader takings;

  WorkAnswers(WorkLists lists, OrderAnswers orders, FactReader facts, TakingsReader takings) {
    this.lists = lists;
    this.takings = takings;
    this.orders = orders;
    this.facts = facts;
  }

  static boolean isAsked(Query<?> query) {
    return query instanceof Query.ListInbox
        || query instanceof GetTakings
        || query instanceof Query.ListOffers
        || query instanceof Query.ListClaimed;
  }

  Answer answer(Query<?> query) throws CommittedState.Outdated {
    if (query instanceof Query.ListInbox inbox) {
      return inbox(inbox);
    }
    if (query instanceof GetTakings get) {
      return isAllowed(get.viewer(), get.restaurantId()) ? takings.answer(get) : notAllowed();
    }
    return query instanceof Query.ListOffers offers
        ? offers(offers)
        : claimed((Query.ListClaimed) query);
  }

  private Answer inbox(Query.ListInbox list) throws CommittedState.Outdated {
    if (!isAllowed(list.viewer(), list.restaurantId())) {
      return notAllowed();
    }
    if (list.atMillis() != null) {
      takings.looks(list.restaurantId(), list.atMillis());
    }
    Optional<ListCursor> after = ListCursor.decodeOrStart(list.cursor());
    if (after.isEmpty()) {
      return ListCursor.refusal();
    }
    String id = list.restaurantId();
    // Front ends of the first release know no orders for later, and send no time.
    long now = list.atMillis() == null ? Long.MAX_VALUE : list.atMillis();
    Watched.Status due = list.openOnly() ? Watched.Status.OPEN : Watched.Status.ALL;
    Watched.Status status = Boolean.TRUE.equals(list.later()) ? Watched.Status.LATER : due;
    List<Listing> listed = lists.board(id, status, now, after.get(), list.limit() + 1);
    // Two restaurants can have the same fingerprint.
    return page(
        listed,
        list.limit(),
        order -> Optional.of(order).filter(own -> own.restaurantId().equals(id)));
  }

  private static Answer notAllowed() {
    return new Answer.Invalid(
        "NOT_ALLOWED",
        "",
        "Only its owner sees a restaurant's orders: log in with the owner's account.");
  }

  private boolean isAllowed(Viewer viewer, String restaurantId) throws CommittedState.Outdated {
    return OrderRights.isRunBy(viewer, facts.ownerOf(restaurantId).orElse(null));
  }

  private Answer offers(Query.ListOffers list) throws CommittedState.Outdated {
    Optional<ListCursor> after = ListCursor.decodeOrStart(list.cursor());
    if (after.isEmpty()) {
      return ListCursor.refusal();
    }
    String id = list.restaurantId();
    long key = id == null ? Subjects.ofDeliveries() : Subjects.ofOffers(id);
    return page(
        lists.offers(key, list.atMillis(), after.get(), list.limit() + 1),
        list.limit(),
        order -> Optional.of(order.withoutDoor()));
  }

  private Answer claimed(Query.ListClaimed list) throws CommittedState.Outdated {
    Optional<ListCursor> after = ListCursor.decodeOrStart(list.cursor());
    if (after.isEmpty()) {
      return ListCursor.refusal();
    }
    return page(
        lists.claimed(list.courier(), after.get(), list.limit() + 1),
        list.limit(),
        order -> Optional.of(order).filter(own -> list.courier().equals(own.courier())));
  }

  /**
   * @param listed one more than the limit, if there is a next page
   * @param shown the order as the viewer may see it
   */
  private Answer page(List<Listing> listed, int limit, Function<Order, Optional<Order>> shown)
      throws CommittedState.Outdated {
    List<Order> page = new ArrayList<>();
    for (Listing listing : listed.subList(0, Math.min(limit, listed.size()))) {
      orders.find(listing.orderId()).map(Found::order).flatMap(shown).ifPresent(page::add);
    }
    return new Answer.FoundOrders(new OrderPage(page, WorkLists.nextCursor(listed, limit)));
  }
}
