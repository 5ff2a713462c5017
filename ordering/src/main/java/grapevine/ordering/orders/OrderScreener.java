package grapevine.ordering.orders;

import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.limits.Block;
import grapevine.ordering.limits.BlockList;
import grapevine.ordering.limits.UnpaidLimits;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies a restaurant's blocks and limits to a customer's order. It reads no more list entries
 * than the limits allow, however many orders are open.
 */
@NullMarked
public record OrderScreener(FactReader facts, OrderReader orders, RestaurantReader restaurants) {
  /**
   * In the demo, placing an order needs no further query until somebody sets a limit or a block.
   */
  static boolean isNeededAt(String restaurantId, FactReader facts) throws CommittedState.Outdated {
    return !facts.isDemo()
        || !UnpaidLimits.of(restaurantId, facts).equals(UnpaidLimits.NONE)
        || !BlockList.of(restaurantId, facts).blocks().isEmpty();
  }

  public Answer answer(LimitQuery.GetLimitsAndBlocks get) throws CommittedState.Outdated {
    String id = get.restaurantId();
    return restaurants.card(id).isEmpty()
        ? BuiltInCatalogueSearch.restaurantUnknown()
        : new LimitQuery.FoundLimitsAndBlocks(UnpaidLimits.of(id, facts), BlockList.of(id, facts));
  }

  public Answer answer(LimitQuery.GetOrderSource get) throws CommittedState.Outdated {
    return new LimitQuery.FoundOrderSource(
        progress(get.orderId())
            .map(order -> order.placed().facts())
            .map(PlaceOrder::source)
            .orElse(null));
  }

  public Answer answer(LimitQuery.ScreenOrder asked) throws CommittedState.Outdated {
    String restaurantId = asked.restaurantId();
    UnpaidLimits limits = UnpaidLimits.of(restaurantId, facts);
    boolean isStaff = facts.permits(asked.viewer(), Permission.COOK, restaurantId);
    OrderSource source = isStaff ? null : sourceOf(asked);
    // A retry must get its order, even if the limit has been reached since.
    if (source == null || hasTakenStep(asked.orderId(), asked.step())) {
      return new LimitQuery.Screened(source, null, List.of(), List.of(), limits, null);
    }
    List<String> known = new ArrayList<>();
    for (String orderId : asked.recentOrderIds()) {
      if (hasTakenStep(orderId, asked.step())) {
        known.add(orderId);
      }
    }
    return new LimitQuery.Screened(
        source,
        refusal(asked, source, limits),
        counts(asked, source, limits),
        known,
        limits,
        restaurants
            .find(restaurantId)
            .map(found -> found.kitchen().profile())
            .map(RestaurantProfile::phone)
            .orElse(null));
  }

  private OrderSource sourceOf(LimitQuery.ScreenOrder asked) throws CommittedState.Outdated {
    CustomerHistory.Standing standing =
        new CustomerHistory(orders, asked.viewer().customerId(), asked.restaurantId()).standing();
    CustomerMark mark = null;
    if (standing.hasMissedOne()) {
      mark = CustomerMark.NOT_COLLECTED;
    } else if (!standing.isRegular()) {
      String number = asked.number();
      boolean isNumberMarked =
          number != null
              && !listed(UnpaidList.ofNotCollected(asked.restaurantId(), number), 1).isEmpty();
      mark = isNumberMarked ? CustomerMark.NUMBER_NOT_COLLECTED : CustomerMark.FIRST_ORDER;
    }
    return new OrderSource(asked.number(), asked.network(), standing.isRegular(), mark);
  }

  private LimitQuery.@Nullable Refusal refusal(
      LimitQuery.ScreenOrder asked, OrderSource source, UnpaidLimits limits)
      throws CommittedState.Outdated {
    Optional<Block.Mode> block =
        BlockList.of(asked.restaurantId(), facts)
            .modeFor(
                asked.viewer().customerId(),
                source.regular() ? null : source.number(),
                source.regular() ? null : source.network(),
                asked.atMillis());
    if (block.equals(Optional.of(Block.Mode.REFUSE))) {
      return LimitQuery.Refusal.BLOCKED;
    }
    if (asked.step() == LimitQuery.Step.PLACE_TO_PAY_ONLINE) {
      return null;
    }
    if (block.isPresent()) {
      return LimitQuery.Refusal.BLOCKED_AT_DOOR;
    }
    return limits.allowsAtDoor(asked.totalPence()) ? null : LimitQuery.Refusal.TOTAL_TOO_LARGE;
  }

  private List<LimitQuery.Count> counts(
      LimitQuery.ScreenOrder asked, OrderSource source, UnpaidLimits limits)
      throws CommittedState.Outdated {
    boolean awaitsPayment = asked.step() == LimitQuery.Step.PLACE_TO_PAY_ONLINE;
    List<LimitQuery.Count> counts = new ArrayList<>();
    for (UnpaidList list :
        UnpaidList.of(asked.restaurantId(), asked.viewer().customerId(), source, awaitsPayment)) {
      Integer limit = list.shared().limitIn(limits);
      if (limit != null) {
        counts.add(new LimitQuery.Count(list, limit, listed(list.key(), limit)));
      }
    }
    return counts;
  }

  /** A step to the door is not taken while the order awaits an online payment. */
  private boolean hasTakenStep(String orderId, LimitQuery.Step step)
      throws CommittedState.Outdated {
    return progress(orderId)
        .filter(
            order ->
                step == LimitQuery.Step.PLACE_TO_PAY_ONLINE
                    || order.status() != OrderStatus.AWAITING_PAYMENT)
        .isPresent();
  }

  private Optional<OrderProgress> progress(String orderId) throws CommittedState.Outdated {
    Optional<CallId> id = DerivedIds.callIdOf(orderId);
    return id.isEmpty()
        ? Optional.empty()
        : new OrderProgressReader(facts.committed()).find(id.get());
  }

  private List<String> listed(long list, int limit) throws CommittedState.Outdated {
    return facts.committed().listed(WorkListRange.all(list), limit).stream()
        .map(WorkListEntry::orderId)
        .toList();
  }
}
