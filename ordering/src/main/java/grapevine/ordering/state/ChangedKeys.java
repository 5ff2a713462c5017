package grapevine.ordering.state;

import grapevine.ordering.OperationKind;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Collects the keys of the rows that the open transaction writes, and gives them to the listener
 * after the commit.
 */
public final class ChangedKeys {
  /**
   * The most keys that are reported for one commit. A snapshot has more rows, but nobody waits for
   * them.
   */
  static final int KEYS_MAX = 4096;

  /**
   * For how many erased orders a commit wakes the restaurant. Retention erases orders of hundreds
   * in one step, and new orders would wait while all their lists are read. Front ends check each
   * list every ten seconds anyway.
   */
  public static final int ERASED_MAX = 16;

  private final TreeSet<Long> keys = new TreeSet<>();
  private ChangeListener listener = ChangeListener.NONE;
  private int erased;

  public void observe(ChangeListener newListener) {
    listener = newListener;
  }

  public void add(OperationRow row) {
    if (!listener.isListening() || keys.size() >= KEYS_MAX) {
      return;
    }
    keys.add(row.callId().high());
    if (row.isErased() && row.indexEntry().kind() == OperationKind.ORDER && ++erased > ERASED_MAX) {
      return;
    }
    for (RowIndex index : RowIndex.values()) {
      Long key = index.of(row.indexEntry());
      if (key != null) {
        keys.add(key);
      }
    }
  }

  /** Adds the key of a work list. */
  public void add(long list) {
    if (listener.isListening() && keys.size() < KEYS_MAX) {
      keys.add(list);
    }
  }

  public void committed(VectorTimestamp value) {
    erased = 0;
    if (!keys.isEmpty()) {
      List<Long> changed = new ArrayList<>(keys);
      keys.clear();
      listener.changed(changed, value);
    }
  }
}
