package grapevine.common.upkeep;

import java.time.Duration;

/**
 * Counts the day without trouble that a shop waits before its feature level rises. It counts only
 * time that a process has watched, so neither a wrong clock nor a suspended machine can shorten the
 * day. Not thread-safe.
 */
public final class UpgradeWait {
  public static final Duration LENGTH = Duration.ofDays(1);

  private static final Duration OVERDUE = Duration.ofDays(3);

  /** Shorter trouble only pauses the count, so that one failed backup a day blocks no upgrade. */
  static final Duration TROUBLE_MAX = Duration.ofMinutes(10);

  /** In a longer gap between two looks, the process has not run. */
  static final Duration STEP_MAX = Duration.ofMinutes(1);

  /** How the whole shop is. */
  public enum Health {
    WELL,
    /** Something is amiss that says little about the release. The count only pauses. */
    UNCERTAIN,
    /** A machine does not answer, or there is a serious problem that a release can cause. */
    TROUBLED,
    /** A machine runs another release. */
    CHANGING
  }

  /**
   * What a process leaves to the next one.
   *
   * @param wellMillis how much of the day is over
   * @param totalMillis how long the wait has lasted
   */
  public record Count(long wellMillis, long totalMillis) {
    public static final Count ZERO = new Count(0, 0);
  }

  private Duration well;
  private Duration total;
  private Duration troubled = Duration.ZERO;

  public UpgradeWait(Count before) {
    well = Duration.ofMillis(before.wellMillis);
    total = Duration.ofMillis(before.totalMillis);
  }

  /**
   * @param elapsed since the last look, by the monotonic clock
   */
  public void look(Duration elapsed, Health health) {
    Duration step = elapsed.compareTo(STEP_MAX) < 0 ? elapsed : STEP_MAX;
    total = total.plus(step);
    troubled = health == Health.TROUBLED ? troubled.plus(step) : Duration.ZERO;
    if (health == Health.WELL) {
      well = well.plus(step);
    } else if (health == Health.CHANGING || troubled.compareTo(TROUBLE_MAX) >= 0) {
      well = Duration.ZERO;
    }
  }

  /** If all goes well from now on. */
  public Duration left() {
    return isOver() ? Duration.ZERO : LENGTH.minus(well);
  }

  public boolean isOver() {
    return well.compareTo(LENGTH) >= 0;
  }

  public boolean isOverdue() {
    return !isOver() && total.compareTo(OVERDUE) >= 0;
  }

  public Count count() {
    return new Count(well.toMillis(), total.toMillis());
  }
}
