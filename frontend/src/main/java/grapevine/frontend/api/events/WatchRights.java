package grapevine.frontend.api.events;

import grapevine.frontend.api.CallerRights;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.deliveries.DeliveryApi;
import grapevine.frontend.http.QueryParameters;
import grapevine.ordering.Query;
import grapevine.ordering.Subjects;
import grapevine.ordering.Watched;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.OfferArea;
import grapevine.ordering.messages.MessageQuery;
import grapevine.ordering.messages.Threads;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that a caller may watch something, with the query that a GET of it would make. So the
 * refusals are the same, and the caller's token is known to be one that the cluster can cover.
 */
final class WatchRights {
  private final DeliveryApi deliveries;

  WatchRights(DeliveryApi deliveries) {
    this.deliveries = deliveries;
  }

  CompletableFuture<Watched> order(ClusterCall call, String orderId) {
    return call.ask(new OrderQuery.GetOrder(orderId, call.customer().viewer()))
        .thenApply(seen -> new Watched.OneOrder(seen.answer().order().id()));
  }

  CompletableFuture<Watched> board(ClusterCall call, Watched.Board board) {
    CallerRights.requireAccount(call);
    // Without a time, so that thousands of kitchens do not all have their past takings added up.
    return call.ask(
            new OrderQuery.ListInbox(board.restaurantId(), call.customer().viewer(), true, 1, null))
        .thenApply(seen -> board);
  }

  CompletableFuture<Watched> offers(ClusterCall call, int limit) {
    return claimed(call, limit).thenApply(own -> new Watched.Offers(limit));
  }

  CompletableFuture<OfferArea> area(ClusterCall call, String postcode, String metres) {
    CallerRights.requireCourier(call);
    int within =
        QueryParameters.number("The distance", metres, OfferArea.METRES_MIN, OfferArea.METRES_MAX);
    return deliveries.area(call, postcode, within);
  }

  CompletableFuture<Watched> claimed(ClusterCall call, int limit) {
    String courier = CallerRights.requireCourier(call);
    return call.ask(new DeliveryQuery.ListClaimed(courier, 1, null))
        .thenApply(seen -> new Watched.Claimed(courier, limit));
  }

  CompletableFuture<Watched> messages(ClusterCall call, boolean isUnread, int limit) {
    CallerRights.requireAccount(call);
    Viewer viewer = call.customer().viewer();
    Query<?> inbox = new MessageQuery.ListMessages(viewer, isUnread, limit, null);
    return call.ask(new OrderQuery.ListOrders(viewer.customerId(), Query.MAX_LIMIT, null))
        .thenApply(
            ordered -> new Watched.AnswerTo(inbox, inboxes(viewer, ordered.answer().page())));
  }

  /** The inboxes to watch. Restaurants where the customer orders later are found by the checks. */
  private static List<Long> inboxes(Viewer viewer, OrderPage ordered) {
    List<Long> keys = new ArrayList<>();
    String own = Threads.inboxOf(viewer.accountId());
    keys.add(Subjects.ofInbox(own));
    keys.add(Subjects.ofReads(own));
    if (viewer.is(Role.COURIER)) {
      keys.add(Subjects.ofInbox(Threads.TO_COURIERS));
    }
    ordered.items().stream()
        .map(order -> Subjects.ofInbox(Threads.toCustomersOf(order.restaurantId())))
        .distinct()
        .forEach(keys::add);
    return keys;
  }
}
