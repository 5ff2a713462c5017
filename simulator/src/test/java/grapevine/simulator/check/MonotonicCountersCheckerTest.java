package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.assertViolates;
import static org.assertj.core.api.Assertions.assertThatCode;

import grapevine.protocol.DurableState;
import grapevine.protocol.VectorTimestamp;
import org.junit.jupiter.api.Test;

/** Invariant 14, R6a, R9. */
class MonotonicCountersCheckerTest {
  private final ReplicaScript rm1 = new ReplicaScript(new MonotonicCountersChecker(), "rm1").open();

  private ReplicaScript save(long released, long confirmed, long lamport) {
    VectorTimestamp nothing = VectorTimestamp.ZERO;
    return rm1.save(
        new DurableState.Timestamps(nothing, nothing, nothing, released, confirmed, lamport));
  }

  @Test
  void values_lost_in_a_crash_may_be_lower_again() {
    assertThatCode(
            () -> {
              save(2, 1, 5).commit();
              save(9, 9, 9).crash().open();
              save(2, 2, 5).commit();
            })
        .doesNotThrowAnyException();
  }

  @Test
  void released_confirmed_and_lamport_must_not_fall_in_a_restart() {
    save(2, 2, 2).commit().crash().open();
    assertViolates("saved-never-falls", () -> save(1, 2, 2).commit());
    assertViolates("saved-never-falls", () -> save(2, 1, 2).commit());
    assertViolates("saved-never-falls", () -> save(2, 2, 1).commit());
  }
}
