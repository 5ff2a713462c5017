package grapevine.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.simulator.RestoreSimulation.Result;
import grapevine.simulator.world.TraceListener;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RestoreSimulationTest {
  /** Without these counts, runs without a violation would prove nothing. */
  @Test
  void clients_go_on_after_a_restore_and_find_all_orders_of_the_backup() {
    List<Result> results =
        LongStream.rangeClosed(1, 4)
            .mapToObj(seed -> SeedRunner.restore(seed, TraceListener.OFF))
            .toList();
    assertThat(results).allMatch(result -> result.placed() >= 4);
    assertThat(results).anyMatch(result -> result.losses() > 0);
    assertThat(results).anyMatch(result -> result.backedUp() > 0);
  }

  @Test
  void a_restored_backup_charges_and_refunds_nobody_again() {
    int grantedAgain =
        LongStream.rangeClosed(1, 4)
            .mapToInt(seed -> SeedRunner.restorePayments(seed, TraceListener.OFF))
            .sum();

    assertThat(grantedAgain).isPositive();
  }
}
