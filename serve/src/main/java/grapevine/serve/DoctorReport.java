package grapevine.serve;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.serve.problems.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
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
  String text() {
    StringBuilder text = new StringBuilder(problems.isEmpty() ? "No problems.\n" : "");
    for (Problem problem : problems) {
      text.append(
          "%s: %s\n  %s\n  (%s, since %s)\n"
              .formatted(
                  problem.isSerious() ? "Serious" : "Warning",
                  problem.message(),
                  problem.advice(),
                  problem.code(),
                  problem.since()));
    }
    if (backups != null) {
      text.append(describe(backups.lastBackupAt(), backups.savedAt())).append('\n');
    }
    return text.toString();
  }

  /** A quiet shop makes no backups for hours, which would look like a fault without the reason. */
  private static String describe(@Nullable String lastBackupAt, @Nullable String savedAt) {
    if (lastBackupAt == null) {
      return "No backup has succeeded yet.";
    }
    String last = "The last backup succeeded at " + toSeconds(lastBackupAt) + ".";
    return savedAt == null || savedAt.equals(lastBackupAt)
        ? last
        : last + " Nothing had changed by " + toSeconds(savedAt) + ".";
  }

  private static Instant toSeconds(String time) {
    return Instant.parse(time).truncatedTo(ChronoUnit.SECONDS);
  }
}
