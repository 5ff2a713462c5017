package grapevine.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoverageMinimumTest {
  /** The worst case: all of a count comes in bursts as large as the cap. */
  @ParameterizedTest
  @ValueSource(ints = {5, 150, 2000, 30_000})
  void no_range_is_likely_to_fail_even_if_the_average_is_at_the_floor(int perThousand) {
    CoverageMinimum floor = new CoverageMinimum(perThousand);
    long burst = floor.capped(Long.MAX_VALUE);
    double share = perThousand / 1000.0 / burst;
    for (int seeds = 1; seeds <= 2000; seeds += 37) {
      long least = floor.least(seeds);
      double failing = 0;
      double exactly = Math.pow(1 - share, seeds);
      for (long bursts = 0; bursts * burst < least; bursts++) {
        failing += exactly;
        exactly *= (seeds - bursts) / (bursts + 1.0) * share / (1 - share);
      }
      assertThat(failing).as(seeds + " seeds").isLessThan(1e-4);
    }
  }

  @Test
  void a_long_range_must_come_close_to_the_floor() {
    assertThat(new CoverageMinimum(150).least(100_000)).isBetween(14_000L, 15_000L);
  }

  @Test
  void one_seed_with_a_burst_does_not_make_up_for_all_others() {
    CoverageMinimum floor = new CoverageMinimum(150);
    assertThat(floor.capped(1_000_000)).isLessThan(floor.least(300));
  }
}
