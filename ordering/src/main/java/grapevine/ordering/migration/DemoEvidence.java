package grapevine.ordering.migration;

import grapevine.common.migration.ReleasedLevel;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.places.OpenDataFetchUpdate;
import grapevine.ordering.restaurants.CatalogueFact;
import grapevine.ordering.restaurants.RestaurantsWithProfile;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Whether a cluster's data is that of the demo. Below feature level 8 the data does not say, so
 * this is inferred from the traces that the option {@code --catalogue} has left. An operator may
 * have changed that option, so the newest orders count for more than how the cluster began.
 *
 * @param isCertain false if a cluster that runs the other way could have the same data
 * @param reason a clause for an operator, such as "it was created without the demo"
 */
public record DemoEvidence(boolean isDemo, boolean isCertain, String reason) {
  private static final int ORDERS = 20;
  private static final int PAGE_ROWS = 1_000;
  private static final int ROWS_MAX = 100_000;

  /** The retention period that those releases gave a new cluster without the demo. */
  private static final int RETENTION_MONTHS = 13;

  /** The result depends only on the rows and their sequence, so copies of a backup agree on it. */
  public static DemoEvidence in(CommittedState state) throws CommittedState.Outdated {
    Optional<CatalogueFact> stored = CatalogueFact.in(state);
    if (stored.isPresent()) {
      return new DemoEvidence(stored.get().demo(), true, "its data says so");
    }
    SettingsFact settings = SettingsFact.in(state);
    if (!settings.admits(Region.byDefault())) {
      return real("its country is " + settings.region().country() + ", and the demo is British");
    }
    boolean beganReal = beganWithoutDemo(state);
    for (PlaceOrder order : newestOrders(state)) {
      Optional<DemoEvidence> evidence = of(order, settings, beganReal);
      if (evidence.isPresent()) {
        return evidence.get();
      }
    }
    if (beganReal) {
      return real("it was created without the demo");
    }
    return new RestaurantsWithProfile().ids(state).stream().anyMatch(DerivedIds::isOwnRestaurant)
        ? new DemoEvidence(
            false,
            false,
            "it has a restaurant of its own, and no recent order is from an invented one")
        : new DemoEvidence(true, false, "it has no restaurant of its own");
  }

  /** Whether only a cluster without the demo can have this data. */
  public boolean rulesOutDemo() {
    return isCertain && !isDemo;
  }

  private static Optional<DemoEvidence> of(
      PlaceOrder order, SettingsFact settings, boolean beganReal) {
    String id = order.restaurantId();
    if (!DerivedIds.isOwnRestaurant(id) && !OpenDataFetchUpdate.RestaurantFound.isId(id)) {
      return Optional.of(
          new DemoEvidence(true, true, "a recent order is from the invented restaurant " + id));
    }
    boolean hasDefaultFee =
        settings.beganEmpty()
            && settings.chosen().serviceFee() == null
            && order.service() == FulfilmentType.DELIVERY
            && order.subtotalPence() > 0;
    if (hasDefaultFee && order.serviceFeePence() == 0) {
      return Optional.of(real("a recent delivery has no service fee, which the demo charges"));
    }
    // A real shop has the demo's fee only by accident, such as a restore by an earlier release.
    return hasDefaultFee && !beganReal
        ? Optional.of(new DemoEvidence(true, true, "a recent delivery has the demo's service fee"))
        : Optional.empty();
  }

  /** A new cluster's first forced update differs without the demo, and its decision is kept. */
  private static boolean beganWithoutDemo(CommittedState state) throws CommittedState.Outdated {
    FactReader facts = new FactReader(state, false);
    for (int level = ReleasedLevel.LEVEL_6.number(); level <= FeatureLevel.KNOWN; level++) {
      Boolean needsRegion = level == ReleasedLevel.LEVEL_6.number() ? null : true;
      var rise = new RaiseFeatureLevel(level, true, RETENTION_MONTHS, needsRegion);
      if (facts.isDecided(rise.toUpdate().callId())) {
        return true;
      }
    }
    return false;
  }

  private static List<PlaceOrder> newestOrders(CommittedState state)
      throws CommittedState.Outdated {
    List<PlaceOrder> orders = new ArrayList<>();
    long oldest = Math.max(0, state.sequence() - ROWS_MAX);
    for (long upTo = state.sequence(); upTo > oldest && orders.size() < ORDERS; upTo -= PAGE_ROWS) {
      long after = Math.max(oldest, upTo - PAGE_ROWS);
      for (OperationRow row : state.between(after, upTo, List.of(OperationKind.ORDER))) {
        // An erasure gives an old order a new sequence number.
        if (!row.isErased()) {
          row.as(PlaceOrder.class).ifPresent(orders::add);
        }
      }
    }
    return orders.stream()
        .sorted(
            Comparator.comparingLong(PlaceOrder::placedAtMillis)
                .thenComparing(PlaceOrder::orderId)
                .reversed())
        .limit(ORDERS)
        .toList();
  }

  private static DemoEvidence real(String reason) {
    return new DemoEvidence(false, true, reason);
  }
}
