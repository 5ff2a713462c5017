package grapevine.serve.backup;

import grapevine.common.upkeep.BackupState;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when a machine makes a local backup, and when the old ones expire. It counts running
 * time, so a wrong date changes nothing. Not thread-safe.
 */
@NullMarked
final class LocalBackupSchedule {
  private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

  private long savedSequence = -1;
  private long triedNanos;
  private long expiredNanos;

  /** The first backup waits for one interval, so that it does not slow the start down. */
  LocalBackupSchedule(long startNanos) {
    triedNanos = startNanos;
    expiredNanos = startNanos - DAY_NANOS;
  }

  /**
   * A quiet shop makes one backup a day, because only a newer backup lets the old ones expire.
   *
   * @param sequence changes whenever the database does
   */
  boolean isBackupDue(long nowNanos, long sequence) {
    return nowNanos - triedNanos >= BackupState.INTERVAL.toNanos()
        && (isExpiryDue(nowNanos) || !isSaved(sequence));
  }

  boolean isExpiryDue(long nowNanos) {
    return nowNanos - expiredNanos >= DAY_NANOS;
  }

  boolean isSaved(long sequence) {
    return sequence == savedSequence;
  }

  void expired(long nowNanos) {
    expiredNanos = nowNanos;
  }

  void saved(long sequence) {
    savedSequence = sequence;
  }

  /** Call this at the end of each attempt, also if it has failed. */
  void tried(long nowNanos) {
    triedNanos = nowNanos;
  }
}
