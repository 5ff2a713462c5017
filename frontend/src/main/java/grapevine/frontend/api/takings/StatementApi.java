package grapevine.frontend.api.takings;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.takings.MarketplaceTakings;
import grapevine.ordering.takings.Shares;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A marketplace's monthly statements. An operator reads all, a restaurant its own, and a courier
 * their own row.
 */
@NullMarked
public record StatementApi(ClusterEndpointWrapper calls, OperatorPermissions operators) {
  /** A page has whole days, and ends with the day that brings it to this many orders. */
  static final int PAGE_ORDERS = 50;

  private static final int FILE_ORDERS_MAX = 50_000;

  public void addTo(Router router) {
    router
        .bind("listStatements", calls.endpoint(this::list), "cursor")
        .bind("exportStatements", calls.endpoint(this::export), "table", "decimalComma")
        .bind("getStatement", calls.endpoint(this::one))
        .bind("listStatementOrders", calls.endpoint(this::orders), "line", "cursor")
        .bind("exportStatementOrders", calls.endpoint(this::exportOrders), "decimalComma");
    new CourierPayApi(calls, operators).addTo(router);
  }

  /** The lines of a statement, each with the test whether an order is in it. */
  private enum Line {
    COMMISSION,
    PER_ORDER,
    SERVICE_FEES,
    VOUCHERS,
    DELIVERY_FEES,
    TIPS,
    REFUNDS,
    LATE;

    boolean has(MarketplaceTakings.OrderRow order) {
      Shares shares = order.shares();
      return switch (this) {
        case COMMISSION -> shares.commission().basisPence() != 0;
        case PER_ORDER -> shares.orders() != 0;
        case SERVICE_FEES -> shares.serviceFees().basisPence() != 0;
        case VOUCHERS -> shares.vouchers().basisPence() != 0;
        case DELIVERY_FEES -> shares.deliveries() != 0 || shares.deliveryFees().basisPence() != 0;
        case TIPS -> shares.tips().basisPence() != 0;
        case REFUNDS -> shares.refunds() != null && shares.refunds().pence() != 0;
        case LATE -> order.late();
      };
    }
  }

  private enum Table {
    RESTAURANTS,
    COURIERS
  }

  private record Listed(
      String month,
      boolean over,
      List<Statement> restaurants,
      List<Statement.Courier> couriers,
      int looked,
      @Nullable String nextCursor) {}

  private record Shown(String month, boolean over, @JsonUnwrapped Statement statement) {}

  private CompletableFuture<Reply> list(ApiCallContext call) {
    return CourierPayApi.courierOrOperator(call, operators)
        .thenCompose(courier -> list(call, courier.orElse(null)));
  }

  /**
   * @param courierId null for an operator
   */
  private CompletableFuture<Reply> list(ApiCallContext call, @Nullable String courierId) {
    StatementReader reader = reader(call, 0);
    String cursor = Paging.cursor(call.request().parameters());
    return reader
        .page(cursor)
        .thenApply(
            page ->
                call.withCurrency(
                    new Listed(
                        reader.month().toString(),
                        reader.isOver(),
                        courierId == null ? page.statements() : List.of(),
                        Statement.couriersOf(page.statements()).stream()
                            .filter(it -> courierId == null || it.totals().id().equals(courierId))
                            .toList(),
                        page.looked(),
                        page.nextCursor())));
  }

  private CompletableFuture<Reply> export(ApiCallContext call) {
    operators.require(call);
    StatementReader reader = reader(call, 0);
    Table table =
        call.request().parameters().choice("table", Table.values()).orElse(Table.RESTAURANTS);
    StatementCsv csv = csv(reader);
    return reader
        .all()
        .thenApply(
            all ->
                table == Table.COURIERS
                    ? TakingsApi.csv(
                        "couriers", reader.days(), csv.couriers(Statement.couriersOf(all)))
                    : TakingsApi.csv("statements", reader.days(), csv.restaurants(all)));
  }

  private CompletableFuture<Reply> one(ApiCallContext call) {
    String restaurantId = PathIds.restaurant(call.request());
    StatementReader reader = reader(call, 1);
    return allowed(call, restaurantId)
        .thenCompose(
            ready -> call.ask(new RestaurantQuery.GetRestaurant(restaurantId, call.nowMillis())))
        .thenCompose(seen -> reader.of(restaurantId, seen.answer().restaurant().name()))
        .thenApply(
            it -> call.withCurrency(new Shown(reader.month().toString(), reader.isOver(), it)));
  }

  private CompletableFuture<Reply> orders(ApiCallContext call) {
    String restaurantId = PathIds.restaurant(call.request());
    StatementReader reader = reader(call, 1);
    QueryParameters parameters = call.request().parameters();
    Line line = parameters.choice("line", Line.values()).orElse(null);
    int day = parameters.number("cursor", 1, 1, reader.month().lengthOfMonth());
    return allowed(call, restaurantId)
        .thenCompose(
            ready ->
                reader.orders(
                    restaurantId,
                    reader.month().atDay(day),
                    it -> line == null || line.has(it),
                    PAGE_ORDERS,
                    new ArrayList<>()))
        .thenApply(call::withCurrency);
  }

  private CompletableFuture<Reply> exportOrders(ApiCallContext call) {
    StatementReader reader = reader(call, 1);
    StatementCsv csv = csv(reader);
    return allowed(call, PathIds.restaurant(call.request()))
        .thenCompose(
            ready ->
                reader.orders(
                    PathIds.restaurant(call.request()),
                    reader.month().atDay(1),
                    any -> true,
                    FILE_ORDERS_MAX,
                    new ArrayList<>()))
        .thenApply(
            all -> {
              if (all.nextCursor() != null) {
                throw QueryParameters.refusal(
                    "This month has too many orders for one file. Read the statement's orders page by page.");
              }
              return TakingsApi.csv("statement", reader.days(), csv.orders(all.items()));
            });
  }

  private CompletableFuture<Void> allowed(ApiCallContext call, String restaurantId) {
    return operators.require(call, Permission.MANAGE, restaurantId);
  }

  /**
   * @param capture which part of the path is the month
   */
  private StatementReader reader(ApiCallContext call, int capture) {
    return StatementReader.ofPath(call, calls, capture);
  }

  private static StatementCsv csv(StatementReader reader) {
    ApiCallContext call = reader.call();
    return new StatementCsv(
        new CsvCells(call.region()), TakingsApi.dialect(call.request()), reader.month());
  }
}
