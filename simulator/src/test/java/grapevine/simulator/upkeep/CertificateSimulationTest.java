package grapevine.simulator.upkeep;

import static org.assertj.core.api.Assertions.assertThatNoException;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CertificateSimulationTest {
  /** U5. */
  @Test
  void a_due_certificate_is_renewed_if_any_machine_can_and_within_the_authoritys_limits() {
    for (int seed = 1; seed <= 20; seed++) {
      long chosen = seed;
      assertThatNoException()
          .as("seed %d", seed)
          .isThrownBy(() -> CertificateSimulation.run(chosen, 5));
    }
  }
}
