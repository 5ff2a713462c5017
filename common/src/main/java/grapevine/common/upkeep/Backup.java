package grapevine.common.upkeep;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One backup, as the repository lists it.
 *
 * @param time by the clock of the machine that made it, which may have been wrong
 * @param label null in old backups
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
   * @param author null from a restore, and in old backups
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Label(
      Generation generation, long updates, long runSeconds, @Nullable Author author) {
    static final Comparator<Label> ORDER =
        Comparator.comparing(Label::generation)
            .thenComparingLong(Label::updates)
            .thenComparingLong(Label::runSeconds);

    public Label(Generation generation, long updates, long runSeconds) {
      this(generation, updates, runSeconds, null);
    }

    List<String> newestChanges() {
      return author == null ? List.of() : author.newestChanges;
    }
  }

  /**
   * The machine that has made a backup.
   *
   * @param claim the generation that its disk claimed. A take-over raises it
   * @param newestChanges names each origin's last order, and the newest entries of the erasure
   *     list. Whoever has these has the earlier ones too (R2)
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Author(
      String member, long claim, @JsonProperty("newestOrders") List<String> newestChanges) {}

  /** Stands for a backup that a repository does not list, but whose label still counts. */
  public static Backup elsewhere(Label label) {
    return new Backup("", Instant.EPOCH.atZone(ZoneOffset.UTC), label, false);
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

  /** Empty if its label does not say. */
  String member() {
    return label == null || label.author == null ? "" : label.author.member;
  }

  LocalDate day() {
    return time.toLocalDate();
  }

  long runSeconds() {
    return label == null ? 0 : label.runSeconds;
  }
}
