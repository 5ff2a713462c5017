package grapevine.common.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.upkeep.RestartTurn.Business;
import grapevine.common.upkeep.RestartTurn.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RestartTurnTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  void a_shop_restarts_only_while_it_is_closed_and_has_no_open_order() {
    assertThat(RestartTurn.isGoodMoment(HOUR, new Business(false, false, 15))).isTrue();
    assertThat(RestartTurn.isGoodMoment(HOUR, new Business(false, true, 4))).isFalse();
    assertThat(RestartTurn.isGoodMoment(HOUR, new Business(true, false, 4))).isFalse();
  }

  @Test
  void a_restart_waits_for_the_package_manager_to_finish() {
    assertThat(RestartTurn.isGoodMoment(Duration.ofMinutes(4), new Business(false, false, 4)))
        .isFalse();
  }

  @Test
  void a_shop_that_never_closes_restarts_at_night_after_three_days() {
    Duration waited = Duration.ofDays(3);
    assertThat(RestartTurn.isGoodMoment(waited, new Business(true, false, 4))).isTrue();
    assertThat(RestartTurn.isGoodMoment(waited, new Business(true, false, 19))).isFalse();
    assertThat(RestartTurn.isGoodMoment(waited, new Business(true, true, 4))).isFalse();
  }

  @Test
  void no_machine_restarts_while_another_is_unwell() {
    RestartTurn turn = new RestartTurn(1);
    List<Peer> others = List.of(new Peer(2, true, false), new Peer(3, false, false));
    for (int look = 0; look < 3; look++) {
      assertThat(turn.look(true, others)).isFalse();
    }
  }

  @Test
  void machines_never_restart_two_at_a_time_and_each_gets_its_turn() {
    for (int seed = 0; seed < 2_000; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Machine> shop = IntStream.rangeClosed(1, 2 + seed % 4).mapToObj(Machine::new).toList();
      for (int step = 0; shop.stream().anyMatch(machine -> machine.needsRestart); step++) {
        // The network and the opening hours are unreliable at first.
        double luck = step < 300 ? 0.9 : 1;
        shop.get(random.nextInt(shop.size())).step(shop, random, luck);
        assertThat(shop.stream().filter(machine -> machine.phase != Phase.RUNNING).count())
            .as("machines that restart, with seed %d", seed)
            .isLessThanOrEqualTo(1);
        assertThat(step).as("steps of seed %d", seed).isLessThan(20_000);
      }
    }
  }

  private enum Phase {
    RUNNING,
    /** It still answers. */
    STOPPING,
    /** It does not answer, or says that it has just started. */
    STARTING
  }

  /** It fetches one report in each step, so it decides on reports of different ages. */
  private static final class Machine {
    private final int number;
    private final List<Peer> fetched = new ArrayList<>();
    private RestartTurn turn;
    private Phase phase = Phase.RUNNING;
    private boolean needsRestart = true;

    Machine(int number) {
      this.number = number;
      turn = new RestartTurn(number);
    }

    void step(List<Machine> shop, SplittableRandom random, double luck) {
      List<Machine> others = shop.stream().filter(other -> other.number != number).toList();
      if (phase == Phase.STOPPING) {
        phase = Phase.STARTING;
        turn = new RestartTurn(number);
      } else if (phase == Phase.STARTING) {
        needsRestart = random.nextInt(5) > 0;
        phase = needsRestart ? Phase.STARTING : Phase.RUNNING;
      } else if (fetched.size() < others.size()) {
        Machine other = others.get(fetched.size());
        boolean answers = other.phase != Phase.STARTING && random.nextDouble() < luck;
        fetched.add(new Peer(other.number, answers, answers && other.turn.isAnnounced()));
      } else {
        boolean isMyTurn = turn.look(needsRestart && random.nextDouble() < luck, fetched);
        fetched.clear();
        // The backup before an upgrade can take several looks.
        phase = isMyTurn && random.nextBoolean() ? Phase.STOPPING : Phase.RUNNING;
      }
    }
  }
}
