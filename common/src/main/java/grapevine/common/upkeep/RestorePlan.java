package grapevine.common.upkeep;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which backup a restore takes, and what it does if that one fails. Not thread-safe. */
public final class RestorePlan {
  private static final int ATTEMPTS_MAX = 5;
  private static final int GENERATIONS_MAX = 5;

  public enum Failure {
    DAMAGED,
    /** An earlier backup would lose orders that a newer package restores. */
    NEWER_RELEASE,
    /** The storage or this machine has failed, and not the backup. */
    OTHER
  }

  private final List<Backup> candidates;
  private int attempt;

  private RestorePlan(Stream<Backup> inOrder) {
    List<Backup> all = inOrder.toList();
    // The backups of one day share their snapshot, so one damaged byte can spoil them all.
    Set<LocalDate> days = new HashSet<>();
    candidates =
        Stream.concat(all.stream().limit(2), all.stream().filter(each -> days.add(each.day())))
            .distinct()
            .limit(ATTEMPTS_MAX)
            .toList();
  }

  /** The newest data of the current shop, whatever the dates say. */
  public static RestorePlan ofNewest(List<Backup> all) {
    return new RestorePlan(all.stream().sorted(Backup.NEWEST_DATA_FIRST));
  }

  /** The last backup up to this second, of any generation. */
  public static RestorePlan at(Instant time, List<Backup> all) {
    return new RestorePlan(
        all.stream()
            .filter(each -> each.time().toEpochSecond() <= time.getEpochSecond())
            .sorted(Backup.LATEST_DATE_FIRST.thenComparing(Backup.NEWEST_DATA_FIRST)));
  }

  /**
   * The backups without a label that may hold the newest data. The restore opens them, and gives
   * them the labels that fit, before it makes its plan. A date in the future says nothing, so the
   * latest date that has passed counts too.
   */
  public static List<Backup> toInspect(List<Backup> all, Instant now) {
    List<Backup> unknown =
        all.stream().filter(each -> each.label() == null).sorted(Backup.LATEST_DATE_FIRST).toList();
    List<Backup> rivals =
        Stream.concat(
                unknown.stream().limit(1),
                unknown.stream().filter(each -> !each.time().toInstant().isAfter(now)).limit(1))
            .distinct()
            .toList();
    return rivals.size() == 1 && unknown.size() == all.size() ? List.of() : rivals;
  }

  /**
   * R30: an earlier backup must not bring back a person who was erased since. So a restore repeats
   * the erasures that each member's newest backup of each recent generation lists.
   */
  public static List<RestorePlan> ofErasureLists(List<Backup> all) {
    Map<Optional<Generation>, List<Backup>> byGeneration = new LinkedHashMap<>();
    for (Backup backup : all.stream().sorted(Backup.NEWEST_DATA_FIRST).toList()) {
      Optional<Generation> key = Optional.ofNullable(backup.label()).map(Backup.Label::generation);
      byGeneration.computeIfAbsent(key, any -> new ArrayList<>()).add(backup);
    }
    return byGeneration.values().stream()
        .limit(GENERATIONS_MAX)
        .flatMap(RestorePlan::ofEachMember)
        .toList();
  }

  /** One whose disk was rolled back can have more updates than another, but fewer erasures. */
  private static Stream<RestorePlan> ofEachMember(List<Backup> newestFirst) {
    Set<String> members = new HashSet<>();
    return IntStream.range(0, newestFirst.size())
        .filter(i -> members.add(newestFirst.get(i).member()))
        .mapToObj(i -> new RestorePlan(newestFirst.stream().skip(i)));
  }

  /** The number of the generation that a restore begins. */
  public static long nextGeneration(List<Backup> all) {
    return Backup.currentGeneration(all).map(Generation::number).orElse(0L) + 1;
  }

  /** The backup to try now; empty if the plan has none. */
  public Optional<Backup> backup() {
    return candidates.stream().skip(attempt).findFirst();
  }

  /** Whether there is an earlier backup to try. */
  public boolean fallBack(Failure failure) {
    boolean goesOn = failure == Failure.DAMAGED && attempt + 1 < candidates.size();
    attempt += goesOn ? 1 : 0;
    return goesOn;
  }

  /** Then more is lost than the operator expects, so the shop must wait for their word. */
  public boolean hasFallenBack() {
    return attempt > 0;
  }
}
