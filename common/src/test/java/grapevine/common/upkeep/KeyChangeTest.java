package grapevine.common.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.upkeep.KeyChange.Agreed;
import grapevine.common.upkeep.KeyChange.Staged;
import grapevine.common.upkeep.KeyChange.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Three machines change their key, several at once. Between any two steps, a machine may crash or
 * be cut off, and a message or a forced update may be lost or arrive late.
 */
@NullMarked
class KeyChangeTest {
  private static final int SEEDS = 3_000;
  private static final int STEPS = 400;

  private interface Rule {
    Step next(Agreed seen, Staged staged, boolean isUsedByPeer, boolean isOverdue);
  }

  @Test
  void all_machines_end_with_the_chosen_key_wherever_one_crashes_or_is_cut_off() {
    int replaced = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Shop shop = new Shop(seed, KeyChange::next);
      assertThat(shop.endsWell()).as("seed %d", seed).isTrue();
      replaced += shop.agreed().fingerprint() == null ? 0 : 1;
    }
    assertThat(replaced).as("histories with a new key").isGreaterThan(SEEDS / 4);
  }

  @Test
  void a_machine_that_asked_no_peer_would_be_left_behind() {
    assertCaught(
        (seen, staged, isUsed, isOverdue) -> KeyChange.next(seen, staged, false, isOverdue));
  }

  @Test
  void a_machine_that_discarded_an_overdue_key_would_be_left_behind() {
    assertCaught(
        (seen, staged, isUsed, isOverdue) -> {
          Step step = KeyChange.next(seen, staged, isUsed, isOverdue);
          return step == Step.CANCEL ? Step.DISCARD : step;
        });
  }

  @Test
  void a_key_that_nobody_cancelled_would_stay_staged() {
    assertCaught((seen, staged, isUsed, isOverdue) -> KeyChange.next(seen, staged, isUsed, false));
  }

  private static void assertCaught(Rule mutant) {
    assertThat(IntStream.range(0, SEEDS).allMatch(seed -> new Shop(seed, mutant).endsWell()))
        .isFalse();
  }

  private static final class Machine {
    String key = "first";
    Optional<Staged> staged = Optional.empty();
    int executed;
    boolean isReachable = true;

    // The attempt that it leads, and how far it is. A crash forgets both.
    @Nullable Staged led;
    int stagedAt;
  }

  private static final class Shop {
    private final Random random;
    private final Rule rule;
    private final List<Machine> machines = List.of(new Machine(), new Machine(), new Machine());
    private final List<Agreed> log = new ArrayList<>(List.of(Agreed.NONE));
    private final List<Runnable> late = new ArrayList<>();
    private int keys;

    Shop(int seed, Rule rule) {
      random = new Random(seed);
      this.rule = rule;
    }

    boolean endsWell() {
      for (int step = 0; step < STEPS; step++) {
        act(machines.get(random.nextInt(machines.size())));
      }
      machines.forEach(machine -> machine.isReachable = true);
      Collections.shuffle(late, random);
      List.copyOf(late).forEach(Runnable::run);
      for (int round = 0; round < 4; round++) {
        machines.forEach(this::catchUp);
        machines.forEach(machine -> look(machine, true));
      }
      String chosen = Optional.ofNullable(agreed().fingerprint()).orElse("first");
      return machines.stream().allMatch(each -> each.key.equals(chosen) && each.staged.isEmpty());
    }

    private void act(Machine machine) {
      int dice = random.nextInt(100);
      if (dice < 2) {
        machine.led = null;
      } else if (dice < 10) {
        machine.isReachable = dice >= 4;
      } else if (dice < 13 && machine.led == null) {
        begin(machine);
      } else if (dice < 45) {
        lead(machine);
      } else if (dice < 75) {
        catchUp(machine);
      } else if (dice < 78 && !late.isEmpty()) {
        late.remove(random.nextInt(late.size())).run();
      } else if (machine.led == null) {
        look(machine, random.nextInt(10) == 0);
      }
    }

    private void begin(Machine machine) {
      long attempt = seenBy(machine).attempt() + 1;
      if (KeyChange.mayBegin(seenBy(machine), machine.staged)
          && hasMajority(machine)
          && append(agreed().begin(attempt))) {
        machine.executed = log.size() - 1;
        machine.led = new Staged(attempt, "key " + ++keys);
        machine.stagedAt = 0;
      }
    }

    private void lead(Machine machine) {
      Staged key = machine.led;
      if (key == null) {
        return;
      }
      boolean isLate = random.nextInt(8) == 0;
      if (machine.stagedAt == machines.size()) {
        machine.led = null;
        Runnable finish = () -> append(agreed().finish(key.attempt(), key.fingerprint()));
        if (isLate || !hasMajority(machine)) {
          late.add(finish);
        } else {
          finish.run();
        }
        return;
      }
      Machine target = machines.get(machine.stagedAt);
      String sentWith = machine.key;
      if (isLate || !canTalk(machine, target)) {
        machine.led = null;
        late.add(() -> stage(target, key, sentWith));
      } else if (stage(target, key, sentWith)) {
        machine.stagedAt++;
      } else if (random.nextInt(8) == 0) {
        machine.led = null;
      }
    }

    private boolean stage(Machine target, Staged key, String sentWith) {
      boolean isTaken =
          target.key.equals(sentWith)
              && KeyChange.mayStage(seenBy(target), target.staged, key.attempt());
      if (isTaken) {
        target.staged = Optional.of(key);
      }
      return isTaken;
    }

    private void look(Machine machine, boolean isOverdue) {
      if (machine.staged.isEmpty()) {
        return;
      }
      Staged staged = machine.staged.get();
      boolean isUsed =
          machine.isReachable
              && machines.stream()
                  .anyMatch(peer -> peer.isReachable && peer.key.equals(staged.fingerprint()));
      switch (rule.next(seenBy(machine), staged, isUsed, isOverdue)) {
        case WAIT -> {}
        case SWITCH -> {
          machine.key = staged.fingerprint();
          machine.staged = Optional.empty();
        }
        case DISCARD -> machine.staged = Optional.empty();
        case CANCEL -> {
          if (hasMajority(machine)) {
            append(agreed().begin(staged.attempt() + 1));
          }
        }
      }
    }

    private void catchUp(Machine machine) {
      if (hasMajority(machine)) {
        machine.executed = log.size() - 1;
      }
    }

    private boolean hasMajority(Machine machine) {
      return machines.stream().filter(other -> canTalk(machine, other)).count() >= 2;
    }

    private static boolean canTalk(Machine one, Machine other) {
      return one.equals(other)
          || (one.isReachable && other.isReachable && one.key.equals(other.key));
    }

    private boolean append(Optional<Agreed> next) {
      next.ifPresent(log::add);
      return next.isPresent();
    }

    private Agreed seenBy(Machine machine) {
      return log.get(machine.executed);
    }

    Agreed agreed() {
      return log.get(log.size() - 1);
    }
  }
}
