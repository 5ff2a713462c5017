package grapevine.common.upkeep;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The destinations that the shop has left with backups in them. Nothing deletes those or adds
 * erasures to them, so they are listed until an operator says that they are gone. Machines tell
 * each other, and their lists can be merged in any order.
 *
 * @param entries each destination once, sorted
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record FormerDestinations(List<Entry> entries) {
  public static final FormerDestinations NONE = new FormerDestinations(List.of());

  /**
   * @param lastBackupMillis the time of the last backup there. In a merge, the entry with the later
   *     time wins, and at equal times the deleted one. So the operator's confirmation survives an
   *     outdated report from another machine, but a destination with newer backups is listed again
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Entry(String destination, long lastBackupMillis, boolean deleted) {}

  public FormerDestinations {
    Comparator<Entry> byAge =
        Comparator.comparingLong(Entry::lastBackupMillis).thenComparing(Entry::deleted);
    Map<String, Entry> newest = new TreeMap<>();
    entries.forEach(entry -> newest.merge(entry.destination, entry, BinaryOperator.maxBy(byAge)));
    entries = List.copyOf(newest.values());
  }

  /**
   * @param before the state up to this choice
   * @param chosen empty if the backups are turned off
   */
  public FormerDestinations afterChoice(BackupState before, String chosen) {
    // After a revocation, only the label shows that the destination has backups.
    boolean hasBackups = before.last().atMillis() > 0 || before.last().label() != null;
    return hasBackups && !before.destination().equals(chosen)
        ? with(Stream.of(new Entry(before.destination(), before.last().atMillis(), false)))
        : this;
  }

  public FormerDestinations merge(FormerDestinations other) {
    return with(other.entries.stream());
  }

  public FormerDestinations withDeleted(String destination) {
    return with(
        entries.stream()
            .filter(entry -> entry.destination.equals(destination))
            .map(entry -> new Entry(destination, entry.lastBackupMillis, true)));
  }

  /**
   * Those that still have backups. The shop looks after the current one, also if it has returned.
   */
  public List<String> remaining(String current) {
    return entries.stream()
        .filter(entry -> !entry.deleted && !entry.destination.equals(current))
        .map(Entry::destination)
        .toList();
  }

  private FormerDestinations with(Stream<Entry> more) {
    return new FormerDestinations(Stream.concat(entries.stream(), more).toList());
  }
}
