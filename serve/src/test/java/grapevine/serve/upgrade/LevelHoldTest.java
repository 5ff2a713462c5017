package grapevine.serve.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Phrase;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.time.VirtualTime;
import grapevine.common.upkeep.UpgradeWait;
import grapevine.serve.backup.MarkedBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class LevelHoldTest {
  private static final Phrase CAUSE = Phrase.of("m1 cannot send email.");

  @TempDir Path data;
  private final VirtualTime time = new VirtualTime();
  private final ClusterFeatureLevel level =
      new ClusterFeatureLevel(FeatureLevel.KNOWN, () -> FeatureLevel.FLOOR);
  private LevelHold hold;
  private Path copy;

  @BeforeEach
  void upgrade() throws IOException {
    hold = new LevelHold(data, level, time);
    new UpgradeFile(data).writeStarted(FeatureLevel.FLOOR);
    copy = Files.createFile(MarkedBackup.localCopy(data));
    Files.setLastModifiedTime(copy, FileTime.from(time.instant()));
  }

  @Test
  void the_level_is_held_for_a_day_whatever_the_clock_says() throws IOException {
    time.setInstant(time.instant().plus(Duration.ofDays(2)));
    run(Duration.ofHours(23), UpgradeWait.Health.WELL);
    assertThat(level.wanted()).isEqualTo(FeatureLevel.FLOOR);
    assertThat(hold.risesAt()).contains(time.instant().plus(Duration.ofHours(1)));
    assertThat(level.heldBelow(FeatureLevel.KNOWN)).contains(Duration.ofHours(1));
    assertThat(level.heldBelow(FeatureLevel.FLOOR)).isEmpty();
    assertThat(copy).exists();

    run(Duration.ofHours(1), UpgradeWait.Health.WELL);
    assertThat(level.heldBelow(FeatureLevel.KNOWN)).isEmpty();
    assertThat(level.wanted()).isEqualTo(FeatureLevel.KNOWN);
    assertThat(level.isHoldLifted()).isTrue();
  }

  @Test
  void the_way_back_ends_when_another_machine_has_raised_the_level() throws IOException {
    level.learn(FeatureLevel.KNOWN);
    assertThat(hold.risesAt()).isEmpty();
    assertThat(new UpgradeFile(data).state()).isEqualTo(UpgradeFile.State.NONE);
    assertThat(copy).doesNotExist();
  }

  @Test
  void the_rise_to_the_floor_ends_the_way_back_but_keeps_the_copy_for_the_day() throws IOException {
    new UpgradeFile(data).writeStarted(FeatureLevel.FLOOR - 1);
    run(Duration.ofHours(23), UpgradeWait.Health.WELL);
    assertThat(new UpgradeFile(data).state()).isEqualTo(UpgradeFile.State.NONE);
    assertThat(copy).exists();

    run(Duration.ofHours(1), UpgradeWait.Health.WELL);
    assertThat(copy).doesNotExist();
  }

  @Test
  void a_machine_that_waits_for_the_floor_has_no_waiting_day_and_keeps_its_copy()
      throws IOException {
    var old = new ClusterFeatureLevel(FeatureLevel.KNOWN, () -> FeatureLevel.FLOOR - 1);
    hold = new LevelHold(data, old, time);
    time.advance(Duration.ofDays(8));
    assertThat(hold.risesAt()).isEmpty();
    assertThat(copy).exists();
  }

  @Test
  void lasting_trouble_keeps_the_way_back_whatever_the_clock_says() throws IOException {
    time.advance(Duration.ofDays(7));
    run(Duration.ofHours(1), UpgradeWait.Health.TROUBLED);
    assertThat(copy).exists();
    assertThat(new UpgradeFile(data).state()).isEqualTo(UpgradeFile.State.STARTED);
  }

  @Test
  void a_planned_restart_goes_on_with_the_day_and_a_crash_begins_it_again() throws IOException {
    run(Duration.ofHours(20), UpgradeWait.Health.WELL);
    hold.stop();
    hold = new LevelHold(data, level, time);
    assertThat(hold.risesAt()).contains(time.instant().plus(Duration.ofHours(4)));

    hold = new LevelHold(data, level, time);
    assertThat(hold.risesAt()).contains(time.instant().plus(UpgradeWait.LENGTH));
  }

  @Test
  void after_three_days_the_last_cause_is_named_also_after_a_restart() throws IOException {
    run(Duration.ofHours(71), UpgradeWait.Health.UNCERTAIN);
    assertThat(hold.whyOverdue()).isEmpty();
    hold.stop();
    hold = new LevelHold(data, level, time);
    run(Duration.ofHours(1), UpgradeWait.Health.WELL);
    assertThat(hold.whyOverdue()).contains(CAUSE);

    hold = new LevelHold(data, level, time);
    assertThat(hold.whyOverdue().orElseThrow().toString()).contains("crashed");

    level.learn(FeatureLevel.KNOWN);
    assertThat(hold.whyOverdue()).isEmpty();
  }

  private void run(Duration length, UpgradeWait.Health health) throws IOException {
    for (long minute = 0; minute < length.toMinutes(); minute++) {
      time.advance(Duration.ofMinutes(1));
      hold.look(health, health == UpgradeWait.Health.WELL ? null : CAUSE);
    }
  }
}
