package grapevine.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TurnPaceTest {
  private final TurnPace pace = new TurnPace();

  @Test
  void a_busy_loop_begins_its_next_turn_half_a_millisecond_after_the_last() {
    assertTurnsLast(500_000, () -> pace.begin(4));
  }

  @Test
  void a_loop_that_expects_many_inputs_waits_a_millisecond() {
    assertTurnsLast(
        1_000_000,
        () -> {
          pace.begin(1);
          pace.expectMany();
        });
  }

  private void assertTurnsLast(long nanos, Runnable turn) {
    long beganNanos = System.nanoTime();
    int turns = 20;
    for (int i = 0; i < turns; i++) {
      pace.await();
      turn.run();
    }
    pace.await();
    // Parking may end early, once in a while.
    assertThat(System.nanoTime() - beganNanos).isGreaterThan((turns - 4) * nanos);
  }

  @Test
  void few_inputs_cause_no_delay() {
    long beganNanos = System.nanoTime();
    for (int i = 0; i < 10_000; i++) {
      pace.await();
      pace.begin(3);
    }
    assertThat(System.nanoTime() - beganNanos).isLessThan(5_000_000_000L);
  }
}
