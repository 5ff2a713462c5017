package grapevine.common.time;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class VirtualTimeTest {
  private final VirtualTime time = new VirtualTime(Instant.EPOCH);
  private final Scheduler scheduler = time.scheduler();
  private final List<String> ran = new ArrayList<>();

  @Test
  void tasks_run_at_their_time_and_then_in_the_order_of_submission() {
    ScheduledExecutorService executor = scheduler.executor("work");
    var unused = executor.schedule(() -> note("late"), 3, SECONDS);
    executor.schedule(() -> note("cancelled"), 1, SECONDS).cancel(true);
    executor.execute(() -> note("first"));
    executor.execute(() -> note("second"));
    assertThat(ran).isEmpty();

    time.advance(ofSeconds(5));

    assertThat(ran).containsExactly("first 0", "second 0", "late 3");
    assertThat(time.millis()).isEqualTo(5_000);
  }

  @Test
  void a_job_goes_on_after_an_exception_and_ends_with_its_own_scheduler() {
    scheduler.repeat(
        "failing",
        ofSeconds(1),
        ofSeconds(2),
        () -> {
          note("a");
          throw new IllegalStateException("on purpose");
        });
    time.scheduler().repeat("other", ofSeconds(6), ofSeconds(9), () -> note("b"));

    time.advance(ofSeconds(4));
    scheduler.close();
    time.advance(ofSeconds(4));

    assertThat(ran).containsExactly("a 1", "a 3", "b 6");
  }

  @Test
  void a_jump_runs_a_missed_job_once_and_setting_the_clock_runs_nothing() {
    scheduler.repeat("job", ofSeconds(1), ofSeconds(1), () -> note("job"));

    time.setInstant(Instant.ofEpochSecond(100));
    time.runDue();
    time.jump(ofSeconds(60));

    assertThat(ran).containsExactly("job 160");
  }

  @Test
  void advancing_stops_when_the_condition_holds_and_fails_if_it_never_does() {
    scheduler.repeat("job", ofSeconds(1), ofSeconds(1), () -> note("job"));

    time.advanceUntil(() -> ran.size() == 2, ofSeconds(60));

    assertThat(time.millis()).isEqualTo(2_000);
    assertThatThrownBy(() -> time.advanceUntil(ran::isEmpty, ofSeconds(60)))
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void a_paced_job_chooses_its_pauses_and_its_end() {
    scheduler.pace(
        "job",
        ofSeconds(1),
        () -> {
          note("job");
          return ran.size() < 3 ? ofSeconds(10L * ran.size()) : Scheduler.PacedJob.END;
        });

    time.advance(ofSeconds(100));

    assertThat(ran).containsExactly("job 1", "job 11", "job 31");
  }

  @Test
  void a_failed_task_fails_the_step() {
    scheduler.executor("work").execute(() -> ran.remove(0));

    assertThatThrownBy(time::runDue).hasCauseInstanceOf(IndexOutOfBoundsException.class);
  }

  private void note(String what) {
    ran.add(what + " " + time.instant().getEpochSecond());
  }
}
