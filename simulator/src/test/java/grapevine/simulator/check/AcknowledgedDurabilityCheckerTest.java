package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.assertViolates;
import static grapevine.simulator.check.ReplicaScript.record;
import static grapevine.simulator.check.ReplicaScript.timestamp;
import static org.assertj.core.api.Assertions.assertThatCode;

import grapevine.protocol.LogRecord;
import org.junit.jupiter.api.Test;

/** R11. */
class AcknowledgedDurabilityCheckerTest {
  private final AcknowledgedDurabilityChecker checker = new AcknowledgedDurabilityChecker();
  private final ReplicaScript rm1 = new ReplicaScript(checker, "rm1").open();
  private final ReplicaScript rm2 = new ReplicaScript(checker, "rm2").open();
  private final LogRecord first = record("rm1", 1, 1);
  private final LogRecord second = record("rm2", 1, 1);

  @Test
  void any_record_of_the_call_id_on_any_disk_counts() {
    rm1.append(first).commit();
    rm2.append(second).commit();
    assertThatCode(() -> checker.acknowledged("fe1", first.callId(), 2)).doesNotThrowAnyException();
  }

  @Test
  void it_counts_after_it_was_discarded_and_its_replica_manager_crashed() {
    rm1.append(first).apply(first).commit().discard(timestamp("rm1", 1)).commit().crash();
    assertThatCode(() -> checker.acknowledged("fe1", first.callId(), 1)).doesNotThrowAnyException();
  }

  @Test
  void two_records_on_one_disk_are_one() {
    rm1.append(first, second).commit();
    assertViolates("true-durability", () -> checker.acknowledged("fe1", first.callId(), 2));
  }

  @Test
  void an_open_transaction_does_not_count() {
    rm1.append(first).commit();
    rm2.append(second).step();
    assertViolates("true-durability", () -> checker.acknowledged("fe1", first.callId(), 2));
  }

  @Test
  void a_record_lost_in_a_crash_does_not_count() {
    rm1.append(first).step().crash().open().commit();
    assertViolates("true-durability", () -> checker.acknowledged("fe1", first.callId(), 1));
  }
}
