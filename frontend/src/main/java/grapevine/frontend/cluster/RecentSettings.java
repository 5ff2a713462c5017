package grapevine.frontend.cluster;

import grapevine.ordering.Answer;
import grapevine.ordering.cluster.Settings;
import grapevine.protocol.FrontEndEffect;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's settings, for requests that must go on even if no replica manager answers. Anybody
 * can send those requests, so together they cause at most one query a second. Thread-safe.
 */
@NullMarked
public final class RecentSettings {
  private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** A cluster stops being the demo only when a replica manager restarts. */
  private static final long KIND_FRESH_NANOS = Duration.ofMinutes(1).toNanos();

  private final FrontEndLoop loop;
  private volatile long kindCheckedNanos;
  private volatile @Nullable Settings last;
  private @Nullable CompletableFuture<Void> asked;
  private long askedNanos;

  RecentSettings(FrontEndLoop loop) {
    this.loop = loop;
  }

  /** Empty until a {@link #refresh} has had an answer. */
  public Optional<Settings> last() {
    return Optional.ofNullable(last);
  }

  /** The public address in the {@link #last} settings, spelled as browsers send an origin. */
  public Optional<String> publicUrl() {
    return last().map(Settings::publicUrl);
  }

  /**
   * False until the cluster has said that it is the demo. It never waits for a cluster that is
   * down.
   */
  public CompletableFuture<Boolean> isDemo() {
    Settings known = last;
    long now = loop.clock().nanos();
    if (known != null && now - kindCheckedNanos < KIND_FRESH_NANOS) {
      return CompletableFuture.completedFuture(known.demo());
    }
    kindCheckedNanos = now;
    CompletableFuture<Boolean> checked =
        loop.view()
            .thenCompose(
                view ->
                    view.isReady() && !view.isBelowFloor()
                        ? refresh()
                        : CompletableFuture.<Void>completedFuture(null))
            .thenApply(done -> last().filter(Settings::demo).isPresent());
    // A real shop's pages ask in order to fail over, so they must not wait for a replica manager.
    return known != null && !known.demo() ? CompletableFuture.completedFuture(false) : checked;
  }

  /** Completes when the cluster has answered, has refused, or has taken too long. */
  public CompletableFuture<Void> refresh() {
    CompletableFuture<Void> mine = new CompletableFuture<>();
    synchronized (this) {
      long now = loop.clock().nanos();
      if (asked != null && now - askedNanos < FRESH_NANOS) {
        return asked;
      }
      asked = mine;
      askedNanos = now;
    }
    // Outside the lock, because a query may run the event loop on this thread.
    var unused =
        loop.query(Optional.empty(), ClusterRegion.QUERY)
            .thenAccept(this::learn)
            .whenComplete((learnt, failure) -> mine.complete(null));
    if (!mine.isDone()) {
      CompletableFuture<Void> late = loop.after(PATIENCE);
      unused = late.thenRun(() -> mine.complete(null));
      unused = mine.thenRun(() -> late.cancel(false));
    }
    return mine;
  }

  void learn(FrontEndEffect.Completion completion) {
    if (completion instanceof FrontEndEffect.Answered answered
        && Answer.in(answered.answer()) instanceof Settings.FoundSettings found) {
      kindCheckedNanos = loop.clock().nanos();
      last = found.settings();
    }
  }
}
