package grapevine.frontend.watch;

import grapevine.common.HeapBudget;
import grapevine.common.StandingDelay;
import grapevine.common.link.LinkMessage;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.frontend.cluster.ChangeObserver;
import grapevine.frontend.cluster.ConnectedKitchens;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.cluster.SideView;
import grapevine.frontend.http.EventSink;
import grapevine.frontend.http.Reply;
import grapevine.protocol.Token;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages all event streams that are open at this front end, and the thread that serves them. The
 * thread fetches changes for the streams in rounds, one round at a time. When the cluster is busy,
 * the streams' clients get updates later and in larger batches, and orders take priority.
 * Thread-safe.
 */
public final class LiveStreams implements ChangeObserver, AutoCloseable {
  static final int STREAMS_MAX = 12_000;

  private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;

  /** Further announcements are dropped, and the next check finds their changes. */
  private static final int ANNOUNCEMENTS_MAX = 10_000;

  private static final long CHECK_MILLIS = 1_000;

  /** After a round, the thread pauses twice as long as the round took, but at most this long. */
  private static final long PAUSE_NANOS_MAX = 40_000_000;

  private static final long FAILED_PAUSE_NANOS = 250_000_000;
  private static final long SLICE_PAUSE_NANOS_MIN = 10_000_000;
  private static final Logger LOG = LoggerFactory.getLogger(LiveStreams.class);

  private final Runnable onFirst;
  private final ConnectedKitchens kitchens;
  private final Supplier<SideView> side;
  private final Function<Token, String> signer;
  private final HostClock clock;
  private final StreamLimits limits =
      new StreamLimits(HeapBudget.scaleDown(STREAMS_MAX), BYTES_MAX);
  private final Set<LiveStream> open = ConcurrentHashMap.newKeySet();
  private final BlockingQueue<LinkMessage.Changes> announced =
      new ArrayBlockingQueue<>(ANNOUNCEMENTS_MAX);
  private final AtomicBoolean isIdle = new AtomicBoolean(true);
  private final StandingDelay roundTime = new StandingDelay();
  private final ScheduledExecutorService thread;
  private volatile long bytes;

  // Below: used only by the thread.
  private final WatchedResourceRegistry subscriptions = new WatchedResourceRegistry();
  private final LiveStream.Host host = new Host();
  private final RefreshRounds rounds;
  private List<String> heard = List.of();
  private boolean isSlicing;
  private boolean isAlarmSet;

  public LiveStreams(
      FrontEndLoop loop,
      OrderRenderer renderer,
      Function<Token, String> signer,
      Scheduler scheduler) {
    this(
        new WatchQueries(loop::query, scheduler.clock()::millis),
        loop::reportWatching,
        loop.kitchens(),
        loop::side,
        renderer,
        signer,
        scheduler);
  }

  /**
   * @param onFirst has the replica managers announce changes
   */
  LiveStreams(
      WatchQueries reads,
      Runnable onFirst,
      ConnectedKitchens kitchens,
      Supplier<SideView> side,
      OrderRenderer renderer,
      Function<Token, String> signer,
      Scheduler scheduler) {
    this.onFirst = onFirst;
    this.kitchens = kitchens;
    this.side = side;
    this.signer = signer;
    this.clock = scheduler.clock();
    this.thread = scheduler.executor("live-streams");
    this.rounds = new RefreshRounds(subscriptions, reads, renderer, clock.nanos());
    // Cancelled with the executor only.
    var unused =
        thread.scheduleWithFixedDelay(
            logged(this::check), CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** The answer that opens a stream. Refuses if the client or this front end has too many. */
  public Reply open(EventStreamUser client, List<Watch> watches) {
    limits.reserve(client.viewer(), bytes);
    return Reply.stream(out -> serve(client, watches, out));
  }

  void serve(EventStreamUser client, List<Watch> watches, EventSink out) {
    LiveStream stream = new LiveStream(host, client, watches, out, clock.nanos());
    out.own(stream);
    add(stream);
    later(0, () -> begin(stream));
  }

  public WatchedOrders orders() {
    return rounds.orders();
  }

  /** How long a kitchen would wait for a new order: for the running round, and then for its own. */
  public long kitchenWaitNanos() {
    return 2 * roundTime.nanos(clock.nanos());
  }

  @Override
  public int count() {
    return open.size();
  }

  @Override
  public void changed(LinkMessage.Changes changes) {
    if (changes.keys().stream().anyMatch(subscriptions::isListeningTo)
        && announced.offer(changes)) {
      wake();
    }
  }

  @Override
  public void sideChecked(SideView view) {
    if (!open.isEmpty()) {
      later(0, () -> tellSide(view));
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    open.forEach(LiveStream::close);
  }

  /** Locked, so that the announcements are asked for before any of the new streams is read. */
  private synchronized void add(LiveStream stream) {
    open.add(stream);
    // Counted afterwards, because the last other stream may end at any moment.
    if (open.size() == 1) {
      thread.execute(logged(onFirst));
    }
  }

  private void begin(LiveStream stream) {
    if (open.contains(stream)) {
      stream.watchers().forEach(watcher -> subscriptions.add(watcher, clock.nanos()));
      stream.boards().forEach(kitchens::openedStream);
      if (stream.watchesSide()) {
        stream.tellSide(SideEvent.json(side.get(), stream.isAnyListBehind()));
      }
      flush(stream);
    }
  }

  private void tellSide(SideView view) {
    if (!view.side().heard().equals(heard)) {
      heard = view.side().heard();
      subscriptions.membersChanged();
      wake();
    }
    byte[] upToDate = SideEvent.json(view, false);
    for (LiveStream stream : open) {
      if (stream.watchesSide() && stream.hasBegun()) {
        stream.tellSide(stream.isAnyListBehind() ? SideEvent.json(view, true) : upToDate);
        stream.flush(clock.nanos());
      }
    }
  }

  private void flush(LiveStream stream) {
    stream.flush(clock.nanos());
    wake();
  }

  private void check() {
    long nowNanos = clock.nanos();
    long now = clock.millis();
    for (LiveStream stream : open) {
      stream.check(nowNanos, now);
      // The connection of a device that was switched off stays open for many minutes. Clients that
      // watch their side know that, and show by polling that they are still there.
      if (!stream.watchesSide()) {
        stream.boards().forEach(kitchens::lookedAt);
      }
    }
    bytes = subscriptions.check(nowNanos);
    wake();
  }

  /** Begins a round, unless one runs or its pause does. */
  private void wake() {
    if (isIdle.compareAndSet(true, false)) {
      later(0, this::round);
    }
  }

  private void round() {
    for (LinkMessage.Changes next = announced.poll(); next != null; next = announced.poll()) {
      subscriptions.announce(next);
    }
    Optional<RefreshRounds.Round> round = rounds.begin(clock.nanos());
    if (round.isPresent()) {
      var unused =
          rounds
              .read(round.get())
              .whenComplete((seen, failure) -> later(0, () -> end(round.get(), seen, failure)));
    } else {
      isIdle.set(true);
      if (!announced.isEmpty()) {
        wake();
      } else if (subscriptions.isAnyDue()) {
        wakeAfterPause();
      }
    }
  }

  /** For what is due but paused. A kitchen's change does not wait for this. */
  private void wakeAfterPause() {
    if (!isAlarmSet) {
      isAlarmSet = true;
      later(
          PAUSE_NANOS_MAX,
          () -> {
            isAlarmSet = false;
            wake();
          });
    }
  }

  private void end(
      RefreshRounds.Round round, List<WatchQueries.ReadResult> seen, Throwable failure) {
    try {
      if (failure == null) {
        rounds.end(round, seen, clock.nanos());
        roundTime.record(round.beganNanos(), clock.nanos());
        if (!isSlicing) {
          slice();
        }
      } else {
        rounds.fail(round, failure, clock.nanos());
      }
    } finally {
      long pauseNanos = Math.min(PAUSE_NANOS_MAX, 2 * (clock.nanos() - round.beganNanos()));
      later(failure == null ? pauseNanos : FAILED_PAUSE_NANOS, this::round);
    }
  }

  /** Sends offers to some couriers. That takes at most a quarter of this thread's time. */
  private void slice() {
    long beganNanos = clock.nanos();
    isSlicing = false;
    if (rounds.sendSomeOffers(beganNanos)) {
      isSlicing = true;
      later(Math.max(SLICE_PAUSE_NANOS_MIN, 3 * (clock.nanos() - beganNanos)), this::slice);
    }
    if (subscriptions.isAnyDue()) {
      wake();
    }
  }

  private void later(long pauseNanos, Runnable task) {
    if (thread.isShutdown()) {
      open.forEach(LiveStream::close);
    } else {
      var unused = thread.schedule(logged(task), pauseNanos, TimeUnit.NANOSECONDS);
    }
  }

  /** The executor would swallow the exception. */
  private static Runnable logged(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        LOG.error("streams could not be served; this is a bug", e);
      }
    };
  }

  private final class Host implements LiveStream.Host {
    @Override
    public String sign(Token token) {
      return signer.apply(token);
    }

    @Override
    public void await(WatchedResource subscription, Token token) {
      subscriptions.await(subscription, token);
    }

    @Override
    public void wake(LiveStream stream) {
      later(0, () -> flush(stream));
    }

    @Override
    public void ended(LiveStream stream) {
      if (open.remove(stream)) {
        limits.release(stream.client().viewer());
        if (!thread.isShutdown()) {
          later(0, () -> stream.watchers().forEach(subscriptions::remove));
        }
      }
    }
  }
}
