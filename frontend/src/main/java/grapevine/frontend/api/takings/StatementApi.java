package grapevine.frontend.api.takings;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.MarketplaceTakings;
import grapevine.ordering.takings.Shares;
import java.time.LocalDate;
import java.time.YearMonth;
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
  private static final int PAGE_ORDERS = 50;

  private static final int FILE_ORDERS_MAX = 50_000;

  public void addTo(Router router) {
    router
        .bind("listStatements", calls.endpoint(this::list), "cursor")
        .bind("exportStatements", calls.endpoint(this::export), "table", "decimalComma")
        .bind("getStatement", calls.endpoint(this::one))
        .bind("listStatementOrders", calls.endpoint(this::orders), "line", "cursor")
        .bind("exportStatementOrders", calls.endpoint(this::exportOrders), "decimalComma");
  }

  /** The lines of a statement, each with the test whether an order is in it. */
  private enum Line {
    COMMISSION,
    PER_ORDER,
    SERVICE_FEES,
    VOUCHERS,
    DELIVERY_FEES,
    TIPS,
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

  private record Orders(List<MarketplaceTakings.OrderRow> items, @Nullable String nextCursor) {}

  private CompletableFuture<Reply> list(ApiCallContext call) {
    String courierId =
        operators.isOperator(call)
            ? null
            : CallerPermissions.require(
                call, Role.COURIER, "Only operators and couriers can do this.");
    if (courierId != null) {
      // A courier's row needs the books of every restaurant.
      CallerPermissions.requireApprovedCourier(call);
    }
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
            ready -> orders(call, reader.month().atDay(day), line, PAGE_ORDERS, new ArrayList<>()))
        .thenApply(call::withCurrency);
  }

  private CompletableFuture<Reply> exportOrders(ApiCallContext call) {
    StatementReader reader = reader(call, 1);
    StatementCsv csv = csv(reader);
    return allowed(call, PathIds.restaurant(call.request()))
        .thenCompose(
            ready ->
                orders(call, reader.month().atDay(1), null, FILE_ORDERS_MAX, new ArrayList<>()))
        .thenApply(
            all -> {
              if (all.nextCursor != null) {
                throw QueryParameters.refusal(
                    "This month has too many orders for one file. Read the statement's orders page by page.");
              }
              return TakingsApi.csv("statement", reader.days(), csv.orders(all.items));
            });
  }

  /** Reads day after day, until there are enough orders or the month ends. */
  private static CompletableFuture<Orders> orders(
      ApiCallContext call,
      LocalDate day,
      @Nullable Line line,
      int enough,
      List<MarketplaceTakings.OrderRow> found) {
    return ReportSteps.ask(
            call,
            new LedgerQuery.ListOrderShares(PathIds.restaurant(call.request()), day.toString()))
        .thenCompose(
            seen -> {
              seen.answer().items().stream()
                  .filter(it -> line == null || line.has(it))
                  .forEach(found::add);
              LocalDate next = day.plusDays(1);
              if (next.getDayOfMonth() == 1 || found.size() >= enough) {
                String cursor =
                    next.getDayOfMonth() == 1 ? null : String.valueOf(next.getDayOfMonth());
                return CompletableFuture.completedFuture(new Orders(found, cursor));
              }
              return orders(call, next, line, enough, found);
            });
  }

  private CompletableFuture<Void> allowed(ApiCallContext call, String restaurantId) {
    return operators.require(call, Permission.MANAGE, restaurantId);
  }

  /**
   * @param capture which part of the path is the month
   */
  private StatementReader reader(ApiCallContext call, int capture) {
    String month = call.request().capture(capture);
    if (!month.matches("2[0-9]{3}-(0[1-9]|1[0-2])")) {
      throw QueryParameters.refusal("Write the month like 2027-01.");
    }
    return new StatementReader(call, new TakingsApi(calls), YearMonth.parse(month));
  }

  private static StatementCsv csv(StatementReader reader) {
    ApiCallContext call = reader.call();
    return new StatementCsv(
        new CsvCells(call.region()), TakingsApi.dialect(call.request()), reader.month());
  }
}
