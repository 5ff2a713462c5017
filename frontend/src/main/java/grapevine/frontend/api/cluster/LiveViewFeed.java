package grapevine.frontend.api.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.frontend.cluster.ClusterView;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.cluster.ReplicaHttpClient;
import grapevine.frontend.http.EventStream;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Rfc3339;
import grapevine.protocol.LastKnownReplicaState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams the state of the cluster to the browsers that show the live view: up to five frames a
 * second while the state changes, otherwise one a second. A browser that is still receiving a frame
 * skips the following frames. Thread-safe.
 */
public final class LiveViewFeed implements AutoCloseable {
  static final int WATCHERS_MAX = 64;
  private static final Duration FRAME_PAUSE = Duration.ofMillis(200);
  private static final Duration UNWATCHED_PAUSE = Duration.ofHours(1);
  private static final int QUIET_FRAMES = 5;
  private static final int DETAIL_FRAMES = 5;
  private static final Duration ANSWER_MAX = Duration.ofSeconds(1);
  private static final long STUCK_NANOS = 20_000_000_000L;

  /** A browser then connects again, so an operator whose login has ended sees no more. */
  private static final long STREAM_NANOS_MAX = Duration.ofMinutes(10).toNanos();

  private static final Logger LOG = LoggerFactory.getLogger(LiveViewFeed.class);

  private final FrontEndLoop loop;
  private final String name;
  private final UnaryOperator<String> urlOf;
  private final HostClock clock;
  private final ReplicaHttpClient port;
  private final ReplicaStatusCache details;
  private final boolean isPlayground;
  private final Set<Watcher> watchers = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isMaking = new AtomicBoolean();
  private final Runnable wake;

  // Below: used only while a frame is built, and one is built at a time.
  private volatile ObservedState seen = new ObservedState(List.of(), -1);
  private final AtomicLong frames = new AtomicLong();
  private volatile long sentAt;

  private record ObservedState(List<Object> cluster, long details) {}

  private record Frame(
      long frame,
      String at,
      String frontEnd,
      boolean playground,
      ClusterApi.ClusterDocument cluster,
      Map<String, ObjectNode> details) {}

  /**
   * @param name of this front end
   * @param isPlayground whether everybody may inject faults here
   */
  public LiveViewFeed(
      FrontEndLoop loop,
      String name,
      UnaryOperator<String> urlOf,
      ReplicaHttpClient port,
      boolean isPlayground,
      Scheduler scheduler) {
    this.loop = loop;
    this.name = name;
    this.urlOf = urlOf;
    this.isPlayground = isPlayground;
    this.clock = scheduler.clock();
    this.port = port;
    this.details = new ReplicaStatusCache(port, urlOf);
    this.wake = scheduler.pace("cluster-feed", Duration.ZERO, this::tick);
  }

  boolean isPlayground() {
    return isPlayground;
  }

  public ReplicaHttpClient port() {
    return port;
  }

  /** The replica manager's URL; empty if it is unknown. */
  public String urlOf(String replica) {
    return urlOf.apply(replica);
  }

  /** Reads a page of every replica manager. The page is a missing node if one does not answer. */
  <T> CompletableFuture<List<T>> askAll(String path, BiFunction<String, JsonNode, T> read) {
    return loop.view()
        .thenApply(
            view -> view.replicas().stream().map(each -> ask(each.name(), path, read)).toList())
        .thenCompose(
            asked ->
                CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> asked.stream().map(CompletableFuture::join).toList()));
  }

  private <T> CompletableFuture<T> ask(
      String replica, String path, BiFunction<String, JsonNode, T> read) {
    T silent = read.apply(replica, MissingNode.getInstance());
    String url = urlOf(replica);
    if (url.isEmpty()) {
      return CompletableFuture.completedFuture(silent);
    }
    return port.get(url, path, ANSWER_MAX)
        .thenApply(
            answer ->
                answer.status() == 200
                    ? Json.read(answer.body(), JsonNode.class)
                    : MissingNode.getInstance())
        .thenApply(
            page -> page.path("name").asText().equals(replica) ? read.apply(replica, page) : silent)
        .exceptionally(failure -> silent);
  }

  void requireRoom() {
    if (watchers.size() >= WATCHERS_MAX) {
      throw ProblemCode.OVERLOADED.refused(
          "Too many live views are open. Close one, or poll GET /v1/cluster instead.");
    }
  }

  void add(EventStream stream) {
    Watcher watcher = new Watcher(stream);
    stream.own(watcher);
    boolean isFirst = watchers.isEmpty();
    if (isFirst) {
      details.forget(); // They are old, because nobody was watching.
    }
    watchers.add(watcher);
    seen = new ObservedState(List.of(), -1); // So that the new watcher gets a frame at once.
    if (isFirst) {
      wake.run();
    }
  }

  private Duration tick() {
    if (watchers.isEmpty()) {
      return UNWATCHED_PAUSE;
    }
    if (isMaking.compareAndSet(false, true)) {
      beginFrame();
    }
    return FRAME_PAUSE;
  }

  private void beginFrame() {
    var unused =
        loop.view()
            .thenAccept(this::make)
            .whenComplete(
                (done, failure) -> {
                  isMaking.set(false);
                  if (failure != null) {
                    LOG.error("cannot build a frame for the live view", failure);
                  }
                });
  }

  private void make(ClusterView view) {
    long frame = frames.incrementAndGet();
    if (frame % DETAIL_FRAMES == 1) {
      details.refresh(view.replicas().stream().map(LastKnownReplicaState::name).toList());
    }
    ObservedState now = new ObservedState(essence(view), details.version());
    if (now.equals(seen) && frame - sentAt < QUIET_FRAMES) {
      return;
    }
    seen = now;
    sentAt = frame;
    byte[] data =
        Json.bytes(
            new Frame(
                frame,
                Rfc3339.ofMillis(clock.millis()),
                name,
                isPlayground,
                ClusterApi.document(view, name, urlOf),
                new TreeMap<>(details.pages())));
    watchers.forEach(watcher -> watcher.show(Long.toString(frame), data));
  }

  /** What a frame is sent for: everything except how long ago a replica manager reported. */
  private static List<Object> essence(ClusterView view) {
    return List.of(
        view.frontEnds(),
        view.replicas().stream()
            .map(replica -> List.of(ClusterView.statusOf(replica), replica.report()))
            .toList());
  }

  @Override
  public void close() {
    watchers.forEach(watcher -> watcher.stream.close());
  }

  private final class Watcher implements EventStream.Owner {
    private final EventStream stream;
    private final long openedNanos = clock.nanos();
    private volatile long shownNanos = openedNanos;

    Watcher(EventStream stream) {
      this.stream = stream;
    }

    void show(String frame, byte[] data) {
      if (clock.nanos() - openedNanos > STREAM_NANOS_MAX) {
        stream.close();
      } else if (!stream.isWriting()) {
        shownNanos = clock.nanos();
        stream.send(frame, "frame", data);
      } else if (clock.nanos() - shownNanos > STUCK_NANOS) {
        stream.close();
      }
    }

    @Override
    public void written() {
      // Nothing to catch up: the next frame is complete.
    }

    @Override
    public void closed() {
      watchers.remove(this);
    }
  }
}
