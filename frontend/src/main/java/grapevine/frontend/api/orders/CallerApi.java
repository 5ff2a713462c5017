package grapevine.frontend.api.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderFieldVisibility;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderResponse;
import grapevine.ordering.orders.ReorderBasket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells staff what their restaurant knows about a telephone number. The answer comes from the
 * restaurant's orders, so erasure and retention cover it.
 */
@NullMarked
record CallerApi(ClusterEndpointWrapper calls, CallerIds callers) {
  void addTo(Router router) {
    router.bind("findCaller", calls.endpoint(this::find));
  }

  /** The number is in the body, so that no proxy logs it. */
  record Request(String restaurantId, String phone) {
    Request {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.required("phone", phone, Bounds.NAME_CHARS);
    }
  }

  /**
   * All are null for an unknown number.
   *
   * @param incomplete true if older orders were not searched; else null
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Known(
      @Nullable OrderResponse lastOrder,
      @Nullable OrderResponse lastDelivery,
      @Nullable ReorderBasket basket,
      @Nullable Boolean incomplete) {}

  private CompletableFuture<Reply> find(ApiCallContext call) {
    Request request = call.body(Request.class);
    CallerIds.Sought sought =
        callers
            .soughtBy(request.phone, call.region())
            .orElseThrow(
                () -> ProblemCode.FIELD_INVALID.refusedAt("/phone", "phone has no digits."));
    String customerId = callers.storedIdOf(request.phone, call.region()).orElse(sought.id());
    Matches found = new Matches(call, request.restaurantId, sought.id());
    return CallerPermissions.require(call, Permission.COOK, request.restaurantId)
        // An index has the number's telephone orders, however old they are.
        .thenCompose(
            allowed -> call.ask(new OrderQuery.ListOrders(customerId, Query.MAX_LIMIT, null)))
        .thenAccept(seen -> found.add(seen.answer().page(), seen.durability()))
        .thenCompose(
            done ->
                new PastOrders(call, request.restaurantId)
                    .search(sought.searchText(), null, null, found))
        .thenCompose(done -> known(call, found))
        .thenApply(known -> Reply.json(200, known));
  }

  private static CompletableFuture<Known> known(ApiCallContext call, Matches found) {
    Optional<OrderResponse> last = found.newest(false);
    Boolean incomplete = found.isCutShort ? true : null;
    if (last.isEmpty()) {
      return CompletableFuture.completedFuture(new Known(null, null, null, incomplete));
    }
    String id = last.get().order().id();
    return call.ask(new OrderQuery.GetOrder(id, call.viewer()))
        .thenCompose(
            seen -> call.ask(new OrderQuery.GetBasket(id, seen.answer().customerId(), true)))
        .thenApply(
            seen ->
                new Known(
                    last.get(),
                    found.newest(true).orElse(null),
                    seen.answer().basket(),
                    incomplete));
  }

  /** Collects one number's orders. A search of the restaurant's orders finds the online ones. */
  private final class Matches implements PastOrders.Reader {
    private final ApiCallContext call;
    private final String restaurantId;
    private final String caller;
    private final List<OrderResponse> orders = new ArrayList<>();
    private int searched;
    private boolean isCutShort;

    Matches(ApiCallContext call, String restaurantId, String caller) {
      this.call = call;
      this.restaurantId = restaurantId;
      this.caller = caller;
    }

    @Override
    public boolean take(OrderPage page, int durability) {
      searched += page.items().size();
      boolean needsMore = !add(page, durability) && page.nextCursor() != null;
      isCutShort = needsMore && searched >= PastOrders.SEARCHED_MAX;
      return needsMore && !isCutShort;
    }

    /** Returns whether the page has a delivery to the caller. */
    boolean add(OrderPage page, int durability) {
      List<Order> own =
          page.items().stream()
              .filter(order -> order.restaurantId().equals(restaurantId))
              .filter(order -> callers.hasNumber(order.deliverTo(), caller, call.region()))
              .map(OrderFieldVisibility.KITCHEN::show)
              .toList();
      own.forEach(order -> orders.add(OrderResponse.of(order, durability)));
      return own.stream().anyMatch(order -> order.service() == FulfilmentType.DELIVERY);
    }

    Optional<OrderResponse> newest(boolean isDelivery) {
      return orders.stream()
          .filter(it -> !isDelivery || it.order().service() == FulfilmentType.DELIVERY)
          .max(Comparator.comparingLong(it -> it.order().placedAtMillis()));
    }
  }
}
