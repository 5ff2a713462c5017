package grapevine.serve.problems;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class AlertScheduleTest {
  private static final Problem FULL =
      Problem.Code.DISK_ALMOST_FULL.serious("Full.", "Free it.").about("m2").seenBy("m2");
  private static final Duration STEP = ProblemMonitor.PAUSE;

  private final VirtualTime time = new VirtualTime();
  private AlertSchedule schedule = new AlertSchedule(time);
  private Set<String> unheard = Set.of();

  @Test
  void a_serious_problem_is_told_when_it_begins_daily_while_it_lasts_and_when_it_ends() {
    assertThat(during(Duration.ofHours(50), FULL)).containsExactly("begun", "lasting", "lasting");
    assertThat(during(Duration.ofHours(50))).containsExactly("ended");
    assertThat(during(Duration.ofMinutes(5), FULL)).containsExactly("begun");
  }

  @Test
  void a_warning_and_a_problem_as_short_as_a_restart_send_nothing() {
    assertThat(during(Duration.ofHours(1), FULL.asWarning())).isEmpty();
    for (int restart = 0; restart < 3; restart++) {
      assertThat(during(Duration.ofSeconds(50), FULL)).isEmpty();
      assertThat(during(STEP)).isEmpty();
    }
  }

  @Test
  void a_problem_that_pauses_briefly_has_not_ended() {
    during(Duration.ofMinutes(5), FULL);

    assertThat(during(Duration.ofSeconds(50))).isEmpty();
    assertThat(during(Duration.ofMinutes(5), FULL)).isEmpty();
  }

  @Test
  void the_problem_of_a_machine_that_has_gone_silent_has_not_ended() {
    during(Duration.ofMinutes(5), FULL);
    unheard = Set.of("m2");

    assertThat(during(Duration.ofHours(1))).isEmpty();
  }

  @Test
  void a_machine_that_takes_over_repeats_nothing_and_tells_the_end_once() {
    during(Duration.ofMinutes(5), FULL);
    List<AlertSchedule.Notice> old = schedule.notices();
    schedule = new AlertSchedule(time);
    schedule.merge(old);

    assertThat(during(Duration.ofMinutes(5), FULL)).isEmpty();
    assertThat(during(Duration.ofMinutes(5))).containsExactly("ended");
    schedule.merge(old);
    assertThat(during(Duration.ofMinutes(5))).isEmpty();
  }

  @Test
  void an_alert_that_has_reached_nobody_stays_due() {
    schedule.due(List.of(FULL), unheard);
    time.advance(AlertSchedule.GRACE);

    assertThat(schedule.due(List.of(FULL), unheard)).isPresent();
    assertThat(schedule.due(List.of(FULL), unheard)).isPresent();
  }

  @Test
  void a_clock_that_is_set_back_causes_one_reminder_at_most() {
    during(Duration.ofMinutes(5), FULL);
    time.setInstant(time.instant().minus(Duration.ofDays(30)));

    assertThat(during(Duration.ofHours(1), FULL)).containsExactly("lasting");
  }

  private List<String> during(Duration span, Problem... problems) {
    List<String> sent = new ArrayList<>();
    for (long step = 0; step < span.dividedBy(STEP); step++) {
      schedule
          .due(List.of(problems), unheard)
          .ifPresent(
              alert -> {
                alert.begun().forEach(problem -> sent.add("begun"));
                alert.lasting().forEach(problem -> sent.add("lasting"));
                alert.ended().forEach(problem -> sent.add("ended"));
                schedule.told(alert);
              });
      time.advance(STEP);
    }
    return sent;
  }
}
