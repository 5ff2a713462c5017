package grapevine.serve.problems;

import grapevine.common.ShellWord;
import grapevine.common.region.Phrase;
import grapevine.common.upkeep.BackupSchedule;
import grapevine.common.upkeep.BackupState;
import grapevine.ordering.connections.Safeguards;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The problems that follow from the settings of the backups, and from how they are going. */
final class BackupProblems {

  private static final Duration DRILL_AGE_MAX = BackupSchedule.DRILL_INTERVAL.plusDays(2);

  private BackupProblems() {}

  /** Those that every machine sees. */
  static List<Problem> ofShop(
      Safeguards safeguards, BackupState known, boolean isOneMachine, Path data, long nowMillis) {
    Safeguards.Backups backups = safeguards.backups();
    if (backups == null) {
      String message =
          isOneMachine
              ? "Your orders are on one machine, and have no backup elsewhere. Its local backups can undo a mistake, but would be lost with it."
              : "Your orders have no backup outside the shop. The local backups can undo a mistake, but would be lost with the machines.";
      Phrase advice =
          Phrase.of("Choose a destination in the office, under Settings, Backups.")
              .then(
                  Phrase.of(
                      "Until then, this command lists the local backups: {{command}}",
                      Map.of(
                          "command",
                          "grapevine restore --local " + ShellWord.of(data) + " --list")));
      return List.of(
          Problem.Code.NO_BACKUP
              .serious(Phrase.of(message), advice)
              .seriousOnlyIf(isOneMachine && !safeguards.declined()));
    }
    List<Problem> found = new ArrayList<>();
    if (!backups.kitSaved()) {
      found.add(
          Problem.Code.KIT_NOT_SAVED
              .serious(
                  "Nobody has saved the emergency kit, and the backups cannot be restored without it.",
                  "Save or print it in the office, under Settings, Backups.")
              .seriousOnlyIf(isOneMachine));
    }
    BackupState state = known.about(backups.destination());
    BackupState.Drill drill = state.drill();
    if (drill.failure() != null) {
      found.add(
          Problem.Code.DRILL_FAILED.because(
              Phrase.of("The last test of a restore has failed."), drill.failure()));
    } else if (drill.passedMillis() > 0
        && nowMillis - drill.passedMillis() > DRILL_AGE_MAX.toMillis()) {
      found.add(
          Problem.Code.DRILL_OLD
              .serious(
                  "No restore has been tested for over a week.",
                  "Press Test a restore in the office, under Settings, Backups.")
              .asWarning());
    }
    if (state.expiry().failure() != null) {
      found.add(
          Problem.Code.BACKUP_EXPIRY_FAILED
              .because(Phrase.of("Old backups cannot be deleted."), state.expiry().failure())
              .asWarning());
    }
    if (state.revocations() > 0 && !state.oldKits().finished()) {
      found.add(ofRevocation(state.oldKits().failure(), backups.kitSaved()));
    }
    return found;
  }

  static Problem ofFormerDestination(String destination, Path data) {
    String command =
        "grapevine serve --old-backups-deleted %s --data %s"
            .formatted(ShellWord.of(destination), ShellWord.of(data));
    return Problem.Code.OLD_BACKUPS_REMAIN
        .serious(
            Phrase.of(
                "{{destination}} still has old backups. They no longer expire, and miss later erasures.",
                Map.of("destination", destination)),
            Phrase.of(
                "Delete them when you no longer need them, and then confirm that on the server: {{command}}",
                Map.of("command", command)))
        .asWarning()
        .about(destination);
  }

  private static Problem ofRevocation(@Nullable Phrase failure, boolean isKitSaved) {
    Phrase message = Phrase.of("A revoked kit still opens the old backups.");
    if (failure != null) {
      return Problem.Code.REVOCATION_UNFINISHED.because(message, failure);
    }
    String advice =
        isKitSaved
            ? "The shop deletes them as soon as a test of a restore has passed."
            : "Save the new kit in the office, under Settings, Backups.";
    return Problem.Code.REVOCATION_UNFINISHED.serious(message, advice).asWarning();
  }

  /** Only a warning, because {@code NO_BACKUP} already says how serious the lack of backups is. */
  static Problem ofLocalBackup(String machine, Phrase cause) {
    return Problem.Code.BACKUP_FAILED
        .because(Phrase.of("{{machine}} cannot make a backup.", Map.of("machine", machine)), cause)
        .asWarning()
        .about(machine);
  }

  static Problem cloned(String machine) {
    return Problem.Code.SERVER_CLONED
        .serious(
            Phrase.of(
                "Two servers run as {{machine}}, and both make backups. Both can also call Stripe and your customers.",
                Map.of("machine", machine)),
            "Switch off the one that the shop's name does not lead to.")
        .about(machine);
  }

  /**
   * Those of the machine that makes the backups.
   *
   * @param turnBeganMillis since when it has had to; the time before that is not its fault
   */
  static List<Problem> ofMachine(
      BackupState state, long turnBeganMillis, Path data, long nowMillis) {
    List<Problem> found = new ArrayList<>();
    String machine = "m" + state.machine();
    long waitedSeconds = (nowMillis - Math.max(state.savedMillis(), turnBeganMillis)) / 1_000;
    if (state.failure() != null) {
      found.add(
          Problem.Code.BACKUP_FAILED.because(
              Phrase.of("{{machine}} cannot make a backup.", Map.of("machine", machine)),
              state.failure()));
    } else if (waitedSeconds > 2 * state.last().intervalSeconds()) {
      found.add(
          Problem.Code.BACKUP_OLD.serious(
              Phrase.of(
                  "No backup has been finished for {{minutes}} minutes.",
                  Map.of("minutes", waitedSeconds / 60)),
              Phrase.of(
                  "Check the network and the load of {{destination}}.",
                  Map.of("destination", state.destination()))));
    }
    if (state.destination().startsWith("/") && isSameDisk(Path.of(state.destination()), data)) {
      found.add(
          Problem.Code.BACKUP_ON_SAME_DISK
              .serious(
                  "The backups are on the same disk as the shop, and would be lost with it.",
                  "Choose a destination elsewhere in the office, under Settings, Backups.")
              .asWarning());
    }
    return found;
  }

  /** Only a warning, because it ends with the next order. A backup that fails is serious. */
  static Problem waiting(String machine, Phrase cause) {
    return Problem.Code.BACKUPS_UNREACHABLE
        .because(
            Phrase.of(
                "{{machine}} cannot check whether a restore has replaced it, so its payments and emails wait for the next order.",
                Map.of("machine", machine)),
            cause)
        .asWarning()
        .about(machine);
  }

  private static boolean isSameDisk(Path one, Path other) {
    try {
      return Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
    } catch (IOException e) {
      return false; // The next backup reports a folder that is gone.
    }
  }
}
