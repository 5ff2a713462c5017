package grapevine.ordering.kitchens;

import grapevine.common.Hash128;
import grapevine.common.RendezvousRanking;
import grapevine.common.kitchen.KitchenPresence;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.OutagePolicy;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.RestaurantCaches;
import grapevine.ordering.restaurants.RestaurantEdit.SetOutagePolicy;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.CallId;
import grapevine.protocol.MemberId;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One member's watch over the kitchens. It finds the orders that wait for an absent kitchen, and
 * the restaurants that must pause or resume. It needs no majority: of the members that hear each
 * other, the one with the highest hash for a restaurant acts. Not thread-safe.
 */
public final class KitchenMonitor {
  /** How long an order waits, and its kitchen is absent, before the owner is alerted. */
  public static final long ALERT_MILLIS = 70_000;

  /** The least time between a restaurant's alerts. One alert stands for all orders that wait. */
  static final long ALERTS_APART_MILLIS = 30_000;

  /** Longer than an order can wait before it expires, even if the member in charge is down. */
  private static final long LATE_MILLIS = 15 * 60_000;

  private static final long LATELY_MILLIS = 7 * 24 * 3_600_000L;
  private static final int UNDECIDED_MAX = 200;
  private static final int ORDERS_MAX = 5_000;
  private static final RendezvousRanking TURNS = new RendezvousRanking("grapevine/kitchens/1", 1);

  private final MemberId me;
  private final KitchenPresence presence;

  // An order leaves these when it no longer waits. The value is the id of the order's restaurant.
  private Map<CallId, String> waiting = new LinkedHashMap<>();
  private final Set<CallId> alerted = new HashSet<>();

  // By restaurant: when it last had an order that waited long, and when it was last alerted.
  private final Map<String, Long> lateAtMillis = new TreeMap<>();
  private final Map<String, Long> alertedAtMillis = new TreeMap<>();

  // By restaurant whose owner has not chosen: the default policy, dated when it was first seen
  // here.
  private final Map<String, SetOutagePolicy> defaults = new TreeMap<>();
  private long sinceMillis = Long.MAX_VALUE;

  /** An order that waits for its kitchen. */
  public record Alert(String restaurantId, String orderId) {}

  /**
   * @param pauses the updates to make. What is not made is found again
   * @param alerts to send, and then to report with {@link #alerted}
   */
  public record Findings(List<Update> pauses, List<Alert> alerts) {}

  public KitchenMonitor(MemberId me, KitchenPresence presence) {
    this.me = me;
    this.presence = presence;
  }

  /**
   * @param heard the active members that this one hears, with itself
   */
  public Findings look(CommittedState state, List<MemberId> heard, long nowMillis)
      throws CommittedState.Outdated {
    sinceMillis = Math.min(sinceMillis, nowMillis);
    readWaitingOrders(state, nowMillis);
    AutoPauseRules rules = new AutoPauseRules(state, sinceMillis, nowMillis);
    List<Update> pauses = new ArrayList<>();
    for (SetOutagePolicy chosen : policiesInForce(rules)) {
      String id = chosen.restaurantId();
      if (isMine(id, heard)) {
        rules.change(chosen, presence.of(id), lateAtMillis.containsKey(id)).ifPresent(pauses::add);
      }
    }
    return new Findings(pauses, alerts(heard, nowMillis));
  }

  /** Notes that an alert has gone out, for all orders that were waiting at the last look. */
  public void alerted(String restaurantId) {
    waiting.forEach(
        (order, restaurant) -> {
          if (restaurant.equals(restaurantId)) {
            alerted.add(order);
          }
        });
  }

  /** The restaurants that would take orders for now if their kitchens were there. */
  public static List<Restaurant> paused(CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    AutoPauseRules rules = new AutoPauseRules(state, nowMillis, nowMillis);
    Set<String> ids = rules.undecided();
    rules.policies().forEach(chosen -> ids.add(chosen.restaurantId()));
    List<Restaurant> paused = new ArrayList<>();
    for (String id : ids) {
      if (rules.lastChange(id).reason() != null) {
        paused.addAll(restaurant(id, state));
      }
    }
    return paused.stream().filter(restaurant -> restaurant.isOpenAt(nowMillis)).toList();
  }

  /**
   * The restaurants that have lately lost an order to expiry, and that do not pause although their
   * owners have never chosen that. It looks at no more than {@value #UNDECIDED_MAX} that have not
   * chosen.
   *
   * @param isKnown by id: whether it was found before, so that later orders do not hide it
   */
  public static List<Restaurant> losingOrders(
      CommittedState state, long nowMillis, Predicate<String> isKnown)
      throws CommittedState.Outdated {
    AutoPauseRules rules = new AutoPauseRules(state, nowMillis, nowMillis);

    List<Restaurant> losing = new ArrayList<>();
    for (String id : rules.undecided().stream().limit(UNDECIDED_MAX).toList()) {
      if (!OutagePolicy.byDefault(id, state).pauseWithoutKitchen()
          && (isKnown.test(id) || rules.lastExpiryMillis(id) > nowMillis - LATELY_MILLIS)) {
        losing.addAll(restaurant(id, state));
      }
    }
    return losing;
  }

  private static List<Restaurant> restaurant(String id, CommittedState state)
      throws CommittedState.Outdated {
    return state.cached("without-menu/" + id, () -> readRestaurant(id, state));
  }

  private static List<Restaurant> readRestaurant(String id, CommittedState state)
      throws CommittedState.Outdated {
    BuiltInCatalogue catalogue = BuiltInCatalogueSearch.of(false).in(state).catalogue();
    return new RestaurantReader(state, new RestaurantCaches(), catalogue)
        .find(id).map(found -> found.restaurant().withoutMenu()).stream().toList();
  }

  /** A default counts as a choice of just now, so a new restaurant has time to open its kitchen. */
  private List<SetOutagePolicy> policiesInForce(AutoPauseRules rules)
      throws CommittedState.Outdated {
    Set<String> undecided = rules.undecided();
    defaults.keySet().retainAll(undecided);
    for (String id : undecided) {
      OutagePolicy policy = OutagePolicy.byDefault(id, rules.state());
      if (!defaults.containsKey(id) || !defaults.get(id).policy().equals(policy)) {
        defaults.put(id, new SetOutagePolicy(id, policy, rules.nowMillis()));
      }
    }
    List<SetOutagePolicy> all = new ArrayList<>(rules.policies());
    all.addAll(defaults.values());
    return all;
  }

  private boolean isMine(String restaurantId, List<MemberId> heard) {
    return TURNS.isFirst(me, restaurantId, heard);
  }

  private void readWaitingOrders(CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    List<WorkListEntry> late =
        lateIn(IndexKeys.ofUnanswered(), nowMillis - LATE_MILLIS, state, nowMillis);
    List<WorkListEntry> fresh =
        late.stream().filter(it -> !waiting.containsKey(it.order())).toList();
    Map<CallId, String> restaurants = restaurantsOf(fresh, state, nowMillis);
    Map<CallId, String> stillWaiting = new LinkedHashMap<>();
    for (WorkListEntry entry : late) {
      String id = waiting.getOrDefault(entry.order(), restaurants.get(entry.order()));
      if (id != null) {
        stillWaiting.put(entry.order(), id);
        lateAtMillis.put(id, nowMillis);
      }
    }
    waiting = stillWaiting;
    alerted.retainAll(waiting.keySet());
    lateAtMillis.values().removeIf(at -> nowMillis - at > LATE_MILLIS);
  }

  /**
   * The list of unanswered orders names no restaurants. So this reads one order, and then its
   * restaurant's board, which lists the others and is much cheaper to read than they are.
   *
   * @param orders the newest first
   * @return lacks the orders that this release cannot read
   */
  private static Map<CallId, String> restaurantsOf(
      List<WorkListEntry> orders, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    Map<CallId, String> restaurants = new HashMap<>();
    Set<String> boardsRead = new HashSet<>();
    for (WorkListEntry entry : orders) {
      Optional<OrderReader.Found> found =
          restaurants.containsKey(entry.order())
              ? Optional.empty()
              : OrderReader.once(state).find(entry.orderId());
      if (found.isPresent()) {
        String id = found.get().placed().restaurantId();
        restaurants.put(entry.order(), id);
        if (boardsRead.add(id)) {
          long oldestMillis = orders.get(orders.size() - 1).atMillis();
          lateIn(IndexKeys.ofRestaurant(id), oldestMillis, state, nowMillis)
              .forEach(other -> restaurants.put(other.order(), id));
        }
      }
    }
    return restaurants;
  }

  /** The entries of a list that have waited long enough for an alert, the newest first. */
  private static List<WorkListEntry> lateIn(
      long list, long oldestMillis, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    ListCursor newest = ListCursor.endOf(nowMillis - ALERT_MILLIS);
    return state.listed(new WorkListRange(list, newest, oldestMillis, true), ORDERS_MAX);
  }

  private List<Alert> alerts(List<MemberId> heard, long nowMillis) {
    alertedAtMillis.values().removeIf(at -> nowMillis - at >= ALERTS_APART_MILLIS);
    List<Alert> alerts = new ArrayList<>();
    Set<String> checked = new HashSet<>(alertedAtMillis.keySet());
    waiting.forEach(
        (order, id) -> {
          boolean isFirstNew = !alerted.contains(order) && checked.add(id);
          if (isFirstNew && isAbsent(id, nowMillis) && isMine(id, heard)) {
            alertedAtMillis.put(id, nowMillis);
            alerts.add(new Alert(id, DerivedIds.orderId(Hash128.of(order))));
          }
        });
    return alerts;
  }

  /** After a start, a kitchen needs some time to connect again. */
  private boolean isAbsent(String restaurantId, long nowMillis) {
    return nowMillis - presence.of(restaurantId).seenAtMillis() >= ALERT_MILLIS
        && nowMillis - sinceMillis >= KitchenPresence.CONNECTED_MILLIS;
  }
}
