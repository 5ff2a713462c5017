package grapevine.common;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoopPacerTest {
  private final VirtualTime time = new VirtualTime();
  private final List<Long> parkedNanos = new ArrayList<>();
  private final LoopPacer pace = new LoopPacer(time, parkedNanos::add);

  @Test
  void a_busy_loop_begins_its_next_turn_half_a_millisecond_after_the_last() {
    pace.begin(4);
    time.advance(Duration.ofNanos(200_000));

    pace.await();

    assertThat(parkedNanos).containsExactly(300_000L);
  }

  @Test
  void a_loop_that_expects_many_inputs_waits_a_millisecond() {
    pace.begin(1);
    pace.expectMany();

    pace.await();

    assertThat(parkedNanos).containsExactly(1_000_000L);
  }

  @Test
  void few_inputs_cause_no_delay() {
    pace.begin(4);
    pace.begin(3);

    pace.await();

    assertThat(parkedNanos).isEmpty();
  }
}
