package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.serve.problems.Problem;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What the doctor says about the last backup. */
@NullMarked
class DoctorReportTest {
  private static final String NIGHT = "2027-01-15T04:02:03.456Z";

  @Test
  void the_doctor_says_when_the_last_backup_succeeded() {
    DoctorReport report = new DoctorReport(List.of(), progress(NIGHT, NIGHT));

    assertThat(report.text())
        .isEqualTo("No problems.\nThe last backup succeeded at 2027-01-15T04:02:03Z.\n");
    assertThat(Json.text(report)).contains("\"problems\":[]", "\"lastBackupAt\":\"" + NIGHT + "\"");
  }

  @Test
  void the_old_backup_of_a_quiet_shop_is_explained() {
    assertThat(new DoctorReport(List.of(), progress("2027-01-15T11:00:00.000Z", NIGHT)).text())
        .endsWith("at 2027-01-15T04:02:03Z. Nothing had changed by 2027-01-15T11:00:00Z.\n");
  }

  @Test
  void a_destination_without_a_backup_is_mentioned_below_the_problems() {
    Problem problem =
        Problem.Code.BACKUP_FAILED.serious("It failed.", "Mend it.").startingAt("noon");

    assertThat(new DoctorReport(List.of(problem), progress(null, null)).text().lines())
        .containsExactly(
            "Serious: It failed.",
            "  Mend it.",
            "  (BACKUP_FAILED, since noon)",
            "No backup has succeeded yet.");
  }

  @Test
  void without_a_destination_the_json_has_only_the_problems() {
    assertThat(Json.text(new DoctorReport(List.of(), null))).isEqualTo("{\"problems\":[]}");
  }

  private static OfficeService.Progress progress(
      @Nullable String savedAt, @Nullable String lastBackupAt) {
    return new OfficeService.Progress(savedAt, lastBackupAt, 0, 300, null, false);
  }
}
