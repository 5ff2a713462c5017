package grapevine.simulator.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.simulator.check.Probe.LinkState;
import java.util.List;
import org.junit.jupiter.api.Test;

class FrontEndReadinessCheckerTest {
  private static final MemberId RM1 = new MemberId("rm1", 1);

  private final FrontEndReadinessChecker checker = new FrontEndReadinessChecker();

  private void observe(boolean isReachable, boolean mayAsk, long atMillis) {
    checker.linkObserved(new LinkState("fe1", RM1, isReachable, mayAsk, 1000 * atMillis));
  }

  @Test
  void a_front_end_has_a_second_to_notice_a_reachable_replica_manager() {
    assertThatCode(
            () -> {
              observe(true, false, 0);
              observe(true, false, 1000);
              observe(true, true, 1100);
              observe(true, false, 1200);
              observe(false, false, 2100);
              observe(true, false, 2300);
              observe(true, false, 3300);
            })
        .doesNotThrowAnyException();
  }

  @Test
  void ignoring_a_reachable_replica_manager_for_longer_is_caught() {
    observe(true, false, 0);
    observe(true, false, 600);
    assertThatThrownBy(() -> observe(true, false, 1100))
        .isInstanceOf(InvariantViolated.class)
        .hasMessageContaining("rm1");
  }

  /** It may learn later than the front ends that it is no longer a member. */
  @Test
  void a_replica_manager_that_is_no_longer_a_member_need_not_be_called() {
    ReplicaScript rm2 = new ReplicaScript(checker, "rm2").open();
    rm2.members = List.of(new Member(RM1, Member.State.FENCED, "", 1, 0));
    rm2.commit();
    assertThatCode(
            () -> {
              observe(true, false, 0);
              observe(true, false, 2000);
            })
        .doesNotThrowAnyException();
  }
}
