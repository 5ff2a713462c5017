package grapevine.api;

import grapevine.api.internal.LiveStream;

/** Calls a {@link Watcher} until it is closed. Thread-safe. */
public final class Subscription implements AutoCloseable {
  private final LiveStream stream;

  Subscription(LiveStream stream) {
    this.stream = stream;
  }

  /** Whether the watcher has been called for the last time. */
  public boolean isOver() {
    return stream.isOver();
  }

  /** Ends the subscription. A call of the watcher that has begun can still be running. */
  @Override
  public void close() {
    stream.close();
  }
}
