package grapevine.frontend.cluster;

import grapevine.common.link.LinkMessage;
import grapevine.protocol.ReplicaCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Decides when queued messages are sent to the replica managers. Each network frame has a fixed
 * overhead, and a frame with updates also causes disk syncs and gossip at every member, so a busy
 * front end sends its calls in batches. Used only inside the event loop.
 *
 * <p>A replica manager in the same process gets its copy of a call at once. The other copy then
 * waits for a whole batch, even after a quiet time. By then gossip has usually brought the update,
 * so the peer makes no second record of it, and the standby copy of a query shares its frame with
 * its cancel.
 */
final class SendQueue {
  /** With this many open streams, processor time is scarcer than a few milliseconds. */
  static final int BUSY_STREAMS = 200;

  static final int BATCH_TICKS = 2;

  /**
   * From this many calls in a tick on, queries are batched too, and batches last longer. Below it,
   * the queries that come before an update would each add the wait for a batch.
   */
  static final int HEAVY_CALLS = 16;

  /** Also for the copies that follow a local one. */
  static final int LONG_BATCH_TICKS = 3;

  /** The load is measured over this many ticks, so that one burst changes nothing. */
  static final int WINDOW_TICKS = 50;

  private final BiConsumer<String, List<LinkMessage>> link;
  private final String local;
  private final Map<String, List<LinkMessage>> prompt = new TreeMap<>();
  private final Map<String, List<LinkMessage>> batched = new TreeMap<>();
  private final Map<String, List<LinkMessage>> cancels = new TreeMap<>();
  private int batchTicks;

  /** When the last batch left. With a local replica manager, when the next one began. */
  private long batchTick = -LONG_BATCH_TICKS;

  private boolean wasBatchEmpty = true;
  private long cancelsTick;
  private long windowTick;
  private int windowCalls;
  private boolean isHeavy;

  /**
   * @param local the replica manager in this process, whose messages need no frame and never wait
   */
  SendQueue(BiConsumer<String, List<LinkMessage>> link, Optional<String> local) {
    this.local = local.orElse("");
    this.link = link;
  }

  void add(String replica, LinkMessage message) {
    Map<String, List<LinkMessage>> queue = prompt;
    if (message instanceof LinkMessage.Cancel cancel) {
      queue = isStandbyWaiting(replica, cancel.call()) ? batched : cancels;
    } else if (message instanceof LinkMessage.Call call) {
      windowCalls++;
      queue = isHeavy || !(call.call() instanceof ReplicaCall.QueryCall) ? batched : prompt;
    } else if (message instanceof LinkMessage.Standby && (isHeavy || hasLocal())) {
      queue = batched;
    }
    listOf(replica, replica.equals(local) ? prompt : queue).add(message);
  }

  private boolean isStandbyWaiting(String replica, long call) {
    for (LinkMessage waiting : batched.getOrDefault(replica, List.of())) {
      if (waiting instanceof LinkMessage.Standby standby && standby.query().call() == call) {
        return true;
      }
    }
    return false;
  }

  private boolean hasLocal() {
    return !local.isEmpty();
  }

  /** How many ticks after this one have nothing to send. */
  long quietTicks(long tick) {
    if (!cancels.isEmpty()) {
      return 0;
    }
    return batched.isEmpty() ? Long.MAX_VALUE : batchTick + batchTicks - 1 - tick;
  }

  /** Sends what is due, in one frame for each replica manager. Call this at the end of a turn. */
  void flush(long tick, int streams) {
    if (tick - windowTick >= WINDOW_TICKS) {
      isHeavy = streams >= BUSY_STREAMS && windowCalls >= HEAVY_CALLS * (tick - windowTick);
      windowTick = tick;
      windowCalls = 0;
    }
    int busyTicks = isHeavy || hasLocal() ? LONG_BATCH_TICKS : BATCH_TICKS;
    batchTicks = streams < BUSY_STREAMS ? 0 : busyTicks;
    if (hasLocal() && wasBatchEmpty) {
      batchTick = tick;
    }
    if (!batched.isEmpty() && tick - batchTick >= batchTicks) {
      batchTick = tick;
      batched.forEach((replica, calls) -> listOf(replica, prompt).addAll(calls));
      batched.clear();
    }
    wasBatchEmpty = batched.isEmpty();
    // A cancel goes with the next frame, and gets one of its own only at the next tick.
    if (tick > cancelsTick) {
      cancels.keySet().forEach(replica -> listOf(replica, prompt));
    }
    cancelsTick = tick;
    prompt.forEach(this::send);
    prompt.clear();
  }

  private void send(String replica, List<LinkMessage> messages) {
    List<LinkMessage> cancelled = cancels.remove(replica);
    if (cancelled != null) {
      messages.addAll(cancelled);
    }
    link.accept(replica, messages);
  }

  private static List<LinkMessage> listOf(String replica, Map<String, List<LinkMessage>> queue) {
    return queue.computeIfAbsent(replica, first -> new ArrayList<>());
  }
}
