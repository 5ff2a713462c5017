package grapevine.faults.storm;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.faults.storm.Line.Fault;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** In each test, forced updates succeed every second, except between 10 and 40 s. */
class LivenessTest {
  @Test
  void one_machine_excuses_nothing() {
    assertThat(violations(fault(FaultKind.KILL, 2, 1, 10, 40)))
        .containsExactly(
            "no forced update succeeded from 10000 to 40000 ms, although machines 1 and 3 were well");
  }

  @Test
  void a_majority_gets_ten_seconds_after_it_can_talk_again() {
    Fault dead = fault(FaultKind.KILL, 2, 1, 10, 50);

    assertThat(violations(dead, fault(FaultKind.PARTITION, 3, 1, 11, 30))).isEmpty();
    assertThat(violations(dead, fault(FaultKind.PARTITION, 3, 1, 11, 29))).hasSize(1);
  }

  @Test
  void a_cut_link_excuses_only_its_own_two_machines() {
    Fault dead = fault(FaultKind.KILL, 2, 1, 10, 40);

    assertThat(violations(dead, fault(FaultKind.ONE_WAY, 3, 1, 10, 40))).isEmpty();
    assertThat(violations(dead, fault(FaultKind.ONE_WAY, 3, 2, 10, 40))).hasSize(1);
  }

  @Test
  void a_wrong_clock_excuses_nothing() {
    assertThat(
            violations(
                fault(FaultKind.CLOCK_JUMP, 1, 2, 10, 40), fault(FaultKind.KILL, 2, 1, 10, 40)))
        .hasSize(1);
  }

  @Test
  void a_short_fault_inside_a_long_one_does_not_end_it() {
    assertThat(
            violations(
                fault(FaultKind.KILL, 1, 2, 10, 40),
                fault(FaultKind.KILL, 2, 1, 10, 40),
                fault(FaultKind.SLOW_DISK, 1, 2, 12, 14)))
        .isEmpty();
  }

  private static List<String> violations(Fault... faults) {
    List<Line.Forced> updates =
        LongStream.rangeClosed(0, 60)
            .mapToObj(
                second -> {
                  boolean isLost = second > 10 && second < 40;
                  Line.Result result = isLost ? Line.Result.UNKNOWN : Line.Result.DONE;
                  long at = second * 1_000;
                  return new Line.Forced("name", ForcedOperation.CLAIM, "a", 0, at, at, result);
                })
            .toList();
    return new Liveness(List.of(faults), updates, 60_000).violations();
  }

  private static Fault fault(FaultKind kind, int machine, int peer, long start, long end) {
    return new Fault(kind, machine, peer, 0, start * 1_000, end * 1_000);
  }
}
