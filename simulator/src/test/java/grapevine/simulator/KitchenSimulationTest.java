package grapevine.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Only the long checks run this campaign in full, so one seed shows here that it still works. */
@NullMarked
class KitchenSimulationTest {
  @Test
  void a_run_with_front_ends_of_their_own_ends_without_a_violation() {
    assertThat(new SeedCheck.Kitchens().apply(9)).isNull();
  }
}
