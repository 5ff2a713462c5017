package grapevine.replica.link;

import grapevine.common.codec.WireLimits;
import grapevine.common.link.LinkMessage;
import grapevine.ordering.state.ChangeListener;
import grapevine.protocol.VectorTimestamp;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Notifies front ends with open event streams of changed keys, after the changes are on disk. The
 * first change is sent immediately. Changes that follow within a short interval are batched,
 * because sending a frame costs more than adding keys to it. The front end in this process needs no
 * frame, and gets every change immediately. Thread-safe.
 */
public final class ChangeFeed implements ChangeListener {
  private static final long PAUSE_MILLIS = 40;

  /**
   * Where a front end shares this process, the others have their own replica managers too. They
   * need these changes only while theirs is behind or away.
   */
  private static final long MACHINE_PAUSE_MILLIS = 200;

  record Watchers(BooleanSupplier isAny, Consumer<LinkMessage> link) {}

  private final Watchers local;
  private final Watchers remote;
  private final Executor afterPause;
  private final Set<Long> gathered = new LinkedHashSet<>();
  private VectorTimestamp newest;
  private boolean isPaused;

  public ChangeFeed(IncomingLinks connections, ScheduledExecutorService timer) {
    this(
        connections.watchers(true),
        connections.watchers(false),
        task -> {
          long millis = connections.isAnyLocal() ? MACHINE_PAUSE_MILLIS : PAUSE_MILLIS;
          var unused = timer.schedule(task, millis, TimeUnit.MILLISECONDS);
        });
  }

  ChangeFeed(Watchers local, Watchers remote, Executor afterPause) {
    this.local = local;
    this.remote = remote;
    this.afterPause = afterPause;
  }

  @Override
  public boolean isListening() {
    return local.isAny.getAsBoolean() || remote.isAny.getAsBoolean();
  }

  @Override
  public void changed(List<Long> keys, VectorTimestamp value) {
    if (local.isAny.getAsBoolean()) {
      local.link.accept(new LinkMessage.Changes(keys, value));
    }
    if (remote.isAny.getAsBoolean()) {
      gather(keys, value);
    }
  }

  private synchronized void gather(List<Long> keys, VectorTimestamp value) {
    if (gathered.size() + keys.size() > WireLimits.CHANGES_MAX) {
      send();
    }
    gathered.addAll(keys);
    newest = value;
    if (!isPaused) {
      sendAndPause();
    }
  }

  private synchronized void sendAndPause() {
    isPaused = !gathered.isEmpty();
    if (isPaused) {
      afterPause.execute(this::sendAndPause);
      send();
    }
  }

  private void send() {
    remote.link.accept(new LinkMessage.Changes(List.copyOf(gathered), newest));
    gathered.clear();
  }
}
