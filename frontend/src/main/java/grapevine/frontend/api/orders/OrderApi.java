package grapevine.frontend.api.orders;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.KnownBodies;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.deliveries.Deliveries;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.orders.Actor;
import grapevine.ordering.orders.OrderQuery;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * {@code /v1/orders}. Only an order's customer, restaurant and courier can see it, and operators.
 * Everybody else gets the same answer as for an order that does not exist.
 */
public final class OrderApi {
  static final String BY_CUSTOMER = Actor.CUSTOMER.name().toLowerCase(Locale.ROOT);

  private final CallHandler calls;
  private final PlaceOrderApi placeOrder;
  private final CommandOrder commandOrder;
  private final OrderShortening shortening;
  private final Deliveries deliveries;
  private final KnownBodies<OrderQuery.FoundOrder> bodies =
      new KnownBodies<>(seen -> ShownOrder.of(seen.answer().order(), seen.durability()));

  public OrderApi(CallHandler calls, LongSupplier nowMillis) {
    this.calls = calls;
    this.placeOrder = new PlaceOrderApi(calls, nowMillis);
    this.commandOrder = new CommandOrder(calls, nowMillis);
    this.shortening = new OrderShortening(calls, nowMillis);
    this.deliveries = new Deliveries(calls);
  }

  public void addTo(Router router) {
    router
        .post("/v1/orders", placeOrder::answer)
        .get("/v1/orders", this::list)
        .get("/v1/orders/{id}", this::order)
        .post("/v1/orders/{id}/shorten", shortening::answer)
        .post("/v1/orders/{id}/claim", deliveries::claim)
        .post("/v1/orders/{id}/release", deliveries::release);
    commandOrder.addTo(router);
  }

  static String pathOf(String orderId) {
    return "/v1/orders/" + orderId;
  }

  /** Refuses malformed ids here, without asking the cluster. */
  public static String requireId(ApiRequest request) {
    return requireId(request.capture(0));
  }

  public static String requireId(String id) {
    if (CanonicalHash.parseOrderId(id).isEmpty()) {
      throw Problem.of(ProblemCode.ORDER_UNKNOWN).refused();
    }
    return id;
  }

  private CompletableFuture<Reply> order(ApiRequest request) {
    request.parameters().requireOnly(List.of());
    return calls.answer(
        request,
        call ->
            call.ask(new OrderQuery.GetOrder(requireId(request), call.customer().viewer()), bodies)
                .thenApply(body -> Reply.of(200, "application/json", body)));
  }

  private CompletableFuture<Reply> list(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    parameters.requireOnly(List.of("limit", "cursor"));
    int limit = Paging.limit(parameters);
    String cursor = Paging.cursor(parameters);
    return calls.answer(
        request,
        call ->
            call.ask(new OrderQuery.ListOrders(call.customer().id(), limit, cursor))
                .thenApply(
                    seen ->
                        Reply.json(200, ShownOrder.of(seen.answer().page(), seen.durability()))));
  }
}
