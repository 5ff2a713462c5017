package grapevine.simulator.check;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderProgressReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import grapevine.protocol.MemberId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks invariant 30 for a replica manager's in-memory order cache: each cached order equals the
 * order rebuilt from its committed rows.
 */
final class OrderCacheChecker {
  /** The call ids of the facts of every order that any operation has named. */
  private final Map<CallId, List<CallId>> orders = new LinkedHashMap<>();

  /** Parsing is slow, so an order is folded again only when its rows have changed. */
  private record Folded(List<OperationRow> rows, Optional<OrderProgress> progress) {}

  private final Map<MemberId, Map<CallId, Folded>> last = new TreeMap<>();

  void add(Operation operation) {
    if (ReplicaOrdersModel.isOfAnOrder(operation)) {
      DerivedIds.callIdOf(operation.orderId())
          .ifPresent(order -> orders.computeIfAbsent(order, OrderProgressReader::factsOf));
    }
  }

  void requireSame(MemberId member, CommittedState state) throws CommittedState.Outdated {
    Map<CallId, Folded> known = last.computeIfAbsent(member, any -> new LinkedHashMap<>());
    OrderProgressReader reader = new OrderProgressReader(state);
    for (Map.Entry<CallId, List<CallId>> each : orders.entrySet()) {
      CallId order = each.getKey();
      Optional<OrderProgress> live = reader.live(order);
      if (live.isEmpty()) {
        continue;
      }
      List<OperationRow> rows = new ArrayList<>(state.orderAndEvents(order));
      for (CallId fact : each.getValue()) {
        state.operation(fact).ifPresent(rows::add);
      }
      Folded before = known.get(order);
      boolean isUnchanged = before != null && before.rows.equals(rows);
      Optional<OrderProgress> folded =
          isUnchanged ? before.progress : OrderProgress.of(order, rows);
      if (!live.equals(folded)) {
        throw new InvariantViolated(
            OrderIndexChecker.NAME, member + " keeps " + live + ", but its rows give " + folded);
      }
      // The two are equal, and the same object is quicker to compare.
      if (!isUnchanged) {
        known.put(order, new Folded(rows, live));
      }
    }
  }
}
