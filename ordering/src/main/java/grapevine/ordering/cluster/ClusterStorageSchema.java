package grapevine.ordering.cluster;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The stored facts about the cluster itself, and their keys. These facts and keys are stored on
 * disk, so they must never change.
 */
public final class ClusterStorageSchema {

  /** Longer than a certificate is valid, and an invitation before it. */
  private static final long KEPT_MILLIS = TimeUnit.DAYS.toMillis(60);

  private ClusterStorageSchema() {}

  /**
   * The processes that were removed from the cluster, each with the time up to which its
   * invitations are revoked. They are sorted, so equal facts have equal bytes.
   *
   * @param processes by role and name, with a blank between
   */
  public record RetiredFact(SortedMap<String, Long> processes) {
    public static final RetiredFact NONE = new RetiredFact(new TreeMap<>());

    public RetiredFact {
      processes = new TreeMap<>(processes);
    }

    @Override
    public SortedMap<String, Long> processes() {
      return new TreeMap<>(processes);
    }

    /** Forgets those whose last certificates have expired since. */
    RetiredFact with(RetireProcess retired) {
      RetiredFact changed = new RetiredFact(processes);
      changed.processes.values().removeIf(at -> at < retired.atMillis() - KEPT_MILLIS);
      return changed.plus(retired);
    }

    RetiredFact plus(RetireProcess retired) {
      RetiredFact changed = new RetiredFact(processes);
      changed.processes.merge(
          retired.role().name() + " " + retired.name(), retired.atMillis(), Math::max);
      return changed;
    }
  }

  public static String retiredKey() {
    return "retired";
  }
}
