package grapevine.common.upkeep;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One backup, as the repository lists it.
 *
 * @param time by the clock of the machine that made it, which may have been wrong
 * @param label null if release 0.4.0 has made it
 * @param isMarked whether it was made just before an upgrade
 */
public record Backup(String id, ZonedDateTime time, @Nullable Label label, boolean isMarked) {
  public static final Comparator<Backup> LATEST_DATE_FIRST =
      Comparator.comparing((Backup backup) -> backup.time.toInstant()).reversed();

  /** Backups without a label come last, and by their dates. */
  public static final Comparator<Backup> NEWEST_DATA_FIRST =
      Comparator.comparing(Backup::label, Comparator.nullsLast(Label.ORDER.reversed()))
          .thenComparing(LATEST_DATE_FIRST);

  /**
   * What a backup says about its data. None of it depends on the time of day.
   *
   * @param updates how many the data holds. Within a generation, newer data has more
   * @param runSeconds by the {@link RunClock}
   */
  public record Label(Generation generation, long updates, long runSeconds) {
    private static final Comparator<Label> ORDER =
        Comparator.comparing(Label::generation)
            .thenComparingLong(Label::updates)
            .thenComparingLong(Label::runSeconds);
  }

  /** Empty if no backup has a label. */
  public static Optional<Generation> currentGeneration(List<Backup> all) {
    Generation current = null;
    for (Backup backup : all) {
      Label label = backup.label;
      if (label != null && (current == null || label.generation.compareTo(current) > 0)) {
        current = label.generation;
      }
    }
    return Optional.ofNullable(current);
  }

  public boolean isOf(Generation generation) {
    return label != null && label.generation.equals(generation);
  }

  public Backup with(Label found) {
    return new Backup(id, time, found, isMarked);
  }

  LocalDate day() {
    return time.toLocalDate();
  }

  long runSeconds() {
    return label == null ? 0 : label.runSeconds;
  }
}
