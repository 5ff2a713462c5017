package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.serve.problems.Problem;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What the doctor says about the last backup. */
@NullMarked
class DoctorReportTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final String NIGHT = "2027-01-15T04:02:03.456Z";

  @Test
  void the_doctor_says_when_the_last_backup_succeeded() {
    DoctorReport report = new DoctorReport(List.of(), progress(NIGHT, NIGHT));

    assertThat(report.text(BERLIN, ""))
        .isEqualTo(
            "No problems.\nThe last backup succeeded at 2027-01-15 05:02:03 Europe/Berlin.\n");
    assertThat(Json.text(report)).contains("\"problems\":[]", "\"lastBackupAt\":\"" + NIGHT + "\"");
  }

  @Test
  void the_old_backup_of_a_quiet_shop_is_explained() {
    assertThat(
            new DoctorReport(List.of(), progress("2027-01-15T11:00:00.000Z", NIGHT))
                .text(BERLIN, ""))
        .endsWith(
            "at 2027-01-15 05:02:03 Europe/Berlin. Nothing had changed by 2027-01-15 12:00:00 Europe/Berlin.\n");
  }

  @Test
  void a_destination_without_a_backup_is_mentioned_below_the_problems() {
    Problem problem =
        Problem.Code.BACKUP_FAILED.serious("It failed.", "Mend it.").startingAt(NIGHT);

    assertThat(new DoctorReport(List.of(problem), progress(null, null)).text(BERLIN, "").lines())
        .containsExactly(
            "Serious: It failed.",
            "  Mend it.",
            "  (BACKUP_FAILED, since 2027-01-15 05:02:03 Europe/Berlin)",
            "No backup has succeeded yet.");
  }

  @Test
  void the_doctor_names_the_commands_that_set_up_backups() {
    List<Problem> problems =
        List.of(
            Problem.Code.NO_BACKUP.serious("None.", "Use the office.").startingAt(NIGHT),
            Problem.Code.KIT_NOT_SAVED.serious("No kit.", "Use the office.").startingAt(NIGHT));

    assertThat(new DoctorReport(problems, null).text(BERLIN, " --data shop").lines())
        .contains(
            "  Or run: grapevine serve --backup-to WHERE --save-kit kit.txt --data shop",
            "  Or run: grapevine serve --save-kit kit.txt --data shop");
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
