package grapevine.frontend.api.events;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.Authenticator.Customer;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.deliveries.DeliveryApi;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ExceptionMapper;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.frontend.watch.EventStreamUser;
import grapevine.frontend.watch.LiveStreams;
import grapevine.frontend.watch.StreamOpeningQueue;
import grapevine.frontend.watch.Watch;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.OfferArea;
import grapevine.ordering.messages.MessageQuery;
import grapevine.ordering.messages.ThreadAndInboxIds;
import grapevine.ordering.orders.KitchenFilter;
import grapevine.ordering.orders.OrderFieldVisibility;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.watch.WatchTarget;
import grapevine.protocol.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The endpoints for server-sent events. {@code /v1/events} sends incremental changes for several
 * orders or lists on one stream. The remaining event endpoints send a whole order, or the first
 * page of a list, in the format of the same path without {@code /events}.
 */
public final class WatchApi {
  private static final int WATCHES_MAX = 16;
  private static final String WATCH = "watch";
  private static final String KINDS =
      "The parameter watch must be order:ID, orders:RESTAURANT, later:RESTAURANT, offers, offers:POSTCODE:METRES,"
          + " districts:DISTRICTS, own:RESTAURANT, claimed, messages, messages:unread or side.";

  private final ClusterEndpointWrapper calls;
  private final LiveStreams streams;
  private final DeliveryApi deliveryApi;
  private final Predicate<ApiRequest> isOfStaff;
  private final StreamOpeningQueue openings;

  /** Staff have a queue of their own, which customers cannot fill. */
  private final StreamOpeningQueue staffOpenings;

  public WatchApi(
      ClusterEndpointWrapper calls,
      LiveStreams streams,
      DeliveryApi deliveryApi,
      Predicate<ApiRequest> isOfStaff) {
    this.calls = calls;
    this.isOfStaff = isOfStaff;
    this.staffOpenings = new StreamOpeningQueue(calls.clock()::nanos);
    this.openings = new StreamOpeningQueue(calls.clock()::nanos);
    this.streams = streams;
    this.deliveryApi = deliveryApi;
  }

  /** Checks that the caller may watch an order or list, and returns what to watch. */
  private interface WatchResolver extends Function<ApiCallContext, CompletableFuture<Watch>> {}

  public void addTo(Router router) {
    router
        .bindStream("streamChanges", this::changes, WATCH)
        .bindStream("streamOrder", this::order)
        .bindStream("streamRestaurantOrders", this::orders, "status", "limit")
        .bindStream("streamDeliveries", this::deliveries, "mine", "limit")
        .bindStream("streamMessages", this::messages, "unread", "limit");
  }

  private CompletableFuture<Reply> order(ApiRequest request) {
    return whole(request, "order", call -> checkOrder(call, PathIds.order(request)));
  }

  private CompletableFuture<Reply> orders(ApiRequest request) {
    WatchTarget.KitchenBoard board = OrderApi.board(request);
    return whole(request, "orders", call -> checkBoard(call, board));
  }

  private CompletableFuture<Reply> deliveries(ApiRequest request) {
    boolean isMine = request.parameters().flag("mine");
    int limit = Paging.limit(request.parameters());
    return whole(
        request,
        "deliveries",
        call -> isMine ? checkClaimed(call, limit) : checkOffers(call, limit));
  }

  private CompletableFuture<Reply> messages(ApiRequest request) {
    boolean isUnread = request.parameters().flag("unread");
    int limit = Paging.limit(request.parameters());
    return whole(request, "messages", call -> checkMessages(call, isUnread, limit));
  }

  private CompletableFuture<Reply> whole(
      ApiRequest request,
      String event,
      Function<ApiCallContext, CompletableFuture<WatchTarget>> check) {
    return open(
        request, List.of(call -> check.apply(call).thenApply(it -> Watch.whole(event, it))));
  }

  private CompletableFuture<Reply> changes(ApiRequest request) {
    List<String> names = request.parameters().all(WATCH);
    if (names.isEmpty() || names.size() > WATCHES_MAX || Set.copyOf(names).size() < names.size()) {
      String rule =
          "Send the parameter watch 1 to "
              + WATCHES_MAX
              + " times, each time with a different value. ";
      throw QueryParameters.refusal(rule + KINDS);
    }
    return open(request, names.stream().map(this::named).toList());
  }

  /** A refusal names the watch, so that a client with several knows which one to drop. */
  private WatchResolver named(String name) {
    return call ->
        CompletableFuture.completedFuture(call)
            .thenCompose(same -> watch(call, name))
            .exceptionally(
                failure -> {
                  Problem problem = ExceptionMapper.toProblem(failure);
                  boolean isOfAll = problem.code().name().startsWith("TOKEN_");
                  throw (isOfAll ? problem : problem.with(WATCH, name)).refused();
                });
  }

  private CompletableFuture<Watch> watch(ApiCallContext call, String name) {
    if (name.equals(Watch.SIDE.name())) {
      return CompletableFuture.completedFuture(Watch.SIDE);
    }
    String[] parts = name.split(":", -1);
    if (parts.length == 3 && parts[0].equals("offers")) {
      return checkArea(call, parts[1], parts[2]).thenApply(area -> Watch.nearest(name, area));
    }
    if (parts.length == 2 && parts[0].equals("districts")) {
      CallerPermissions.requireApprovedCourier(call);
      return DeliveryApi.districts(call, parts[1]).thenApply(area -> Watch.nearest(name, area));
    }
    String kind = parts.length == 2 && !parts[0].equals("messages") ? parts[0] + ":" : name;
    String id = parts[parts.length - 1];
    CompletableFuture<WatchTarget> thing =
        switch (kind) {
          case "order:" -> checkOrder(call, PathIds.order(id));
          case "orders:" -> checkBoard(call, board(id, KitchenFilter.OPEN));
          case "later:" -> checkBoard(call, board(id, KitchenFilter.LATER));
          case "offers" -> checkOffers(call, Watch.OFFERS_MAX);
          case "own:" -> checkOwnOffers(call, PathIds.restaurant(id));
          case "claimed" -> checkClaimed(call, WatchTarget.LIST_MAX);
          case "messages" -> checkMessages(call, false, Query.DEFAULT_LIMIT);
          case "messages:unread" -> checkMessages(call, true, Query.DEFAULT_LIMIT);
          default -> throw QueryParameters.refusal(KINDS);
        };
    return thing.thenApply(it -> Watch.changes(name, it));
  }

  private static WatchTarget.KitchenBoard board(String restaurantId, KitchenFilter status) {
    return new WatchTarget.KitchenBoard(
        PathIds.restaurant(restaurantId), status, WatchTarget.LIST_MAX);
  }

  private CompletableFuture<Reply> open(ApiRequest request, List<WatchResolver> wishes) {
    request.giveUpPlace();
    StreamOpeningQueue queue = isOfStaff.test(request) ? staffOpenings : openings;
    return queue.enter(() -> calls.answer(request, call -> open(call, wishes)));
  }

  private CompletableFuture<Reply> open(ApiCallContext call, List<WatchResolver> wishes) {
    List<Watch> watches = new ArrayList<>();
    CompletableFuture<Void> checked = CompletableFuture.completedFuture(null);
    for (WatchResolver wish : wishes) {
      checked = checked.thenCompose(before -> wish.apply(call)).thenAccept(watches::add);
    }
    return checked.thenApply(
        all -> {
          Customer customer = call.customer();
          Token seen = call.token().orElse(Token.EMPTY);
          return streams.open(
              new EventStreamUser(
                  call.viewer(), customer.session(), seen, calls.sessions()::expiryMillis),
              watches);
        });
  }

  // Each check makes the query that a GET would make. So the refusals are the same, and the
  // caller's token is known to be one that the cluster can cover.

  private static CompletableFuture<WatchTarget> checkOrder(ApiCallContext call, String orderId) {
    return call.ask(new OrderQuery.GetOrder(orderId, call.viewer()))
        .thenApply(
            seen ->
                new WatchTarget.OneOrder(
                    seen.answer().order().id(),
                    OrderFieldVisibility.of(call.viewer(), seen.answer().actors())));
  }

  private static CompletableFuture<WatchTarget> checkBoard(
      ApiCallContext call, WatchTarget.KitchenBoard board) {
    CallerPermissions.requireAccount(call);
    // Without a time, so that thousands of kitchens do not all have their past takings added up.
    return call.ask(
            new OrderQuery.ListKitchenOrders(board.restaurantId(), call.viewer(), true, 1, null))
        .thenApply(seen -> board);
  }

  private static CompletableFuture<WatchTarget> checkOffers(ApiCallContext call, int limit) {
    CallerPermissions.requireApprovedCourier(call);
    return checkClaimed(call, limit).thenApply(own -> new WatchTarget.Offers(limit));
  }

  private static CompletableFuture<WatchTarget> checkOwnOffers(
      ApiCallContext call, String restaurantId) {
    CallerPermissions.require(
        call,
        call.viewer().drivesFor(restaurantId),
        "Only the restaurant's own drivers can do this.");
    return checkClaimed(call, 1)
        .thenApply(own -> new WatchTarget.RestaurantOffers(restaurantId, Watch.OFFERS_MAX));
  }

  private CompletableFuture<OfferArea> checkArea(
      ApiCallContext call, String postcode, String metres) {
    CallerPermissions.requireApprovedCourier(call);
    int within =
        QueryParameters.number("The distance", metres, OfferArea.METRES_MIN, OfferArea.METRES_MAX);
    return deliveryApi.area(call, postcode, within);
  }

  private static CompletableFuture<WatchTarget> checkClaimed(ApiCallContext call, int limit) {
    String courier = CallerPermissions.requireCourier(call);
    return call.ask(new DeliveryQuery.ListClaimed(courier, 1, null))
        .thenApply(
            seen -> new WatchTarget.ClaimedDeliveries(courier, limit, call.viewer().rights()));
  }

  private static CompletableFuture<WatchTarget> checkMessages(
      ApiCallContext call, boolean isUnread, int limit) {
    CallerPermissions.requireAccount(call);
    CallerPermissions.requirePerson(call);
    Viewer viewer = call.viewer();
    Query<?> inbox = new MessageQuery.ListMessages(viewer, isUnread, limit, null);
    return call.ask(
            new OrderQuery.ListOrders(viewer.customerId(), Query.MAX_LIMIT, null, call.loggedIn()))
        .thenApply(
            ordered ->
                new WatchTarget.QueryTarget(inbox, inboxes(viewer, ordered.answer().page())));
  }

  /** The inboxes to watch. Restaurants where the customer orders later are found by the checks. */
  private static List<Long> inboxes(Viewer viewer, OrderPage ordered) {
    List<Long> keys = new ArrayList<>();
    String own = ThreadAndInboxIds.inboxOf(viewer.accountId());
    keys.add(IndexKeys.ofInbox(own));
    keys.add(IndexKeys.ofReads(own));
    if (viewer.deliversForAll()) {
      keys.add(IndexKeys.ofInbox(ThreadAndInboxIds.TO_COURIERS));
    }
    ordered.items().stream()
        .map(order -> IndexKeys.ofInbox(ThreadAndInboxIds.toCustomersOf(order.restaurantId())))
        .distinct()
        .forEach(keys::add);
    return keys;
  }
}
