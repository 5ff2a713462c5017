package grapevine.simulator.world;

import grapevine.ordering.orders.UnansweredOrders.Unanswered;
import grapevine.protocol.Input;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.Update;
import grapevine.simulator.check.InvariantViolated;
import java.util.TreeMap;

/**
 * The calls that a replica manager has not answered yet. It gives them numbers of its own, and
 * answers each exactly once.
 */
final class PendingCalls {
  /** The front end and connection that a call came from. After a restart the epoch differs. */
  record Origin(FrontEndMachine frontEnd, int epoch, int connection, long call) {
    /** A call that the replica manager made itself. Nobody waits for the answer. */
    static final Origin OWN = new Origin(null, 0, 0, 0);

    boolean isOwn() {
      return frontEnd == null;
    }
  }

  private static final int OWN_TICKS = 500;

  private final TreeMap<Long, Origin> waiting = new TreeMap<>();
  private long last;

  long newNumber() {
    return ++last;
  }

  /** Returns the call that lets an order expire. Only the time is simulated, the update is real. */
  static ReplicaMachine.Arrival expiry(Unanswered order) {
    return new ReplicaMachine.Arrival(
        new Input.Call(new ReplicaCall.UpdateCall(0, order.expiry(), OWN_TICKS)), Origin.OWN);
  }

  static ReplicaMachine.Arrival forced(Update update) {
    return new ReplicaMachine.Arrival(
        new Input.Call(new ReplicaCall.ForcedCall(0, update, OWN_TICKS)), Origin.OWN);
  }

  Input numbered(ReplicaMachine.Arrival arrival) {
    if (arrival.origin() != null && arrival.input() instanceof Input.Call call) {
      long number = newNumber();
      waiting.put(number, arrival.origin());
      return new Input.Call(call.call().withCall(number));
    }
    return arrival.input();
  }

  Origin remove(ReplicaReply reply) {
    Origin origin = waiting.remove(reply.call());
    if (origin == null) {
      throw new InvariantViolated("one-reply", "a second reply, or one without a call: " + reply);
    }
    return origin;
  }

  /** Forgets all calls, because the process died. */
  void clear() {
    waiting.clear();
  }
}
