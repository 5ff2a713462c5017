package grapevine.replica.expiry;

import grapevine.common.upkeep.DateGuard;
import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.orders.OrderTiming;
import grapevine.ordering.orders.UnansweredOrders;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.protocol.CallId;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Expires unanswered orders that a wrong clock has dated further ahead than anybody can order. They
 * would otherwise stay on the kitchen's board for years. The kitchen gets its usual time to answer,
 * counted from when this scan first sees the order. Not thread-safe.
 */
@NullMarked
final class FutureOrderScan {
  private static final long IMPOSSIBLE_MILLIS =
      OrderTiming.AHEAD_MILLIS_MAX + DateGuard.JUMP_MAX.toMillis();

  private final UnansweredOrders orders;
  private Map<CallId, Long> firstSeenMillis = new HashMap<>();

  FutureOrderScan(UnansweredOrders orders) {
    this.orders = orders;
  }

  /** Finds nothing while the date is doubted, because then the orders may be right. */
  List<Update> step(TrustedDate date) {
    ListCursor from = ListCursor.endOf(date.millis() + IMPOSSIBLE_MILLIS);
    List<WorkListEntry> future =
        date.isDoubted()
            ? List.of()
            : orders.due(from, Long.MAX_VALUE, OrderExpiryScan.ROWS_AT_ONCE);
    Map<CallId, Long> seen = new HashMap<>();
    List<Update> updates = new ArrayList<>();
    for (WorkListEntry placed : future) {
      long sinceMillis = firstSeenMillis.getOrDefault(placed.order(), date.millis());
      if (date.millis() - sinceMillis < UnansweredOrders.ANSWER_MILLIS_MAX) {
        seen.put(placed.order(), sinceMillis);
      } else {
        orders.find(placed.order()).ifPresent(order -> updates.add(order.expiry()));
      }
    }
    firstSeenMillis = seen;
    return updates;
  }
}
