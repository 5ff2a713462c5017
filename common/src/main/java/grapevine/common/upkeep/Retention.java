package grapevine.common.upkeep;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/** Decides which backups may be deleted. It measures their age with the {@link RunClock}. */
public final class Retention {
  /** A restore can go back to any moment of this time. */
  public static final Duration EVERY_BACKUP = Duration.ofDays(2);

  private Retention() {}

  public static List<Backup> expired(List<Backup> all, int keepDays) {
    List<Backup> labelled =
        all.stream().filter(each -> each.label() != null).sorted(Backup.NEWEST_DATA_FIRST).toList();
    if (labelled.isEmpty()) {
      return List.of();
    }
    List<Backup> expired = new ArrayList<>(ofOldRelease(all, labelled.get(0), keepDays));
    Generation current = Backup.currentGeneration(labelled).orElseThrow();
    long nowSeconds = RunClock.newestIn(labelled);
    long firstRecentSeconds = firstOfLastTwoDays(labelled, nowSeconds);
    Set<LocalDate> days = new HashSet<>(Set.of(labelled.get(0).day()));
    for (Backup backup : labelled.subList(1, labelled.size())) {
      boolean isOld = nowSeconds - backup.runSeconds() >= Duration.ofDays(keepDays).toSeconds();
      // The operator may have restored the wrong backup, so earlier generations stay whole.
      boolean isNeeded =
          !backup.isOf(current) || (!isOld && days.add(backup.day())) || backup.isMarked();
      if (backup.runSeconds() < firstRecentSeconds && (isOld || !isNeeded)) {
        expired.add(backup);
      }
    }
    return expired;
  }

  /** The moment two days ago is held by the last backup before it. */
  private static long firstOfLastTwoDays(List<Backup> labelled, long nowSeconds) {
    return labelled.stream()
        .map(Backup::runSeconds)
        .filter(seconds -> nowSeconds - seconds > EVERY_BACKUP.toSeconds())
        .max(Comparator.naturalOrder())
        .orElse(0L);
  }

  /**
   * Only their dates are known. Counting the later days that have a backup keeps a long stop or a
   * jump of the clock from expiring them all.
   */
  private static List<Backup> ofOldRelease(List<Backup> all, Backup newest, int keepDays) {
    NavigableSet<LocalDate> days = new TreeSet<>();
    all.stream().map(Backup::day).filter(day -> !day.isAfter(newest.day())).forEach(days::add);
    return all.stream()
        .filter(each -> each.label() == null && days.tailSet(each.day(), false).size() > keepDays)
        .toList();
  }
}
