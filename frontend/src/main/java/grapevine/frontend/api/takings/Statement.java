package grapevine.frontend.api.takings;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.ordering.marketplace.TermsSchedule;
import grapevine.ordering.takings.MarketplaceTakings;
import grapevine.ordering.takings.Shares;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What one restaurant and the operator owe each other for a month.
 *
 * @param terms those of the month's first day, and each change within the month
 * @param couriers the public couriers who have delivered for it
 */
@NullMarked
record Statement(
    String restaurantId,
    String name,
    List<TermsSchedule.Period> terms,
    Shares shares,
    int lateOrders,
    long lateBalancePence,
    List<Courier> couriers) {
  /**
   * @param cashPence what the courier has collected for the month's orders, and not handed in
   * @param restaurantIds those whose statements have the courier's deliveries
   */
  record Courier(
      @JsonUnwrapped MarketplaceTakings.Courier totals,
      long cashPence,
      List<String> restaurantIds) {

    private Courier plus(Courier other) {
      List<String> both =
          Stream.concat(restaurantIds.stream(), other.restaurantIds.stream()).toList();
      return new Courier(totals.plus(other.totals), cashPence + other.cashPence, both);
    }
  }

  /** One row for each courier of these statements, in the order of their ids. */
  static List<Courier> couriersOf(List<Statement> statements) {
    Map<String, Courier> byId = new TreeMap<>();
    for (Statement statement : statements) {
      statement.couriers.forEach(it -> byId.merge(it.totals.id(), it, Courier::plus));
    }
    return List.copyOf(byId.values());
  }

  /** False if nothing was sold or refunded. */
  boolean hasAmounts() {
    return shares.hasAmounts() || !couriers.isEmpty() || lateOrders > 0;
  }
}
