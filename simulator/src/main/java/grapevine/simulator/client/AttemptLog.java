package grapevine.simulator.client;

import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderStatus;
import grapevine.protocol.FrontEndInput;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.history.ObservedOrder;
import grapevine.simulator.history.StatusPrecedence;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Records all attempts at all writes. Each attempt has a unique time in milliseconds, which
 * identifies it in the answers of replica managers. In the simulation, an order's price is derived
 * from the time of the attempt that placed it.
 */
final class AttemptLog {
  private static final long FIRST_MILLIS = 1_700_000_000_000L;

  // The keys are times in the format of the answers.
  private final TreeMap<String, Try> tries = new TreeMap<>();
  private long lastMillis;

  private record Try(ClientWrite write, long millis) {}

  /** Returns the call for a new try, with a unique time. */
  LongFunction<FrontEndInput> newTry(ClientWrite write, Token token, long nowMicros) {
    lastMillis = Math.max(lastMillis + 1, FIRST_MILLIS + nowMicros);
    tries.put(Rfc3339.ofMillis(lastMillis), new Try(write, lastMillis));
    Payload facts = write.facts(lastMillis);
    return call ->
        new FrontEndInput.Update(call, write.callId(), token, write.requestHash(), facts);
  }

  /** Prices change every millisecond, so that two tries of one write have different facts (R10). */
  static long priceAt(long millis) {
    return 1000 + millis % 977;
  }

  ObservedOrder seen(Order order) {
    List<String> ids = new ArrayList<>();
    OrderStatus status = OrderStatus.PLACED;
    for (Order.Event event : order.events()) {
      Try found = tries.get(event.at());
      if (found == null) {
        ids.add("an unknown write of " + event.at());
      } else if (found.write.channel() == Channel.ONLINE || !event.status().equals("PLACED")) {
        // A telephone order is one write with two events.
        ids.add(found.write.id());
        status = StatusPrecedence.higher(status, found.write.target());
      }
    }
    Try placed = tries.get(order.placedAt());
    if (placed != null && order.totalPence() != priceAt(placed.millis)) {
      throw new InvariantViolated("wrong-body", order.id() + " has the price of another try");
    }
    if (!order.status().equals(status.publicName())) {
      throw new InvariantViolated(
          "wrong-status", order.id() + " is " + order.status() + " after " + ids);
    }
    return new ObservedOrder(order.id(), status, order.note(), ids);
  }
}
