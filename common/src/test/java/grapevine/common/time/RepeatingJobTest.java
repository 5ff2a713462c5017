package grapevine.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RepeatingJobTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final VirtualTime time = new VirtualTime();
  private final AtomicInteger runs = new AtomicInteger();
  private Runnable wake;

  @Test
  void several_wake_ups_end_the_pause_once() {
    wake = time.scheduler().pace("job", HOUR, this::count);

    wake.run();
    wake.run();
    time.runDue();
    assertThat(runs).hasValue(1);

    time.advance(HOUR);
    assertThat(runs).hasValue(2);
  }

  @Test
  void wake_up_during_a_run_skips_the_next_pause() {
    Scheduler.PacedJob job =
        () -> {
          if (runs.get() == 0) {
            wake.run();
          }
          return count();
        };
    wake = time.scheduler().pace("job", Duration.ZERO, job);

    time.runDue();

    assertThat(runs).hasValue(2);
  }

  private Duration count() {
    runs.incrementAndGet();
    return HOUR;
  }
}
