package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.after;
import static grapevine.simulator.check.ReplicaScript.assertViolates;
import static grapevine.simulator.check.ReplicaScript.pending;
import static grapevine.simulator.check.ReplicaScript.record;
import static grapevine.simulator.check.ReplicaScript.timestamp;
import static grapevine.simulator.check.ReplicaScript.withFounders;
import static org.assertj.core.api.Assertions.assertThatCode;

import grapevine.protocol.LogRecord;
import org.junit.jupiter.api.Test;

/** R6: which writes an update has to wait for. */
class UpdateAcceptanceCheckerTest {
  private final ReplicaScript rm1 =
      new ReplicaScript(withFounders(3, UpdateAcceptanceChecker::new), "rm1").open();
  private final LogRecord own = record("rm1", 1, 1);
  private final LogRecord others = record("rm2", 1, 2);

  @Test
  void a_write_that_was_stamped_here_need_not_be_executed() {
    assertThatCode(() -> rm1.append(own, record("rm1", 2, 3, pending(own))).step())
        .doesNotThrowAnyException();
  }

  @Test
  void a_write_that_was_stamped_elsewhere_has_to_be_executed() {
    rm1.append(others).step();
    assertViolates("acceptance", () -> rm1.append(record("rm1", 1, 3, pending(others))).step());
  }

  @Test
  void executed_dependencies_are_enough() {
    rm1.append(others).apply(others).commit();
    assertThatCode(
            () -> {
              rm1.append(record("rm1", 1, 3, pending(others))).commit();
              rm1.append(record("rm1", 2, 4, after(timestamp("rm2", 1)))).commit();
            })
        .doesNotThrowAnyException();
  }

  @Test
  void a_timestamp_that_is_not_covered_is_caught() {
    rm1.append(others).step();
    assertViolates(
        "acceptance", () -> rm1.append(record("rm1", 1, 3, after(timestamp("rm2", 1)))).step());
  }
}
