package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.assertViolates;
import static grapevine.simulator.check.ReplicaScript.record;
import static grapevine.simulator.check.ReplicaScript.timestamp;
import static grapevine.simulator.check.ReplicaScript.withFounders;
import static org.assertj.core.api.Assertions.assertThatCode;

import grapevine.protocol.LogRecord;
import grapevine.protocol.VectorTimestamp;
import org.junit.jupiter.api.Test;

class SettledTimestampCheckerTest {
  private static final VectorTimestamp SETTLED = timestamp("rm1", 1);

  private final Probe checker = withFounders(2, SettledTimestampChecker::new);
  private final ReplicaScript rm1 = new ReplicaScript(checker, "rm1").open();
  private final ReplicaScript rm2 = new ReplicaScript(checker, "rm2").open();
  private final LogRecord placed = record("rm1", 1, 1);
  private final LogRecord ignorant = record("rm2", 1, 2);
  private final LogRecord knowing = record("rm2", 1, 3);

  @Test
  void records_that_all_have_executed_may_be_settled_while_others_are_under_way() {
    executeEverywhere();
    rm2.append(knowing).commit();
    assertThatCode(() -> rm1.settle(SETTLED).commit().settle(SETTLED).commit())
        .doesNotThrowAnyException();
  }

  @Test
  void a_record_stamped_without_knowing_it_may_have_been_executed() {
    rm2.append(ignorant).commit();
    executeEverywhere();
    assertThatCode(() -> rm1.append(ignorant).apply(ignorant).settle(SETTLED).commit())
        .doesNotThrowAnyException();
  }

  @Test
  void a_record_stamped_without_knowing_it_must_not_be_under_way() {
    rm2.append(ignorant).commit();
    executeEverywhere();
    assertViolates("settled", () -> rm1.append(ignorant).settle(SETTLED).commit());
  }

  @Test
  void a_record_stamped_in_the_step_that_executed_it_does_not_know_it() {
    rm1.append(placed).apply(placed).commit();
    rm2.append(placed).apply(placed).append(ignorant).commit();
    assertViolates("settled", () -> rm1.settle(SETTLED).commit());
  }

  @Test
  void an_own_record_that_waits_for_a_second_disk_is_under_way() {
    rm1.append(placed, record("rm1", 2, 4)).apply(placed).commit();
    rm2.append(placed).apply(placed).commit();
    assertViolates("settled", () -> rm1.settle(SETTLED).commit());
  }

  @Test
  void a_stamp_lost_in_a_crash_does_not_count() {
    rm2.append(ignorant).step().crash().open();
    executeEverywhere();
    rm2.append(knowing).commit();
    assertThatCode(() -> rm1.settle(SETTLED).commit()).doesNotThrowAnyException();
  }

  @Test
  void every_member_has_to_have_executed_it_on_its_disk() {
    rm1.append(placed).apply(placed).commit();
    rm2.append(placed).apply(placed).step();
    assertViolates("settled", () -> rm1.settle(SETTLED).commit());
  }

  @Test
  void it_has_to_be_executed_here() {
    rm1.append(placed).commit();
    rm2.append(placed).apply(placed).commit();
    assertViolates("settled", () -> rm1.settle(SETTLED).commit());
  }

  @Test
  void nothing_is_settled_before_every_member_was_met() {
    ReplicaScript alone =
        new ReplicaScript(withFounders(2, SettledTimestampChecker::new), "rm1").open();
    assertViolates("settled", () -> alone.append(placed).apply(placed).settle(SETTLED).commit());
  }

  @Test
  void it_never_falls() {
    executeEverywhere();
    rm1.settle(SETTLED).commit();
    assertViolates("settled", () -> rm1.settle(VectorTimestamp.ZERO).commit());
  }

  @Test
  void a_settled_timestamp_lost_in_a_crash_does_not_count() {
    executeEverywhere();
    assertThatCode(
            () -> rm1.settle(SETTLED).step().crash().open().settle(VectorTimestamp.ZERO).commit())
        .doesNotThrowAnyException();
  }

  private void executeEverywhere() {
    rm1.append(placed).apply(placed).commit();
    rm2.append(placed).apply(placed).commit();
  }
}
