package grapevine.ordering.kitchens;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.kitchen.KitchenPresence;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTiming;
import grapevine.ordering.restaurants.AutoPause;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantEdit.SetAutoPause;
import grapevine.ordering.restaurants.RestaurantEdit.SetOutagePolicy;
import grapevine.ordering.restaurants.RestaurantKeys;
import grapevine.ordering.restaurants.RestaurantsWithProfile;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a restaurant's orders for now pause and resume. Only a change is written, as a
 * causal update, so each side of a network partition decides for itself.
 *
 * @param sinceMillis when this member began to listen for kitchens
 */
record AutoPauseRules(CommittedState state, long sinceMillis, long nowMillis) {
  static final long ABSENT_MILLIS = 120_000;

  private static final int EXPIRED_IN_A_ROW = 2;
  private static final int ORDERS_READ = 30;
  private static final int PAGE_ROWS = 1_000;

  /** The newest policy of each restaurant that has one. */
  Collection<SetOutagePolicy> policies() throws CommittedState.Outdated {
    return state.cached("outage-policies", this::readPolicies);
  }

  /**
   * The restaurants with a profile whose owners have chosen no policy, in the order of their ids.
   */
  Set<String> undecided() throws CommittedState.Outdated {
    Set<String> ids =
        new TreeSet<>(
            state.cached("restaurant-ids", () -> new RestaurantsWithProfile().ids(state)));
    policies().forEach(chosen -> ids.remove(chosen.restaurantId()));
    return ids;
  }

  /**
   * Empty if the restaurant's pause is as it should be.
   *
   * @param isLate whether one of its orders has waited long of late. Only then can one have expired
   */
  Optional<Update> change(SetOutagePolicy chosen, KitchenPresence.Times kitchen, boolean isLate)
      throws CommittedState.Outdated {
    String id = chosen.restaurantId();
    SetAutoPause last = lastChange(id);
    AutoPause reason =
        chosen.policy().pauseWithoutKitchen() ? reason(chosen, last, kitchen, isLate) : null;
    return reason == last.reason()
        ? Optional.empty()
        : Optional.of(update(new SetAutoPause(id, reason, nowMillis)));
  }

  SetAutoPause lastChange(String id) throws CommittedState.Outdated {
    return LastWriteRegisters.remembered(
            SetAutoPause.class, SetAutoPause.KIND, RestaurantEdit::restaurantId, id, state)
        .orElse(new SetAutoPause(id, null, KitchenPresence.NEVER));
  }

  private @Nullable AutoPause reason(
      SetOutagePolicy chosen, SetAutoPause last, KitchenPresence.Times kitchen, boolean isLate)
      throws CommittedState.Outdated {
    String id = chosen.restaurantId();
    if (last.reason() == AutoPause.UNANSWERED) {
      // A person ends this pause, unless an order was answered after all, as on another side.
      return lastExpiries(id).contains(0L) ? null : AutoPause.UNANSWERED;
    }
    if (last.reason() == AutoPause.NO_KITCHEN) {
      if (!kitchen.isConnected(nowMillis)) {
        return AutoPause.NO_KITCHEN;
      }
      return haveExpired(id, last.atMillis() - ABSENT_MILLIS) ? AutoPause.UNANSWERED : null;
    }
    // Whoever has turned the pause on, or has ended one, gets the full time to open the kitchen.
    long resetAtMillis = Math.max(chosen.atMillis(), last.atMillis());
    long absentSinceMillis = Math.max(kitchen.seenAtMillis(), Math.max(sinceMillis, resetAtMillis));
    if (nowMillis - absentSinceMillis >= ABSENT_MILLIS) {
      return AutoPause.NO_KITCHEN;
    }
    return isLate && haveExpired(id, resetAtMillis) ? AutoPause.UNANSWERED : null;
  }

  /** Whether the last two orders that the kitchen had to answer have expired, after this time. */
  private boolean haveExpired(String restaurantId, long afterMillis)
      throws CommittedState.Outdated {
    return lastExpiries(restaurantId).stream().filter(at -> at > afterMillis).count()
        == EXPIRED_IN_A_ROW;
  }

  /** For each of those two orders, as far as they are among the last, its {@link #expiryMillis}. */
  private List<Long> lastExpiries(String restaurantId) throws CommittedState.Outdated {
    List<Long> expiries = new ArrayList<>();
    for (OperationRow row : lastOrders(restaurantId, ListCursor.endOf(nowMillis))) {
      if (expiries.size() < EXPIRED_IN_A_ROW) {
        ifAboutKitchen(row).map(AutoPauseRules::expiryMillis).ifPresent(expiries::add);
      }
    }
    return expiries;
  }

  /** When the newest of its last orders that went unanswered has expired; 0 if none has. */
  long lastExpiryMillis(String restaurantId) throws CommittedState.Outdated {
    return state.cached(
        "last-expiry/" + restaurantId,
        () -> {
          long last = 0;
          for (OperationRow row : lastOrders(restaurantId, ListCursor.START)) {
            last = Math.max(last, ifAboutKitchen(row).map(AutoPauseRules::expiryMillis).orElse(0L));
          }
          return last;
        });
  }

  private List<OperationRow> lastOrders(String restaurantId, ListCursor after)
      throws CommittedState.Outdated {
    return state.newest(
        RowIndex.AUDIENCE,
        IndexKeys.ofRestaurant(restaurantId),
        OperationKind.ORDER,
        after,
        ORDERS_READ);
  }

  private Optional<OrderReader.Found> ifAboutKitchen(OperationRow order)
      throws CommittedState.Outdated {
    return OrderReader.once(state)
        .find(DerivedIds.orderId(Hash128.of(order.callId())))
        .filter(AutoPauseRules::tellsOfKitchen);
  }

  /** 0 if it has not expired. */
  private static long expiryMillis(OrderReader.Found found) {
    return found.exactStatus() == OrderStatus.EXPIRED
        ? found.order().answerFromMillis() + OrderTiming.ANSWER_MILLIS_MAX
        : 0;
  }

  /** An order says nothing if it still waits, was never paid, was cancelled, or came from staff. */
  private static boolean tellsOfKitchen(OrderReader.Found found) {
    OrderStatus status = found.exactStatus();
    return status != OrderStatus.PLACED
        && status != OrderStatus.CANCELLED_BY_CUSTOMER
        && found.placed().channel() == Channel.ONLINE
        && !found.order().isHidden();
  }

  /** Its Lamport timestamp is above all that was executed here, so it replaces what was read. */
  private Update update(SetAutoPause change) {
    byte[] json = Json.bytes(change);
    Hash128 hash = Hash128.of("grapevine/call/auto-pause/1", json);
    long lamport = state.timestamps().lamport() + 1;
    Token seen = new Token(state.timestamps().value(), List.of(), lamport);
    return new Update(hash.toCallId(), seen, lamport, hash.low(), Payload.of(json));
  }

  private Collection<SetOutagePolicy> readPolicies() throws CommittedState.Outdated {
    Map<String, SetOutagePolicy> newest = new TreeMap<>();
    ListCursor after = ListCursor.START;
    while (true) {
      List<OperationRow> rows =
          state.newest(
              RowIndex.AUDIENCE,
              RestaurantKeys.outagePolicies(),
              SetOutagePolicy.KIND,
              after,
              PAGE_ROWS);
      for (OperationRow row : rows) {
        row.as(SetOutagePolicy.class).ifPresent(it -> newest.putIfAbsent(it.restaurantId(), it));
        after = ListCursor.at(row);
      }
      if (rows.size() < PAGE_ROWS) {
        return List.copyOf(newest.values());
      }
    }
  }
}
