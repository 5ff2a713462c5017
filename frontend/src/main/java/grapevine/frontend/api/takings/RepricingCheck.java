package grapevine.frontend.api.takings;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.marketplace.GetMarketplaceTerms;
import grapevine.ordering.marketplace.GetMarketplaceTerms.FoundMarketplaceTerms;
import grapevine.ordering.marketplace.MarketplaceTerms;
import grapevine.ordering.marketplace.SetMarketplaceTerms;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.takings.MarketplaceTakings.OrderRow;
import grapevine.ordering.takings.Shares;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Refuses new terms that change what is owed for orders that are sold already, until the operator
 * has confirmed the amounts. One instance serves one request.
 */
@NullMarked
final class RepricingCheck {

  private final ApiCallContext call;
  private final StatementReader reader;
  private final SetMarketplaceTerms set;
  private final LocalDate first;

  private Change all = Change.NONE;

  /** Today's orders keep coming while the operator reads, so a confirmation names only these. */
  private Change beforeToday = Change.NONE;

  /**
   * @param balancePence what the restaurants owe the operator more than before
   * @param couriersPence what the operator owes couriers more than before
   */
  record Change(int orders, long balancePence, long couriersPence) {

    static final Change NONE = new Change(0, 0, 0);

    Change plus(Change other) {
      return new Change(
          orders + other.orders,
          balancePence + other.balancePence,
          couriersPence + other.couriersPence);
    }
  }

  private record Question(@JsonUnwrapped Change change, String confirmation) {}

  RepricingCheck(ApiCallContext call, TakingsApi takings, SetMarketplaceTerms set) {
    this.call = call;
    this.set = set;
    first = LocalDate.parse(set.period().from());
    reader = new StatementReader(call, takings, YearMonth.from(first));
  }

  /**
   * @param confirmation from an earlier refusal; null if there was none
   */
  CompletableFuture<Void> require(@Nullable String confirmation) {
    if (first.isAfter(call.today().date())) {
      return CompletableFuture.completedFuture(null);
    }
    String restaurantId = set.restaurantId();
    return (restaurantId == null ? addAll(null) : add(restaurantId))
        .thenRun(
            () -> {
              String expected =
                  Hash128.of("grapevine/repricing/1", Json.bytes(List.of(set, beforeToday))).hex();
              if (all.orders > 0 && !expected.equals(confirmation)) {
                throw Problem.of(ProblemCode.REPRICING_UNCONFIRMED)
                    .with("repricing", new Question(all, expected))
                    .refused();
              }
            });
  }

  private CompletableFuture<Void> addAll(@Nullable String cursor) {
    return call.ask(new OfficeQuery.SearchRestaurants("", cursor))
        .thenCompose(
            seen -> {
              CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
              for (OfficeQuery.RestaurantResult restaurant : seen.answer().items()) {
                done = done.thenCompose(before -> add(restaurant.id()));
              }
              String next = seen.answer().nextCursor();
              return next == null ? done : done.thenCompose(page -> addAll(next));
            });
  }

  private CompletableFuture<Void> add(String restaurantId) {
    return call.ask(new GetMarketplaceTerms(restaurantId))
        .thenCompose(
            terms ->
                reader
                    .orders(restaurantId, first, any -> true, Integer.MAX_VALUE, new ArrayList<>())
                    .thenCompose(
                        orders -> {
                          // The previous release's rows do not say when an order was sold.
                          int level =
                              orders.items().isEmpty()
                                  ? FeatureLevel.FLOOR
                                  : FeatureLevel.CONFIRMED_TERMS;
                          return call.whenOn(level)
                              .thenRun(() -> add(orders.items(), terms.answer().after(set)));
                        }));
  }

  /** An order has a row for its sale, and one for each later day with a refund. */
  private void add(List<OrderRow> rows, FoundMarketplaceTerms proposed) {
    Map<String, List<OrderRow>> byOrder = new LinkedHashMap<>();
    rows.forEach(row -> byOrder.computeIfAbsent(row.orderId(), id -> new ArrayList<>()).add(row));
    for (List<OrderRow> order : byOrder.values()) {
      OrderRow sale = order.get(0);
      if (sale.soldOn() != null) {
        continue;
      }
      LocalDate day = LocalDate.parse(sale.day());
      Shares now = order.stream().map(OrderRow::shares).reduce(Shares.ZERO, Shares::plus);
      Shares then = now.under(proposed.on(day, MarketplaceTerms.NONE), sale.hasPromisedPay());
      if (!then.equals(now)) {
        Change change =
            new Change(
                1,
                then.balancePence() - now.balancePence(),
                then.couriersPence() - now.couriersPence());
        all = all.plus(change);
        beforeToday = day.isBefore(call.today().date()) ? beforeToday.plus(change) : beforeToday;
      }
    }
  }
}
