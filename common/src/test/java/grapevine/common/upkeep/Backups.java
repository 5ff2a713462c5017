package grapevine.common.upkeep;

import java.time.Duration;
import java.time.ZonedDateTime;
import org.jspecify.annotations.NullMarked;

/** Backups of a shop that has run without a stop since {@link #START}. */
@NullMarked
final class Backups {
  static final ZonedDateTime START = ZonedDateTime.parse("2027-01-01T00:00+01:00[Europe/Berlin]");
  static final Generation FIRST = new Generation(0, "rm1.a");
  static final Generation RESTORED = new Generation(1, "rm1.b");

  private Backups() {}

  /** Its id is the hour, and each hour has brought one update. */
  static Backup atHour(int hour, Generation generation) {
    Backup.Label label = new Backup.Label(generation, hour, Duration.ofHours(hour).toSeconds());
    return new Backup("" + hour, START.plusHours(hour), label, false);
  }

  static Backup ofOldRelease(int hour) {
    return new Backup("" + hour, START.plusHours(hour), null, false);
  }

  static Backup dated(Backup backup, int yearsWrong) {
    return new Backup(backup.id(), backup.time().plusYears(yearsWrong), backup.label(), false);
  }
}
