package grapevine.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class StandingDelayTest {
  private static final long MILLI = 1_000_000;

  private final StandingDelay delay = new StandingDelay();
  private long nowNanos;

  @Test
  void one_long_duration_among_short_ones_does_not_count() {
    work(5);
    work(900);

    assertThat(delay.nanos(nowNanos)).isEqualTo(5 * MILLI);
  }

  @Test
  void two_long_durations_in_a_row_count() {
    work(400);
    work(900);

    assertThat(delay.nanos(nowNanos)).isEqualTo(400 * MILLI);
  }

  @Test
  void work_that_is_still_running_counts_with_half_of_its_time() {
    work(400);
    work(400);

    assertThat(delay.nanosDuring(nowNanos, nowNanos + 600 * MILLI)).isEqualTo(400 * MILLI);
    assertThat(delay.nanosDuring(nowNanos, nowNanos + 3_000 * MILLI)).isEqualTo(1_500 * MILLI);
  }

  @Test
  void it_ends_when_the_work_does_and_a_rest_separates_two_long_durations() {
    work(400);
    work(400);
    nowNanos += StandingDelay.EXPIRY_NANOS + 400 * MILLI;
    assertThat(delay.nanos(nowNanos)).isZero();

    work(400);
    assertThat(delay.nanos(nowNanos)).isZero();
  }

  private void work(long millis) {
    delay.record(nowNanos, nowNanos + millis * MILLI);
    nowNanos += millis * MILLI;
  }
}
