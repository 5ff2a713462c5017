package grapevine.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.simulator.world.WorldSettings;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** R12, in virtual time. */
@NullMarked
class GossipMeasurementTest {
  private static final int CALLS_AND_REPLIES = 4;

  @ParameterizedTest
  @ValueSource(ints = {3, 9})
  void the_messages_of_an_update_grow_with_the_cluster_and_no_faster(int replicas) {
    GossipMeasurement.Result found =
        GossipMeasurement.measure(WorldSettings.of(replicas), 1, false);

    double atRest = 2.0 * replicas * (replicas - 1) / found.updatesPerSecond();
    assertThat(found.messagesPerUpdate() - CALLS_AND_REPLIES - atRest)
        .isBetween(2.0 * (replicas - 1), 6.0 * (replicas - 1));
    assertThat(found.staleMillis()).isBetween(0.1, 20.0);
    assertThat(found.settledMillis()).isBetween(found.staleMillis(), 1_000.0);
  }

  @Test
  void a_member_that_reaches_only_one_peer_gets_the_records_of_the_others_after_a_check() {
    assertThat(GossipMeasurement.measure(WorldSettings.of(5), 1, true).staleMillis())
        .isBetween(100.0, 1_100.0);
  }
}
