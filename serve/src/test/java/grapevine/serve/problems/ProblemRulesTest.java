package grapevine.serve.problems;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import grapevine.common.time.VirtualTime;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.Generation;
import grapevine.ordering.connections.Safeguards;
import grapevine.protocol.Member;
import grapevine.replica.member.MemberListResponse;
import grapevine.serve.https.CertificateKeeper;
import grapevine.serve.https.Remedy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What counts as a problem. {@code faults/problems.sh} causes them for real. */
@NullMarked
class ProblemRulesTest {
  private static final long MINUTE = 60_000;
  private static final long NOW = 100 * 24 * 60 * MINUTE;
  private static final Safeguards CHOSEN =
      Safeguards.NONE.withBackups(new Safeguards.Backups("s3:b", null, null, null, 30, true));

  private final VirtualTime time = new VirtualTime();

  @Test
  void the_command_for_a_former_destination_can_be_pasted_into_a_shell() {
    Problem problem = BackupProblems.ofFormerDestination("/mnt/My Backups", Path.of("/srv/Jo's"));

    assertThat(problem.advice())
        .endsWith("--old-backups-deleted '/mnt/My Backups' --data '/srv/Jo'\\''s'");
  }

  @Test
  void a_machine_is_down_for_the_majority_and_cut_off_for_itself() {
    assertThat(keys(MachineProblems.ofSilence(members(100L, 29_000L), MINUTE))).isEmpty();
    assertThat(keys(MachineProblems.ofSilence(members(100L, 31_000L), MINUTE)))
        .containsExactly("MACHINE_DOWN/m3");
    assertThat(keys(MachineProblems.ofSilence(members(31_000L, 31_000L), MINUTE)))
        .containsExactly("MACHINE_CUT_OFF/m1");
    assertThat(keys(MachineProblems.ofSilence(members(31_000L), MINUTE)))
        .containsExactly("MACHINE_CUT_OFF/m1");
  }

  @Test
  void
      a_certificate_problem_has_the_advice_for_its_cause_and_is_serious_if_people_rely_on_the_name() {
    String advice = Remedy.CONNECTION.text();
    List<Problem> problems =
        MachineProblems.ofCertificates(
                List.of(
                    new CertificateKeeper.State("a.test", null, "No answer.", advice, null),
                    new CertificateKeeper.State(
                        "old.test", "2027-01-01T00:00:00Z", "No answer.", advice, "a.test"),
                    new CertificateKeeper.State(
                        "www.a.test", null, "No answer.", advice, "a.test")))
            .toList();
    assertThat(problems).extracting(Problem::advice).containsOnly(advice);
    assertThat(problems).extracting(Problem::isSerious).containsExactly(true, true, false);
    Language german = Language.find("de").orElseThrow();
    assertThat(Remedy.values()).allMatch(it -> !Phrase.of(it.text()).in(german).equals(it.text()));
  }

  @Test
  void a_machine_that_has_just_started_waits_before_it_misses_another() {
    assertThat(MachineProblems.ofSilence(members(100L, null), 5_000)).isEmpty();
    assertThat(keys(MachineProblems.ofSilence(members(100L, null), MINUTE)))
        .containsExactly("MACHINE_DOWN/m3");
  }

  @Test
  void no_backup_is_serious_only_on_one_machine_whose_operator_has_not_declined() {
    BackupState none = state(0, 0);

    assertThat(BackupProblems.ofShop(Safeguards.NONE, none, true, Path.of("/shop"), NOW))
        .singleElement()
        .matches(Problem::isSerious);
    assertThat(BackupProblems.ofShop(Safeguards.NONE, none, false, Path.of("/shop"), NOW))
        .singleElement()
        .matches(it -> !it.isSerious());
    assertThat(
            BackupProblems.ofShop(
                Safeguards.NONE.withBackups(null), none, true, Path.of("/shop"), NOW))
        .singleElement()
        .matches(it -> !it.isSerious());
  }

  @Test
  void a_backup_is_old_after_two_intervals_but_not_just_after_a_long_stop() {
    Path data = Path.of("data");

    assertThat(BackupProblems.ofMachine(state(NOW - 9 * MINUTE, NOW), 1, data, NOW)).isEmpty();
    assertThat(keys(BackupProblems.ofMachine(state(NOW - 11 * MINUTE, NOW), 1, data, NOW)))
        .containsExactly("BACKUP_OLD");
    assertThat(BackupProblems.ofMachine(state(1, NOW), NOW - MINUTE, data, NOW)).isEmpty();
  }

  @Test
  void a_problem_from_another_machine_can_be_read_in_french() {
    Phrase failure =
        Phrase.of(
                "{{destination}} is full ({{quote}}).",
                Map.of("destination", "s3:b", "quote", "quota"))
            .then(Phrase.of("Give it more space, or keep the backups for fewer days."));
    BackupState fine = state(NOW, NOW);
    BackupState failing =
        new BackupState(
            1, "s3:b", 0, NOW, failure, fine.last(), fine.drill(), fine.expiry(), fine.oldKits());
    Problem sent = BackupProblems.ofMachine(failing, 1, Path.of("data"), NOW).get(0);

    Problem heard = Json.read(Json.bytes(sent), Problem.class);
    Problem french = heard.in(Language.find("fr").orElseThrow());

    assertThat(heard.message()).isEqualTo("m1 cannot make a backup. s3:b is full (quota).");
    assertThat(french.message())
        .isEqualTo("m1 ne peut pas faire de sauvegarde. s3:b est plein (quota).");
    assertThat(french.advice()).startsWith("Donnez-lui plus d’espace");
    assertThat(Json.text(french)).doesNotContain("wording");
  }

  @Test
  void a_drill_is_old_after_nine_days() {
    long day = 24 * 60 * MINUTE;

    assertThat(
            BackupProblems.ofShop(CHOSEN, state(NOW, NOW - 8 * day), true, Path.of("/shop"), NOW))
        .isEmpty();
    assertThat(
            keys(
                BackupProblems.ofShop(
                    CHOSEN, state(NOW, NOW - 10 * day), true, Path.of("/shop"), NOW)))
        .containsExactly("DRILL_OLD");
  }

  @Test
  void a_name_that_leads_elsewhere_is_a_problem_after_three_minutes_but_not_after_a_moment() {
    AtomicReference<Optional<List<String>>> wrong = new AtomicReference<>(Optional.of(List.of()));
    NameWatch watch = new NameWatch("order.example.test", wrong::get, time);
    time.advance(Duration.ofMinutes(2));
    watch.look();
    assertThat(watch.problem()).isEmpty();
    wrong.set(Optional.empty());
    watch.look();

    wrong.set(Optional.of(List.of("192.0.2.7")));
    time.advance(Duration.ofMinutes(2));
    watch.look();
    assertThat(watch.problem()).isEmpty();
    time.advance(Duration.ofMinutes(1));
    watch.look();
    assertThat(watch.problem().orElseThrow().message()).contains("points to 192.0.2.7");
  }

  @Test
  void the_disk_must_have_room_for_the_copies_of_a_drill() {
    assertThat(MachineProblems.ofDisk("m1", 2L << 30, 10 << 20, false)).isEmpty();
    assertThat(MachineProblems.ofDisk("m1", 2L << 30, 1 << 30, false)).isPresent();
  }

  @Test
  void a_clock_that_jumps_is_wrong_at_once_and_right_again_when_it_jumps_back() {
    Instant start = time.instant();
    ClockCheck check = new ClockCheck(time, () -> OptionalLong.of(start.toEpochMilli()));
    check.look();

    time.setInstant(start.plusSeconds(600));
    assertThat(check.problem("m1", List.of()).orElseThrow().message()).contains("10 minutes fast");
    time.setInstant(start);
    assertThat(check.problem("m1", List.of(-600_000L))).isEmpty();
  }

  @Test
  void without_a_reference_only_the_clock_that_differs_from_all_others_is_wrong() {
    ClockCheck check = new ClockCheck(time, OptionalLong::empty);
    check.look();

    assertThat(check.problem("m1", List.of())).isEmpty();
    assertThat(check.problem("m1", List.of(20L, -600_000L))).isEmpty();
    assertThat(check.problem("m3", List.of(600_000L, 600_000L))).isPresent();
  }

  private static BackupState state(long savedMillis, long drillMillis) {
    return new BackupState(
        1,
        "s3:b",
        0,
        savedMillis,
        null,
        new BackupState.Last(
            savedMillis, 1, 300, 0L, new Backup.Label(new Generation(0, "rm1.a"), 1, 1)),
        new BackupState.Drill(drillMillis, drillMillis, null),
        new BackupState.Expiry(0, null),
        new BackupState.OldKits(0, false, false, null));
  }

  private static MemberListResponse members(@Nullable Long... othersHeardMillis) {
    List<MemberListResponse.Entry> all = new ArrayList<>();
    for (int i = 0; i <= othersHeardMillis.length; i++) {
      all.add(
          new MemberListResponse.Entry(
              "rm" + (i + 1),
              "1",
              Member.State.ACTIVE,
              "a:1",
              0,
              null,
              i == 0 ? null : othersHeardMillis[i - 1]));
    }
    return new MemberListResponse("rm1", 0, true, null, all);
  }

  private static List<String> keys(List<Problem> problems) {
    return problems.stream().map(Problem::key).toList();
  }
}
