package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.marketplace.CourierPay;
import grapevine.ordering.marketplace.DeliveryEarning;
import grapevine.ordering.state.CommittedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One restaurant's {@link Shares} over a period.
 *
 * @param lateOrders those that have changed their month after it had ended
 * @param lateBalancePence their part of the balance
 * @param couriers the public couriers, in the order of their ids
 * @param promisedPay true if a courier has earned a promised pay; else null
 */
@NullMarked
public record MarketplaceTakings(
    Shares shares,
    int lateOrders,
    long lateBalancePence,
    List<Courier> couriers,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
        @Nullable Boolean promisedPay) {
  public MarketplaceTakings {
    couriers = List.copyOf(couriers);
  }

  /**
   * What one order adds on one day.
   *
   * @param courierId the first of the earnings' couriers; null if there is none
   * @param soldOn the day of the sale; null if it is this day
   * @param earnings what the shares have for each public courier
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record OrderRow(
      String orderId,
      String number,
      String day,
      @Nullable String courierId,
      boolean late,
      Shares shares,
      @JsonView(FeatureLevel.Level13.class) @Nullable String soldOn,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonView(FeatureLevel.Level13.class)
          List<DeliveryEarning> earnings) {

    public OrderRow {
      earnings = earnings == null ? List.of() : List.copyOf(earnings);
    }

    public boolean hasPromisedPay() {
      return earnings.stream().anyMatch(DeliveryEarning::promised);
    }
  }

  /**
   * @param name null if the account is not known
   * @param owedPence what the operator owes the courier: the sum of these fees and tips
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Courier(
      String id,
      @Nullable String name,
      int deliveries,
      long feePence,
      long tipPence,
      long owedPence) {
    public Courier plus(Courier other) {
      return new Courier(
          id,
          name,
          deliveries + other.deliveries,
          feePence + other.feePence,
          tipPence + other.tipPence,
          owedPence + other.owedPence);
    }
  }

  /** Names are not cached, because an account can be deleted. */
  MarketplaceTakings named(FactReader facts) throws CommittedState.Outdated {
    List<Courier> named = new ArrayList<>();
    for (Courier it : couriers) {
      String name = facts.nameOf(it.id).orElse(null);
      named.add(new Courier(it.id, name, it.deliveries, it.feePence, it.tipPence, it.owedPence));
    }
    return new MarketplaceTakings(shares, lateOrders, lateBalancePence, named, promisedPay);
  }

  /** Adds up orders, or the takings of several days. Not thread-safe. */
  static final class Sum {
    private final Map<String, Courier> couriers = new TreeMap<>();
    private Shares shares = Shares.ZERO;
    private int lateOrders;
    private long lateBalancePence;
    private boolean hasPromisedPay;

    void add(OrderRow order) {
      Shares own = order.shares;
      shares = shares.plus(own);
      lateOrders += order.late ? 1 : 0;
      lateBalancePence += order.late ? own.balancePence() : 0;
      hasPromisedPay |= order.hasPromisedPay();
      for (DeliveryEarning earning : order.earnings) {
        CourierPay pay = earning.pay();
        int deliveries = earning.promised() ? 1 : own.deliveries();
        add(
            new Courier(
                earning.courierId(),
                null,
                deliveries,
                pay.feePence(),
                pay.tipPence(),
                pay.totalPence()));
      }
    }

    void add(MarketplaceTakings other) {
      shares = shares.plus(other.shares);
      lateOrders += other.lateOrders;
      lateBalancePence += other.lateBalancePence;
      hasPromisedPay |= other.promisedPay != null;
      other.couriers.forEach(this::add);
    }

    private void add(Courier courier) {
      couriers.merge(courier.id, courier, Courier::plus);
    }

    MarketplaceTakings takings() {
      return new MarketplaceTakings(
          shares,
          lateOrders,
          lateBalancePence,
          List.copyOf(couriers.values()),
          hasPromisedPay ? true : null);
    }
  }
}
