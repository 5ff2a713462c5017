package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.assertViolates;
import static grapevine.simulator.check.ReplicaScript.record;
import static org.assertj.core.api.Assertions.assertThatCode;

import grapevine.protocol.LogRecord;
import org.junit.jupiter.api.Test;

/** Invariant 8. */
class AppliedOnceCheckerTest {
  private final AppliedOnceChecker checker = new AppliedOnceChecker();
  private final ReplicaScript rm1 = new ReplicaScript(checker, "rm1");
  private final ReplicaScript rm2 = new ReplicaScript(checker, "rm2");
  private final LogRecord first = record("rm1", 1, 1);
  private final LogRecord second = record("rm2", 1, 1);

  @Test
  void each_replica_applies_a_call_id_once_and_reconciles_further_records() {
    assertThatCode(
            () -> {
              rm1.apply(first).reconcile(second).commit();
              rm2.apply(second).commit().reconcile(first).commit();
            })
        .doesNotThrowAnyException();
  }

  @Test
  void a_record_lost_in_a_crash_is_applied_again() {
    assertThatCode(() -> rm1.apply(first).step().crash().open().apply(second).commit())
        .doesNotThrowAnyException();
  }

  @Test
  void the_second_record_of_a_call_id_is_not_applied() {
    assertViolates("applied-once", () -> rm1.apply(first).apply(second));
  }

  @Test
  void a_committed_record_is_not_applied_again_after_a_crash() {
    rm1.apply(first).commit().crash().open();
    assertViolates("applied-once", () -> rm1.apply(first));
  }

  @Test
  void a_record_is_not_reconciled_without_an_applied_one() {
    assertViolates("applied-once", () -> rm1.reconcile(second));
  }
}
