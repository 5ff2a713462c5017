package grapevine.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class HeapBudgetTest {
  @Test
  void limits_are_in_proportion_to_the_heap() {
    assertThat(HeapBudget.scale(100, 192L << 20)).isEqualTo(25);
    assertThat(HeapBudget.scale(100, 3072L << 20)).isEqualTo(400);
  }

  @Test
  void separate_processes_keep_the_usual_limits() {
    assertThat(HeapBudget.scale(100)).isEqualTo(100);
  }
}
