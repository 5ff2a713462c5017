package grapevine.common.upkeep;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Counts for how long the shop has run, on all its machines and in all generations. Each backup
 * carries a reading, and the next machine counts on from there with its monotonic clock. So the
 * count can be slow but never fast, and no wrong date makes a backup look old. Not thread-safe.
 */
public final class RunClock {
  private long baseSeconds = -1;
  private long baseNanos;
  private long seenSeconds = -1;
  private long givenSeconds = -1;

  /** Call this with every listing of the repository. */
  public void see(List<Backup> all, long nowNanos) {
    long newestSeconds = newestIn(all);
    if (newestSeconds != seenSeconds && newestSeconds != givenSeconds) {
      baseSeconds = newestSeconds;
      baseNanos = nowNanos;
    }
    seenSeconds = newestSeconds;
  }

  /** The reading for a new backup. It is higher than any other, so that all machines notice it. */
  public long read(long nowNanos) {
    long countedSeconds = baseSeconds + TimeUnit.NANOSECONDS.toSeconds(nowNanos - baseNanos);
    givenSeconds = Math.max(countedSeconds, seenSeconds + 1);
    return givenSeconds;
  }

  /** The reading for the backup that records a restore. */
  public static long after(List<Backup> all) {
    return newestIn(all) + 1;
  }

  static long newestIn(List<Backup> all) {
    long newestSeconds = 0;
    for (Backup backup : all) {
      newestSeconds = Math.max(newestSeconds, backup.runSeconds());
    }
    return newestSeconds;
  }
}
