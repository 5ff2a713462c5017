package grapevine.common.upkeep;

import java.time.Duration;

/**
 * Counts the day without trouble that a shop waits before its feature level rises. It counts only
 * time that the process has watched, and is never stored. So neither a wrong clock, a suspended
 * machine nor a restart can shorten the day. Not thread-safe.
 */
public final class UpgradeWait {
  public static final Duration LENGTH = Duration.ofDays(1);

  /** Shorter trouble only pauses the count, so that one failed backup a day blocks no upgrade. */
  static final Duration TROUBLE_MAX = Duration.ofMinutes(10);

  /** In a longer gap between two looks, the process has not run. */
  static final Duration STEP_MAX = Duration.ofMinutes(1);

  /** How the whole shop is. */
  public enum Health {
    WELL,
    /** A machine does not answer, or there is a serious problem that a release can cause. */
    TROUBLED,
    /** A machine has just started, or runs another release. */
    CHANGING
  }

  private Duration well = Duration.ZERO;
  private Duration troubled = Duration.ZERO;

  /**
   * @param elapsed since the last look, by the monotonic clock
   */
  public void look(Duration elapsed, Health health) {
    Duration step = elapsed.compareTo(STEP_MAX) < 0 ? elapsed : STEP_MAX;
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
}
