package grapevine.serve;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.serve.problems.Problem;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What {@code grapevine doctor} prints, as text or as JSON.
 *
 * @param backups null if the shop makes none or does not answer, which is one of the problems
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
record DoctorReport(List<Problem> problems, OfficeService.@Nullable Progress backups) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss VV", Locale.ROOT);

  /** By problem code. The advice is written for the office, but the doctor's reader has a shell. */
  private static final Map<String, String> COMMANDS =
      Map.of(
          Problem.Code.NO_BACKUP.name(), "--backup-to WHERE --save-kit kit.txt",
          Problem.Code.BACKUP_ON_SAME_DISK.name(), "--backup-to WHERE --save-kit kit.txt",
          Problem.Code.KIT_NOT_SAVED.name(), "--save-kit kit.txt");

  /**
   * @param dataOption what a command needs to find the shop
   */
  String text(ZoneId zone, String dataOption) {
    StringBuilder text = new StringBuilder(problems.isEmpty() ? "No problems.\n" : "");
    for (Problem problem : problems) {
      String options = COMMANDS.get(problem.code());
      text.append(
          "%s: %s\n  %s\n%s  (%s, since %s)\n"
              .formatted(
                  problem.isSerious() ? "Serious" : "Warning",
                  problem.message(),
                  problem.advice(),
                  options == null ? "" : "  Or run: grapevine serve " + options + dataOption + "\n",
                  problem.code(),
                  local(problem.since(), zone)));
    }
    if (backups != null) {
      text.append(describe(backups.lastBackupAt(), backups.savedAt(), zone)).append('\n');
    }
    return text.toString();
  }

  /** A quiet shop makes no backups for hours, which would look like a fault without the reason. */
  private static String describe(
      @Nullable String lastBackupAt, @Nullable String savedAt, ZoneId zone) {
    if (lastBackupAt == null) {
      return "No backup has succeeded yet.";
    }
    String last = "The last backup succeeded at " + local(lastBackupAt, zone) + ".";
    return savedAt == null || savedAt.equals(lastBackupAt)
        ? last
        : last + " Nothing had changed by " + local(savedAt, zone) + ".";
  }

  private static String local(String time, ZoneId zone) {
    return TIME.format(Instant.parse(time).atZone(zone));
  }
}
