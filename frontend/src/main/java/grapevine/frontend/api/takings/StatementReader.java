package grapevine.frontend.api.takings;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.http.QueryParameters;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.marketplace.GetMarketplaceTerms;
import grapevine.ordering.marketplace.MarketplaceTerms;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.MarketplaceTakings;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the statements of one month from the takings, one query after the other, so that orders do
 * not have to wait. It checks no permission.
 */
@NullMarked
record StatementReader(ApiCallContext call, TakingsApi takings, YearMonth month) {
  /** A courier's row and the cluster's credential also need the restaurants' books. */
  private static final Viewer READER = new Viewer("statements", "statements", Role.OPERATOR);

  /**
   * @param looked how many restaurants were read, also those without amounts
   * @param nextCursor null after the last restaurant
   */
  record Page(List<Statement> statements, int looked, @Nullable String nextCursor) {}

  /**
   * @param nextCursor the day of the month to go on with; null after the last day
   */
  record Orders(List<MarketplaceTakings.OrderRow> items, @Nullable String nextCursor) {}

  /** For the month that is in this part of the request's path. */
  static StatementReader ofPath(ApiCallContext call, ClusterEndpointWrapper calls, int capture) {
    String month = call.request().capture(capture);
    if (!month.matches("2[0-9]{3}-(0[1-9]|1[0-2])")) {
      throw QueryParameters.refusal("Write the month like 2027-01.");
    }
    return new StatementReader(call, new TakingsApi(calls), YearMonth.parse(month));
  }

  TakingsApi.Days days() {
    return new TakingsApi.Days(
        new BusinessDay(month.atDay(1), call.zone()),
        new BusinessDay(month.atEndOfMonth(), call.zone()));
  }

  boolean isOver() {
    return call.nowMillis() >= days().to().endMillis();
  }

  CompletableFuture<Statement> of(String restaurantId, String name) {
    return takings
        .read(call, READER, restaurantId, days())
        .thenCompose(
            read -> {
              MarketplaceTakings sums = read.marketplace();
              return couriers(restaurantId, sums)
                  .thenCompose(couriers -> statement(restaurantId, name, sums, couriers));
            });
  }

  /**
   * The next restaurants that have amounts. A page ends early after many orders, to show progress.
   */
  CompletableFuture<Page> page(@Nullable String cursor) {
    return call.ask(new OfficeQuery.SearchRestaurants("", cursor))
        .thenCompose(seen -> read(seen.answer(), 0, new ArrayList<>()));
  }

  /** All restaurants that have amounts. */
  CompletableFuture<List<Statement>> all() {
    return all(null, new ArrayList<>());
  }

  private CompletableFuture<List<Statement>> all(@Nullable String cursor, List<Statement> read) {
    return page(cursor)
        .thenCompose(
            page -> {
              read.addAll(page.statements);
              return page.nextCursor == null
                  ? CompletableFuture.completedFuture(read)
                  : all(page.nextCursor, read);
            });
  }

  private CompletableFuture<Page> read(
      OfficeQuery.RestaurantResults restaurants, int next, List<Statement> read) {
    if (next == restaurants.items().size()) {
      return CompletableFuture.completedFuture(new Page(read, next, restaurants.nextCursor()));
    }
    OfficeQuery.RestaurantResult restaurant = restaurants.items().get(next);
    if (read.stream().mapToInt(it -> it.shares().orders()).sum() >= TakingsApi.ORDERS_PER_QUERY) {
      return CompletableFuture.completedFuture(new Page(read, next, restaurant.id()));
    }
    return of(restaurant.id(), restaurant.name())
        .thenCompose(
            statement -> {
              if (statement.hasAmounts()) {
                read.add(statement);
              }
              return read(restaurants, next + 1, read);
            });
  }

  private CompletableFuture<Statement> statement(
      String restaurantId, String name, MarketplaceTakings sums, List<Statement.Courier> couriers) {
    return call.ask(new GetMarketplaceTerms(restaurantId))
        .thenApply(
            terms ->
                new Statement(
                    restaurantId,
                    name,
                    terms.answer().between(month.atDay(1), month.atEndOfMonth(), unsetTerms(sums)),
                    sums.shares(),
                    sums.lateOrders(),
                    sums.lateBalancePence(),
                    couriers));
  }

  /** A month from before couriers were promised their pay must not say that they got it. */
  private MarketplaceTerms unsetTerms(MarketplaceTakings sums) {
    boolean promisesPay =
        sums.promisedPay() != null || (!isOver() && call.level() >= FeatureLevel.COURIER_PAY);
    return promisesPay ? MarketplaceTerms.DEFAULT : MarketplaceTerms.NONE;
  }

  /**
   * Reads day after day, until there are enough orders or the month ends.
   *
   * @param found what earlier days have given
   */
  CompletableFuture<Orders> orders(
      String restaurantId,
      LocalDate day,
      Predicate<MarketplaceTakings.OrderRow> isWanted,
      int enough,
      List<MarketplaceTakings.OrderRow> found) {
    return ReportSteps.ask(call, new LedgerQuery.ListOrderShares(restaurantId, day.toString()))
        .thenCompose(
            seen -> {
              seen.answer().items().stream().filter(isWanted).forEach(found::add);
              LocalDate next = day.plusDays(1);
              if (next.getDayOfMonth() == 1 || found.size() >= enough) {
                String cursor =
                    next.getDayOfMonth() == 1 ? null : String.valueOf(next.getDayOfMonth());
                return CompletableFuture.completedFuture(new Orders(found, cursor));
              }
              return orders(restaurantId, next, isWanted, enough, found);
            });
  }

  private CompletableFuture<List<Statement.Courier>> couriers(
      String restaurantId, MarketplaceTakings sums) {
    return cashOwed(restaurantId, sums)
        .thenApply(
            debts ->
                sums.couriers().stream()
                    .map(
                        it ->
                            new Statement.Courier(
                                it, cashPence(debts, it.id()), List.of(restaurantId)))
                    .toList());
  }

  /** Couriers often hand in the last evening's cash in the next month. */
  private CompletableFuture<List<LedgerQuery.CashOwed>> cashOwed(
      String restaurantId, MarketplaceTakings sums) {
    if (sums.couriers().isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    return ReportSteps.ask(
            call,
            new LedgerQuery.GetCashOwed(
                restaurantId, READER, call.nowMillis(), month.atDay(1).toString()))
        .thenApply(seen -> seen.answer().items());
  }

  private long cashPence(List<LedgerQuery.CashOwed> debts, String courierId) {
    return debts.stream()
        .filter(
            debt -> debt.driverId().equals(courierId) && debt.day().startsWith(month.toString()))
        .mapToLong(debt -> debt.owesPence() + debt.notStatedPence())
        .sum();
  }
}
