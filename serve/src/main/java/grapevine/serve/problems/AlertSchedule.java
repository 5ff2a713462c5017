package grapevine.serve.problems;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.time.HostClock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides when the operator hears of a serious problem: when it begins, daily while it lasts, and
 * when it ends. Machines exchange their notices, so one that takes over repeats nothing.
 * Thread-safe.
 */
public final class AlertSchedule {
  /**
   * A problem must last so long, or be gone so long. A restart or a hiccup therefore sends nothing.
   */
  static final Duration GRACE = Duration.ofSeconds(60);

  private static final Duration REMINDER = Duration.ofDays(1);
  private static final Duration ENDED_KEPT = Duration.ofDays(7);

  private final HostClock clock;
  private final Map<String, Notice> notices = new TreeMap<>();

  // By key: since when the list has differed from what the operator last heard.
  private final Map<String, Long> differsSinceNanos = new TreeMap<>();

  /**
   * The last thing that the operator heard of a problem.
   *
   * @param turn counts the alerts about it, because the machines' clocks may differ
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Notice(Problem problem, long turn, long toldMillis, boolean ended) {}

  /** One message. */
  record Alert(List<Problem> begun, List<Problem> lasting, List<Problem> ended) {}

  AlertSchedule(HostClock clock) {
    this.clock = clock;
  }

  synchronized List<Notice> notices() {
    notices.values().removeIf(notice -> notice.ended && ageMillis(notice) > ENDED_KEPT.toMillis());
    return List.copyOf(notices.values());
  }

  synchronized void merge(List<Notice> others) {
    for (Notice other : others) {
      notices.merge(
          other.problem.key(), other, (mine, theirs) -> theirs.turn > mine.turn ? theirs : mine);
    }
  }

  /**
   * Call this regularly, also while another machine sends the alerts.
   *
   * @param unheard machines whose own problems are unknown just now, and so have not ended
   */
  synchronized Optional<Alert> due(List<Problem> problems, Set<String> unheard) {
    Map<String, Problem> serious = new LinkedHashMap<>();
    problems.stream()
        .filter(Problem::isSerious)
        .forEach(problem -> serious.put(problem.key(), problem));
    List<Notice> open = notices.values().stream().filter(notice -> !notice.ended).toList();
    Set<String> told =
        open.stream().map(notice -> notice.problem.key()).collect(Collectors.toSet());
    List<Problem> begun =
        serious.values().stream().filter(problem -> !told.contains(problem.key())).toList();
    List<Problem> ended =
        open.stream()
            .map(Notice::problem)
            .filter(problem -> !serious.containsKey(problem.key()))
            .filter(problem -> problem.machine() == null || !unheard.contains(problem.machine()))
            .toList();
    List<Problem> lasting =
        open.stream()
            .filter(notice -> ageMillis(notice) >= REMINDER.toMillis())
            .flatMap(notice -> Stream.ofNullable(serious.get(notice.problem.key())))
            .toList();
    List<String> differing =
        Stream.concat(begun.stream(), ended.stream()).map(Problem::key).toList();
    differsSinceNanos.keySet().retainAll(differing);
    Alert alert = new Alert(afterGrace(begun), lasting, afterGrace(ended));
    return alert.begun.isEmpty() && lasting.isEmpty() && alert.ended.isEmpty()
        ? Optional.empty()
        : Optional.of(alert);
  }

  synchronized void told(Alert alert) {
    alert.begun.forEach(problem -> note(problem, false));
    alert.lasting.forEach(problem -> note(problem, false));
    alert.ended.forEach(problem -> note(problem, true));
  }

  private void note(Problem problem, boolean hasEnded) {
    long turn = Optional.ofNullable(notices.get(problem.key())).map(Notice::turn).orElse(0L) + 1;
    notices.put(problem.key(), new Notice(problem, turn, clock.millis(), hasEnded));
    differsSinceNanos.remove(problem.key());
  }

  private List<Problem> afterGrace(List<Problem> problems) {
    long now = clock.nanos();
    return problems.stream()
        .filter(
            problem ->
                now - differsSinceNanos.computeIfAbsent(problem.key(), key -> now)
                    >= GRACE.toNanos())
        .toList();
  }

  private long ageMillis(Notice notice) {
    return Math.abs(clock.millis() - notice.toldMillis);
  }
}
