package grapevine.api.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import okhttp3.HttpUrl;
import okhttp3.Response;
import okio.BufferedSource;

/**
 * Receives the server-sent events of one {@link EventStreamSubscription}. If the front end fails,
 * the stream resumes at the next front end after the last event received, so no event is repeated.
 * The stream ends when it is closed, or when a front end rejects it permanently.
 */
public final class LiveStream implements AutoCloseable {
  private final KnownFrontEnds frontEnds;
  private final FrontEndConnection connection;
  private final CurrentSession session;
  private final Predicate<Problem> mends;
  private final Consumer<HttpUrl> onOpen;
  private final FrontEndFailover.Pause pause;
  private final Consumer<Boolean> onConnection;
  private final Thread thread;

  /** Whether the front end that is being tried has opened a stream. */
  private final AtomicBoolean isConnected = new AtomicBoolean();

  private volatile boolean isClosed;
  private volatile Runnable onClose = () -> {};
  private okhttp3.Call open;

  /**
   * @param mends changes the session if that is why the stream was refused, and tells whether it
   *     did
   * @param onOpen gets each front end that opens the stream
   * @param onConnection gets true when a front end opens the stream, and false when none does
   * @param onEnd gets a {@link RequestFailed} if the stream is refused, or what the watcher has
   *     thrown
   */
  LiveStream(
      KnownFrontEnds frontEnds,
      FrontEndConnection connection,
      CurrentSession session,
      EventStreamSubscription feed,
      Predicate<Problem> mends,
      Consumer<HttpUrl> onOpen,
      FrontEndFailover.Pause pause,
      Consumer<Boolean> onConnection,
      Consumer<RuntimeException> onEnd) {
    this.frontEnds = frontEnds;
    this.connection = connection;
    this.session = session;
    this.mends = mends;
    this.onOpen = onOpen;
    this.pause = pause;
    this.onConnection = onConnection;
    this.thread = daemon(() -> run(feed, onEnd));
    thread.start();
  }

  /** Whether the stream has ended, so that no more events will come. */
  public boolean isOver() {
    return !thread.isAlive();
  }

  /** Closes the stream; the watcher gets no more events. */
  @Override
  public void close() {
    isClosed = true;
    cancel();
    thread.interrupt();
    onClose.run();
  }

  /** Call it before anybody can close the stream. */
  void onClose(Runnable action) {
    onClose = action;
  }

  static Thread daemon(Runnable work) {
    Thread daemon = new Thread(work, "live-stream");
    daemon.setDaemon(true);
    return daemon;
  }

  private void run(EventStreamSubscription feed, Consumer<RuntimeException> onEnd) {
    RuntimeException reason = null;
    try {
      ReconnectBackoff backoff = new ReconnectBackoff(frontEnds.all().size(), new Random());
      long failures = 0;
      boolean isOutageReported = false;
      for (HttpUrl at = frontEnds.all().get(0); !isClosed; at = frontEnds.after(at)) {
        long startNanos = System.nanoTime();
        Duration retryAfter = follow(at, feed);
        failures = isConnected.getAndSet(false) ? 0 : failures + 1;
        if (failures == 0) {
          isOutageReported = false;
        } else if (failures >= frontEnds.all().size() && !isOutageReported && !isClosed) {
          isOutageReported = true;
          onConnection.accept(false);
        }
        if (!isClosed) { // the watcher may have swallowed the interrupt
          pause.of(backoff.next(Duration.ofNanos(System.nanoTime() - startNanos), retryAfter));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      reason = new IllegalStateException("the stream's thread was interrupted", e);
    } catch (RuntimeException e) {
      reason = e;
    }
    if (!isClosed) {
      onEnd.accept(reason);
    }
  }

  /** Reads from one front end, and returns how long that one wants to be left alone. */
  private Duration follow(HttpUrl frontEnd, EventStreamSubscription feed) {
    okhttp3.Call call = prepare(frontEnd, feed);
    try (Response response = call.execute()) {
      if (response.code() == 200) {
        onOpen.accept(frontEnd);
        if (!isConnected.getAndSet(true) && !isClosed) {
          onConnection.accept(true);
        }
        read(response.body().source(), feed);
      } else if (response.code() == 429 || response.code() >= 500) {
        if (feed.watchesSide
            && FrontEndConnection.refusal(frontEnd, response).code().equals("NOT_COVERED")) {
          // A kitchen may have seen what only a dead machine has. Older data is better than none.
          session.change(known -> known.withCausalToken(null));
          feed.lastEventId = null;
        }
        return Objects.requireNonNullElse(FrontEndConnection.retryAfter(response), Duration.ZERO);
      } else {
        mend(FrontEndConnection.refusal(frontEnd, response), feed);
      }
    } catch (IOException e) {
      // Try another front end, or this one again later.
    } finally {
      cancel();
    }
    return Duration.ZERO;
  }

  private synchronized okhttp3.Call prepare(HttpUrl frontEnd, EventStreamSubscription feed) {
    try {
      open = connection.stream(frontEnd, feed.call, feed.lastEventId, feed.watchesSide);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (isClosed) {
      open.cancel();
    }
    return open;
  }

  private synchronized void cancel() {
    if (open != null) {
      open.cancel();
    }
  }

  private void read(BufferedSource lines, EventStreamSubscription feed) throws IOException {
    while (!isClosed) {
      ServerEvent event = ServerEvent.read(lines);
      if (!event.id().isEmpty()) {
        // A read after an event must not return older data than the event.
        session.learnEvent(feed.lastEventId, event.id());
        feed.lastEventId = event.id();
      }
      if (event.data() != null && !isClosed) {
        feed.reader.accept(event);
      }
    }
  }

  /** Removes the reason for a refusal, or throws {@link RequestFailed}. */
  private void mend(Problem problem, EventStreamSubscription feed) {
    if (problem.status() == 400 && feed.lastEventId != null) {
      session.forgetEvent(feed.lastEventId); // the id is a causal token, which may be what is wrong
      feed.lastEventId = null;
    } else if (!mends.test(problem)) {
      throw new RequestFailed(problem, null);
    }
  }
}
