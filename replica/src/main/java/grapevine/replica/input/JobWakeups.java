package grapevine.replica.input;

import grapevine.ordering.state.ChangeListener;
import grapevine.protocol.VectorTimestamp;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Wakes the background jobs that a commit affects, and passes them the changed keys. A very large
 * commit reports only some of its keys, so each job must also run periodically without being woken.
 * Thread-safe.
 */
public final class JobWakeups implements ChangeListener {
  private record WaitingJob(long key, Runnable wake) {}

  private final ChangeListener next;
  private final List<WaitingJob> sleepers = new CopyOnWriteArrayList<>();

  public JobWakeups(ChangeListener next) {
    this.next = next;
  }

  /**
   * @param key of a list or a row, as in {@link ChangeListener#changed}
   * @param wake is called on the event loop, so it must not block
   */
  public void on(long key, Runnable wake) {
    sleepers.add(new WaitingJob(key, wake));
  }

  @Override
  public boolean isListening() {
    return true;
  }

  @Override
  public void changed(List<Long> keys, VectorTimestamp value) {
    for (WaitingJob sleeper : sleepers) {
      if (keys.contains(sleeper.key)) {
        sleeper.wake.run();
      }
    }
    if (next.isListening()) {
      next.changed(keys, value);
    }
  }
}
