package grapevine.frontend.api.events;

import grapevine.frontend.api.Authenticator.Customer;
import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.deliveries.DeliveryApi;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Failures;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.frontend.watch.Client;
import grapevine.frontend.watch.LiveStreams;
import grapevine.frontend.watch.OpeningQueue;
import grapevine.frontend.watch.Watch;
import grapevine.ordering.Query;
import grapevine.ordering.Watched;
import grapevine.protocol.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The event streams. {@code /v1/events} sends changes, of several things. The others send the whole
 * order, or the first page of a list as the same path without {@code /events} returns it.
 */
public final class WatchApi {
  private static final int WATCHES_MAX = 16;
  private static final String WATCH = "watch";
  private static final String KINDS =
      "A watch is order:ID, orders:RESTAURANT, later:RESTAURANT, offers, offers:POSTCODE:METRES,"
          + " claimed, messages or messages:unread.";

  private final CallHandler calls;
  private final LiveStreams streams;
  private final WatchRights rights;
  private final OpeningQueue openings;

  public WatchApi(CallHandler calls, LiveStreams streams, DeliveryApi deliveries) {
    this.calls = calls;
    this.openings = new OpeningQueue(calls.clock()::nanos);
    this.streams = streams;
    this.rights = new WatchRights(deliveries);
  }

  /** Checks that the caller may watch something, and says what that is. */
  private interface Wish extends Function<ClusterCall, CompletableFuture<Watch>> {}

  public void addTo(Router router) {
    router
        .getStream("/v1/events", this::changes)
        .getStream("/v1/orders/{id}/events", this::order)
        .getStream("/v1/restaurants/{id}/orders/events", this::orders)
        .getStream("/v1/deliveries/events", this::deliveries)
        .getStream("/v1/messages/events", this::messages);
  }

  private CompletableFuture<Reply> order(ApiRequest request) {
    request.parameters().requireOnly(List.of());
    return whole(request, "order", call -> rights.order(call, PathIds.order(request)));
  }

  private CompletableFuture<Reply> orders(ApiRequest request) {
    request.parameters().requireOnly(List.of("status", "limit"));
    Watched.Board board = OrderApi.board(request);
    return whole(request, "orders", call -> rights.board(call, board));
  }

  private CompletableFuture<Reply> deliveries(ApiRequest request) {
    request.parameters().requireOnly(List.of("mine", "limit"));
    boolean isMine = request.parameters().flag("mine");
    int limit = Paging.limit(request.parameters());
    return whole(
        request,
        "deliveries",
        call -> isMine ? rights.claimed(call, limit) : rights.offers(call, limit));
  }

  private CompletableFuture<Reply> messages(ApiRequest request) {
    request.parameters().requireOnly(List.of("unread", "limit"));
    boolean isUnread = request.parameters().flag("unread");
    int limit = Paging.limit(request.parameters());
    return whole(request, "messages", call -> rights.messages(call, isUnread, limit));
  }

  private CompletableFuture<Reply> whole(
      ApiRequest request, String event, Function<ClusterCall, CompletableFuture<Watched>> check) {
    return open(
        request, List.of(call -> check.apply(call).thenApply(it -> Watch.whole(event, it))));
  }

  private CompletableFuture<Reply> changes(ApiRequest request) {
    request.parameters().requireOnly(List.of(WATCH));
    List<String> names = request.parameters().all(WATCH);
    if (names.isEmpty() || names.size() > WATCHES_MAX || Set.copyOf(names).size() < names.size()) {
      String rule = "Send watch 1 to " + WATCHES_MAX + " times, each time another. ";
      throw QueryParameters.refusal(rule + KINDS).refused();
    }
    return open(request, names.stream().map(this::named).toList());
  }

  /** A refusal names the watch, so that a client with several knows which one to drop. */
  private Wish named(String name) {
    return call ->
        CompletableFuture.completedFuture(call)
            .thenCompose(same -> watch(call, name))
            .exceptionally(
                failure -> {
                  Problem problem = Failures.toProblem(failure);
                  boolean isOfAll = problem.code().name().startsWith("TOKEN_");
                  throw (isOfAll ? problem : problem.with(WATCH, name)).refused();
                });
  }

  private CompletableFuture<Watch> watch(ClusterCall call, String name) {
    String[] parts = name.split(":", -1);
    if (parts.length == 3 && parts[0].equals("offers")) {
      return rights.area(call, parts[1], parts[2]).thenApply(area -> Watch.nearest(name, area));
    }
    String kind = parts.length == 2 && !parts[0].equals("messages") ? parts[0] + ":" : name;
    String id = parts[parts.length - 1];
    CompletableFuture<Watched> thing =
        switch (kind) {
          case "order:" -> rights.order(call, PathIds.order(id));
          case "orders:" -> rights.board(call, board(id, Watched.Status.OPEN));
          case "later:" -> rights.board(call, board(id, Watched.Status.LATER));
          case "offers" -> rights.offers(call, Watch.OFFERS_MAX);
          case "claimed" -> rights.claimed(call, Watched.LIST_MAX);
          case "messages" -> rights.messages(call, false, Query.DEFAULT_LIMIT);
          case "messages:unread" -> rights.messages(call, true, Query.DEFAULT_LIMIT);
          default -> throw QueryParameters.refusal(KINDS).refused();
        };
    return thing.thenApply(it -> Watch.changes(name, it));
  }

  private static Watched.Board board(String restaurantId, Watched.Status status) {
    return new Watched.Board(PathIds.restaurant(restaurantId), status, Watched.LIST_MAX);
  }

  private CompletableFuture<Reply> open(ApiRequest request, List<Wish> wishes) {
    request.giveUpPlace();
    return openings.enter(() -> calls.answer(request, call -> open(call, wishes)));
  }

  private CompletableFuture<Reply> open(ClusterCall call, List<Wish> wishes) {
    List<Watch> watches = new ArrayList<>();
    CompletableFuture<Void> checked = CompletableFuture.completedFuture(null);
    for (Wish wish : wishes) {
      checked = checked.thenCompose(before -> wish.apply(call)).thenAccept(watches::add);
    }
    return checked.thenApply(
        all -> {
          Customer customer = call.customer();
          Token seen = call.token().orElseThrow();
          return streams.open(new Client(customer.viewer(), customer.session(), seen), watches);
        });
  }
}
