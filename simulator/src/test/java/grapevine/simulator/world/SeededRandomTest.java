package grapevine.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SeededRandomTest {
  /** Otherwise a new fault would change every workload. */
  @Test
  void a_fork_does_not_depend_on_what_was_drawn_or_forked_before() {
    SeededRandom used = new SeededRandom(5);
    used.between(1, 100);
    used.fork("faults").between(1, 100);

    assertThat(used.fork("workload").between(0L, Long.MAX_VALUE - 1))
        .isEqualTo(new SeededRandom(5).fork("workload").between(0L, Long.MAX_VALUE - 1));
  }

  @Test
  void concerns_and_seeds_differ() {
    long one = new SeededRandom(5).fork("loss").between(0L, Long.MAX_VALUE - 1);

    assertThat(new SeededRandom(5).fork("delay").between(0L, Long.MAX_VALUE - 1)).isNotEqualTo(one);
    assertThat(new SeededRandom(6).fork("loss").between(0L, Long.MAX_VALUE - 1)).isNotEqualTo(one);
  }

  @Test
  void a_waiting_time_has_its_mean_and_its_bound() {
    SeededRandom random = new SeededRandom(1);
    long sum = 0;
    for (int i = 0; i < 10_000; i++) {
      long wait = random.around(1000);
      assertThat(wait).isBetween(0L, 10_000L);
      sum += wait;
    }
    assertThat(sum / 10_000).isBetween(950L, 1050L);
  }
}
