package grapevine.serve.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.VirtualTime;
import grapevine.common.upkeep.RestartTurn;
import grapevine.database.DurableFiles;
import grapevine.serve.upgrade.UpgradeFile.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@NullMarked
class AutomaticRestartTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path folder;
  private final VirtualTime time = new VirtualTime();
  private final List<String> happened = new ArrayList<>();
  private UpgradeFile file;
  private boolean isBackupFailing;

  @BeforeEach
  void install() throws IOException {
    file = new UpgradeFile(folder);
    Files.createDirectory(folder.resolve("lib"));
    installJava();
  }

  @Test
  void an_update_of_java_restarts_the_service_once() throws Exception {
    AutomaticRestart restart = start(true);
    run(restart, HOUR);
    assertThat(happened).isEmpty();

    installJava();
    run(restart, HOUR);
    assertThat(happened).containsExactly("exit");
    assertThat(restart.isAnnounced()).as("until it has stopped").isTrue();
  }

  @Test
  void the_service_runs_on_while_no_java_starts() throws Exception {
    AutomaticRestart restart = start(true);
    Files.delete(folder.resolve("lib/modules"));
    run(restart, HOUR);
    assertThat(happened).isEmpty();
    assertThat(restart.isJavaMissing()).isTrue();

    installJava();
    Files.setLastModifiedTime(folder.resolve("lib/modules"), FileTime.from(time.instant()));
    run(restart, HOUR);
    assertThat(happened).containsExactly("exit");
  }

  @Test
  void a_new_package_is_tried_only_after_its_backup() throws Exception {
    AutomaticRestart restart = start(true);
    file.write(State.WAITING);
    isBackupFailing = true;
    run(restart, HOUR);
    assertThat(happened).containsExactly("backup");
    assertThat(file.state()).isEqualTo(State.WAITING);

    isBackupFailing = false;
    run(restart, HOUR);
    assertThat(happened).containsExactly("backup", "backup", "exit");
    assertThat(file.state()).isEqualTo(State.TRY);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNDONE", "FAILED"})
  void a_restart_never_returns_to_a_release_that_was_left(State left) throws Exception {
    file.write(left);
    AutomaticRestart restart = start(true);
    run(restart, HOUR);
    assertThat(happened).isEmpty();
    assertThat(restart.hasUpgradeFailed()).isEqualTo(left == State.FAILED);

    installJava();
    run(restart, HOUR);
    assertThat(happened).containsExactly("exit");
    assertThat(file.state()).isEqualTo(left);
  }

  @Test
  void without_systemd_the_restart_becomes_overdue_instead() throws Exception {
    AutomaticRestart restart = start(false);
    installJava();
    run(restart, HOUR);
    assertThat(restart.isOverdue()).isFalse();

    time.advance(RestartTurn.OVERDUE);
    run(restart, HOUR);
    assertThat(restart.isOverdue()).isTrue();
    assertThat(happened).isEmpty();
  }

  private void installJava() throws IOException {
    DurableFiles.write(folder.resolve("lib/modules"), "classes");
  }

  private AutomaticRestart start(boolean isService) {
    return new AutomaticRestart(
        new AutomaticRestart.Host(
            1,
            folder,
            folder,
            () -> Files.exists(folder.resolve("lib/modules")),
            isService,
            this::backUp,
            () -> happened.add("exit")),
        time,
        time.scheduler().executor("backup"),
        () -> new RestartTurn.Business(false, false, 2));
  }

  private String backUp() throws IOException {
    happened.add("backup");
    if (isBackupFailing) {
      throw new IOException("the disk is full");
    }
    return "done";
  }

  private void run(AutomaticRestart restart, Duration length) throws Exception {
    for (long minute = 0; minute < length.toMinutes(); minute++) {
      restart.look(true, List.of());
      time.advance(Duration.ofMinutes(1));
    }
  }
}
