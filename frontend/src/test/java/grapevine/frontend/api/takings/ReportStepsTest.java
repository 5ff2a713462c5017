package grapevine.frontend.api.takings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ReportStepsTest {
  @Test
  void steps_grow_and_the_last_one_can_read_a_day_of_which_nothing_stays_in_the_cache() {
    assertThat(IntStream.range(0, 200).map(ReportSteps::ordersMax).boxed().toList())
        .isSorted()
        .doesNotHaveDuplicates()
        .endsWith(Integer.MAX_VALUE);
  }
}
