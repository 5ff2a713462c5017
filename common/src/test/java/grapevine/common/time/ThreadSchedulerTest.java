package grapevine.common.time;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ThreadSchedulerTest {
  private final Scheduler scheduler = new ThreadScheduler("rm1");

  @Test
  void a_blocked_job_delays_no_other_and_has_ended_when_close_returns() throws Exception {
    CountDownLatch blocked = new CountDownLatch(1);
    AtomicBoolean hasEnded = new AtomicBoolean();
    CompletableFuture<String> other = new CompletableFuture<>();
    scheduler.repeat(
        "blocked",
        Duration.ZERO,
        Duration.ofDays(1),
        () -> {
          try {
            blocked.countDown();
            new CountDownLatch(1).await();
          } finally {
            hasEnded.set(true);
          }
        });
    blocked.await();

    scheduler.executor("other").execute(() -> other.complete(Thread.currentThread().getName()));

    assertThat(other.get(60, SECONDS)).isEqualTo("rm1-other");
    scheduler.close();
    assertThat(hasEnded).isTrue();
  }

  @Test
  void a_task_can_close_its_own_scheduler_and_later_executors_take_no_tasks() throws Exception {
    var isInterrupted =
        scheduler
            .executor("closing")
            .submit(
                () -> {
                  scheduler.close();
                  return Thread.interrupted();
                });

    assertThat(isInterrupted.get(60, SECONDS)).isFalse();
    assertThat(scheduler.executor("late").isTerminated()).isTrue();
  }
}
