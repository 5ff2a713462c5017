package grapevine.serve.problems;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Phrase;
import grapevine.common.release.ProcessRelease;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.UpgradeWait.Health;
import grapevine.protocol.Member;
import grapevine.replica.member.MemberListResponse;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class UpgradeWatchTest {
  private static final MachineReport WELL = report(ProcessRelease.HERE, true);
  private static final MemberListResponse.Entry M2 =
      new MemberListResponse.Entry("rm2", "1", Member.State.ACTIVE, "a:1", 0, null, 1L);

  @Test
  void the_day_counts_only_while_all_machines_run_this_release() {
    assertThat(health(1, List.of(WELL), List.of())).isEqualTo(Health.WELL);
    assertThat(health(2, List.of(WELL), List.of())).isEqualTo(Health.TROUBLED);
    assertThat(health(1, List.of(report("0.4.0", true)), List.of())).isEqualTo(Health.CHANGING);
  }

  @Test
  void a_restart_or_a_failing_mail_server_only_pauses_the_day() {
    Problem mail = problem(Problem.Code.MAIL_FAILING);
    assertThat(health(1, List.of(report(ProcessRelease.HERE, false)), List.of()))
        .isEqualTo(Health.UNCERTAIN);
    assertThat(UpgradeWatch.verdict(0, List.of(), List.of(mail)))
        .isEqualTo(new UpgradeWatch.Verdict(Health.UNCERTAIN, Phrase.of("It is wrong.")));
    assertThat(health(0, List.of(), List.of(mail, problem(Problem.Code.BACKUP_FAILED))))
        .isEqualTo(Health.TROUBLED);
  }

  @Test
  void what_the_owner_has_left_undone_is_no_trouble() {
    assertThat(health(0, List.of(), List.of(problem(Problem.Code.NO_BACKUP))))
        .isEqualTo(Health.WELL);
    assertThat(health(0, List.of(), List.of(problem(Problem.Code.BACKUP_FAILED))))
        .isEqualTo(Health.TROUBLED);
  }

  @Test
  void a_machine_that_is_silent_new_or_full_cannot_stand_in_during_a_restart() {
    MachineReport full = report(ProcessRelease.HERE, true, problem(Problem.Code.DISK_ALMOST_FULL));
    assertThat(UpgradeWatch.peer(M2, List.of(WELL)).isWell()).isTrue();
    assertThat(UpgradeWatch.peer(M2, List.of()).isWell()).isFalse();
    assertThat(UpgradeWatch.peer(M2, List.of(report(ProcessRelease.HERE, false))).isWell())
        .isFalse();
    assertThat(UpgradeWatch.peer(M2, List.of(full)).isWell()).isFalse();
  }

  private static Health health(int others, List<MachineReport> reports, List<Problem> problems) {
    return UpgradeWatch.verdict(others, reports, problems).health();
  }

  private static Problem problem(Problem.Code code) {
    return code.serious("It is wrong.", "Mend it.");
  }

  private static MachineReport report(String release, boolean isSettled, Problem... problems) {
    return new MachineReport(
        2,
        release,
        0,
        isSettled,
        List.of(problems),
        List.of(),
        BackupState.first(2, "", 0),
        false,
        List.of(),
        null);
  }
}
