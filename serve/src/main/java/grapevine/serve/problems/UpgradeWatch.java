package grapevine.serve.problems;

import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Phrase;
import grapevine.common.release.ProcessRelease;
import grapevine.common.upkeep.RestartTurn;
import grapevine.common.upkeep.UpgradeWait.Health;
import grapevine.protocol.Member;
import grapevine.replica.member.MemberListResponse;
import grapevine.serve.upgrade.AutomaticRestart;
import grapevine.serve.upgrade.LevelHold;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the feature level's hold and the automatic restart how the shop is, and lists theirs. */
public record UpgradeWatch(LevelHold hold, AutomaticRestart restart) {
  private static final Logger LOG = LoggerFactory.getLogger(UpgradeWatch.class);

  /**
   * @param why null if the shop is well
   */
  record Verdict(Health health, @Nullable Phrase why) {}

  /**
   * @param others all other machines
   * @param reports just fetched, from those that answer
   */
  void look(
      String me,
      List<MemberListResponse.Entry> others,
      List<MachineReport> reports,
      List<Problem> problems)
      throws InterruptedException {
    boolean hasRoom =
        problems.stream()
            .noneMatch(it -> me.equals(it.machine()) && isAny(it, Problem.Code.DISK_ALMOST_FULL));
    try {
      Verdict verdict = verdict(others.size(), reports, problems);
      hold.look(verdict.health, verdict.why);
      restart.look(hasRoom, others.stream().map(other -> peer(other, reports)).toList());
    } catch (IOException e) {
      LOG.warn("cannot use the files of the upgrade: {}", e.toString());
    }
  }

  static Verdict verdict(int others, List<MachineReport> reports, List<Problem> problems) {
    if (reports.stream().anyMatch(it -> !it.release().equals(ProcessRelease.HERE))) {
      return new Verdict(Health.CHANGING, Phrase.of("A machine has run another release."));
    }
    Phrase absent = Phrase.of("A machine has restarted, or has not answered.");
    if (reports.size() < others) {
      return new Verdict(Health.TROUBLED, absent);
    }
    // The copy goes when the day is over, so an erasure that waits for it must not prolong the day.
    boolean waitsForCopy =
        problems.stream().anyMatch(it -> isAny(it, Problem.Code.ERASURE_WAITS_FOR_COPY));
    // A mail server fails far more often than a release does.
    Optional<Problem> worst =
        problems.stream()
            .filter(UpgradeWatch::isTrouble)
            .filter(it -> !(waitsForCopy && isAny(it, Problem.Code.ERASURE_STUCK)))
            .min(Comparator.comparing(it -> isAny(it, Problem.Code.MAIL_FAILING)));
    if (worst.isPresent()) {
      Problem.Wording wording = worst.get().wording();
      return new Verdict(
          isAny(worst.get(), Problem.Code.MAIL_FAILING) ? Health.UNCERTAIN : Health.TROUBLED,
          wording == null ? Phrase.of(worst.get().message()) : wording.message());
    }
    return reports.stream().allMatch(MachineReport::settled)
        ? new Verdict(Health.WELL, null)
        : new Verdict(Health.UNCERTAIN, absent);
  }

  /** Going back would not mend what the owner has left undone. */
  private static boolean isTrouble(Problem problem) {
    return problem.isSerious()
        && !isAny(
            problem,
            Problem.Code.NO_BACKUP,
            Problem.Code.KIT_NOT_SAVED,
            Problem.Code.DATE_UNCONFIRMED,
            Problem.Code.RESTAURANT_PAUSED);
  }

  static RestartTurn.Peer peer(MemberListResponse.Entry member, List<MachineReport> reports) {
    int number = MachineSettings.numberOf(member.name());
    Optional<MachineReport> report = reports.stream().filter(it -> it.number() == number).findAny();
    return new RestartTurn.Peer(
        number,
        member.state() == Member.State.ACTIVE && report.filter(UpgradeWatch::isWell).isPresent(),
        report.map(MachineReport::restarting).orElse(false));
  }

  private static boolean isWell(MachineReport report) {
    return report.settled()
        && report.problems().stream()
            .noneMatch(
                it -> isAny(it, Problem.Code.MACHINE_CUT_OFF, Problem.Code.DISK_ALMOST_FULL));
  }

  private static boolean isAny(Problem problem, Problem.Code... codes) {
    return Arrays.stream(codes).anyMatch(code -> code.name().equals(problem.code()));
  }

  List<Problem> problems(String me) {
    Map<String, String> values = Map.of("machine", me);
    List<Problem> found = new ArrayList<>();
    if (restart.hasUpgradeFailed()) {
      found.add(
          Problem.Code.UPGRADE_FAILED.serious(
              Phrase.of(
                  "The new release did not start on {{machine}}, so the previous one runs there.",
                  values),
              "Run 'grapevine serve' there: it tries again, and shows the cause."));
    }
    if (restart.isOverdue()) {
      found.add(
          Problem.Code.RESTART_OVERDUE.serious(
              Phrase.of(
                  "{{machine}} has waited a week for a restart after an update of Java or Grapevine.",
                  values),
              "Restart it at a quiet time with 'grapevine serve'."));
    }
    hold.whyOverdue()
        .ifPresent(
            cause ->
                found.add(
                    Problem.Code.UPGRADE_OVERDUE.serious(
                        Phrase.of("The upgrade has waited three days for a day without trouble.")
                            .then(cause),
                        "Mend that, or run 'grapevine serve --finish-upgrade' to start the new features now.")));
    found.replaceAll(Problem::asWarning);
    if (restart.isJavaMissing()) {
      found.add(
          Problem.Code.JAVA_MISSING.serious(
              Phrase.of(
                  "Java does not start on {{machine}} any more, so the shop would stay down there after a restart.",
                  values),
              "Install Java 17 or newer there, for example with 'apt-get install default-jre-headless'."));
    }
    return found.stream().map(problem -> problem.about(me)).toList();
  }
}
