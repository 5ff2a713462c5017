package grapevine.replica.forced;

import grapevine.protocol.MemberId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Carries messages between logs in this process; links can be cut, and lose and repeat. */
final class TestNetwork implements AutoCloseable {
  private final Map<MemberId, ForcedLog> logs = new HashMap<>();
  private final Map<MemberId, ScheduledExecutorService> links = new HashMap<>();
  private final Set<MemberId> cut = new HashSet<>();
  private final Random random = new Random(1);
  private Tap tap = (from, to, message) -> {};
  private Filter dropped = (from, to, message) -> false;
  private Duration delay = Duration.ZERO;
  private double lossRate;
  private double repeatRate;
  private boolean isClosed;

  /** Sees each message when it is sent. */
  interface Tap {
    void sent(MemberId from, MemberId to, RaftMessage message);
  }

  /** Chooses messages. */
  interface Filter {
    boolean matches(MemberId from, MemberId to, RaftMessage message);
  }

  /** Loses these messages from now on, and no longer those of an earlier call. */
  synchronized void drop(Filter filter) {
    dropped = filter;
  }

  /** As {@link #drop}, and nobody but this member can win an election, however slow the machine. */
  void dropAndFavour(MemberId candidate, Filter filter) {
    drop(
        (from, to, message) ->
            (message.kind() == RaftMessage.Kind.VOTE && !from.equals(candidate))
                || filter.matches(from, to, message));
  }

  static boolean carries(RaftMessage message, String command) {
    return StandardCharsets.ISO_8859_1
        .decode(message.body().duplicate())
        .toString()
        .contains(command);
  }

  synchronized void tap(Tap newTap) {
    tap = newTap;
  }

  synchronized void join(MemberId member, ForcedLog log) {
    logs.put(member, log);
  }

  synchronized void leave(MemberId member) {
    logs.remove(member);
  }

  /** Nobody reaches it, and it reaches nobody. */
  synchronized void cut(MemberId member) {
    cut.add(member);
  }

  synchronized void heal(MemberId member) {
    cut.remove(member);
  }

  /** Each message takes this long from now on. */
  synchronized void delay(Duration each) {
    delay = each;
  }

  synchronized void disturb(double lossRate, double repeatRate) {
    this.lossRate = lossRate;
    this.repeatRate = repeatRate;
  }

  RaftTransport of(MemberId from) {
    return (to, message) -> send(from, to, message);
  }

  private synchronized void send(MemberId from, MemberId to, byte[] message) {
    tap.sent(from, to, RaftMessage.decode(message));
    if (isClosed
        || dropped.matches(from, to, RaftMessage.decode(message))
        || random.nextDouble() < lossRate) {
      return;
    }
    int times = random.nextDouble() < repeatRate ? 2 : 1;
    ScheduledExecutorService link =
        links.computeIfAbsent(
            to,
            any -> Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "link")));
    for (int i = 0; i < times; i++) {
      var unused =
          link.schedule(() -> deliver(from, to, message), delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void deliver(MemberId from, MemberId to, byte[] message) {
    ForcedLog log;
    synchronized (this) {
      log = cut.contains(from) || cut.contains(to) ? null : logs.get(to);
    }
    if (log != null) {
      log.received(from, message);
    }
  }

  @Override
  public synchronized void close() {
    // A member's last answer may come after this, and would throw into the next test.
    isClosed = true;
    links.values().forEach(ExecutorService::shutdownNow);
  }
}
