package grapevine.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VirtualTimeSchedulerTest {
  private final VirtualTimeScheduler timeline = new VirtualTimeScheduler();
  private final List<String> happened = new ArrayList<>();

  @Test
  void events_happen_by_time_and_then_as_planned() {
    timeline.after(20, () -> happened.add("late"));
    timeline.after(10, () -> happened.add("first of two"));
    timeline.after(10, () -> happened.add("second of two"));

    timeline.runUntil(15);
    assertThat(happened).containsExactly("first of two", "second of two");
    assertThat(timeline.nowMicros()).isEqualTo(15);

    timeline.runUntil(20);
    assertThat(happened).last().isEqualTo("late");
  }

  @Test
  void an_event_plans_further_ones_from_its_own_time() {
    timeline.after(10, () -> timeline.after(5, () -> happened.add("at " + timeline.nowMicros())));

    timeline.runUntil(100);

    assertThat(happened).containsExactly("at 15");
  }
}
