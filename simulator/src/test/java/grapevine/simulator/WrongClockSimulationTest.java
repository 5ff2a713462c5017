package grapevine.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.simulator.world.TraceListener;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class WrongClockSimulationTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 6})
  void nothing_is_erased_early_with_one_machine_and_with_three(long seed) {
    assertThat(
            SeedReplayResult.violationOf(
                () -> WrongClockSimulation.runIfDue(seed, TraceListener.OFF)))
        .isEmpty();
  }
}
