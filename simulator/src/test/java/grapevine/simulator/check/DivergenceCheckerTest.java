package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.assertViolates;
import static grapevine.simulator.check.ReplicaScript.member;
import static grapevine.simulator.check.ReplicaScript.record;
import static org.assertj.core.api.Assertions.assertThatCode;

import grapevine.protocol.Effect;
import grapevine.protocol.VectorTimestamp;
import org.junit.jupiter.api.Test;

/** Divergences that a replica manager reports itself count too. */
class DivergenceCheckerTest {
  private final ReplicaScript rm1 = new ReplicaScript(new DivergenceChecker(), "rm1");

  @Test
  void gossip_and_acknowledgements_are_no_divergence() {
    assertThatCode(() -> rm1.send(rm1.gossip()).acknowledge(record("rm1", 1, 1).dot()))
        .doesNotThrowAnyException();
  }

  @Test
  void a_reported_divergence_is_one() {
    assertViolates(
        "no-divergence",
        () -> rm1.emit(new Effect.Diverged(member("rm2"), VectorTimestamp.ZERO, 1, 2)));
  }
}
