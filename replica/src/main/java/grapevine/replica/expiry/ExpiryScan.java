package grapevine.replica.expiry;

import grapevine.common.Rendezvous;
import grapevine.database.DamagedRecordException;
import grapevine.ordering.Timing;
import grapevine.ordering.answer.UnansweredOrders;
import grapevine.ordering.answer.UnansweredOrders.Unanswered;
import grapevine.ordering.state.PlacedOrder;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaReport;
import grapevine.protocol.Update;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds orders that nobody has answered in time, and makes the updates that expire them. The call
 * id and the time in an update are derived from the order, so the same update from several replica
 * managers counts only once. Normally, one replica manager makes it, chosen by a hash. The others
 * make it only after a minute of grace.
 *
 * <p>An order that arrives late, behind newer ones, waits until those are due. It expires at the
 * latest ten minutes after its arrival.
 */
public final class ExpiryScan {
  public static final long GRACE_MILLIS = TimeUnit.MINUTES.toMillis(1);

  /** Orders that were due before this do not expire any more. */
  static final long LOOK_BACK_MILLIS = TimeUnit.DAYS.toMillis(1);

  static final int ROWS_AT_ONCE = 500;

  /**
   * How many orders with a time in the future are set aside. They are orders for later, or come
   * from front ends whose clocks are ahead, and must not delay the orders after them.
   */
  private static final int EARLY_MAX = 100_000;

  private static final Logger LOG = LoggerFactory.getLogger(ExpiryScan.class);

  private final UnansweredOrders orders;
  private final boolean isForOthers;
  private final ArrayDeque<PlacedOrder> early = new ArrayDeque<>();
  private long position = -1;
  // The time of the order at which the scan has stopped, because it was not due yet.
  private long awaitedMillis = Long.MIN_VALUE;

  /**
   * @param isForOthers whether it also makes updates that others should have made a while ago
   */
  ExpiryScan(UnansweredOrders orders, boolean isForOthers) {
    this.orders = orders;
    this.isForOthers = isForOthers;
  }

  /**
   * The result of one step.
   *
   * @param isAll whether nothing else is due now
   */
  record Step(List<Update> updates, boolean isAll) {}

  /** Checks the next orders. */
  Step step(ReplicaReport report, long nowMillis) {
    long age = UnansweredOrders.ANSWER_MILLIS_MAX + (isForOthers ? GRACE_MILLIS : 0);
    if (position < 0) {
      // Orders for later can have been placed long ago. After a restart, the slower of the two
      // scans finds them.
      long ahead = isForOthers ? Timing.AHEAD_MILLIS_MAX : 0;
      position = orders.before(nowMillis - LOOK_BACK_MILLIS - ahead);
    }
    List<PlacedOrder> due = new ArrayList<>();
    takeEarly(due, nowMillis - age);
    // If the clock was set back past the awaited order, that order must be set aside.
    boolean isWaiting = awaitedMillis > nowMillis - age && awaitedMillis <= nowMillis;
    long upTo = isWaiting ? position : Math.min(orders.newest(), position + ROWS_AT_ONCE);
    boolean isAll = upTo < position + ROWS_AT_ONCE;
    for (PlacedOrder placed : orders.between(position, upTo)) {
      if (placed.dueAtMillis() > nowMillis && early.size() < EARLY_MAX) {
        early.add(placed);
      } else if (placed.dueAtMillis() > nowMillis - age) {
        upTo = placed.sequence() - 1;
        awaitedMillis = placed.dueAtMillis();
        isAll = true;
        break;
      } else if (placed.dueAtMillis() > nowMillis - LOOK_BACK_MILLIS) {
        due.add(placed);
      }
    }
    position = upTo;
    List<Update> updates = new ArrayList<>();
    for (PlacedOrder placed : due) {
      if (isForOthers || isMine(placed.orderId(), report)) {
        find(placed).ifPresent(order -> updates.add(order.expiry()));
      }
    }
    return new Step(updates, isAll);
  }

  private void takeEarly(List<PlacedOrder> due, long untilMillis) {
    for (int left = early.size(); left > 0; left--) {
      PlacedOrder next = early.remove();
      (next.dueAtMillis() > untilMillis ? early : due).add(next);
    }
  }

  private Optional<Unanswered> find(PlacedOrder placed) {
    try {
      return orders.find(placed.callId());
    } catch (DamagedRecordException e) {
      // The scrubber repairs the row. Meanwhile, another replica manager expires the order.
      LOG.warn("{} cannot be read, so it does not expire here: {}", placed.orderId(), e.toString());
      return Optional.empty();
    }
  }

  /**
   * Whether this replica manager has the highest hash for the order among the active members.
   * Replica managers that know the same members choose the same one.
   */
  static boolean isMine(String orderId, ReplicaReport report) {
    List<MemberId> active =
        report.members().stream()
            .filter(member -> member.state() == Member.State.ACTIVE)
            .map(Member::id)
            .toList();
    Optional<MemberId> chosen =
        Rendezvous.ranked("grapevine/expiry/1", orderId, active).stream().findFirst();
    return chosen.isEmpty() || chosen.get().equals(report.member());
  }
}
