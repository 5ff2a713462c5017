package grapevine.frontend.api.takings;

import grapevine.frontend.api.ApiCallContext;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.marketplace.GetMarketplaceTerms;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.MarketplaceTakings;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
                    terms.answer().between(month.atDay(1), month.atEndOfMonth()),
                    sums.shares(),
                    sums.lateOrders(),
                    sums.lateBalancePence(),
                    couriers));
  }

  private CompletableFuture<List<Statement.Courier>> couriers(
      String restaurantId, MarketplaceTakings sums) {
    return cashOwed(restaurantId, sums)
        .thenApply(
            debts ->
                sums.couriers().stream()
                    .map(it -> new Statement.Courier(it, cashPence(debts, it.id())))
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
