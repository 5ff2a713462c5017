package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.common.upkeep.Backup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ResticTest {
  /** Notes its niceness. It has no repository before "init". */
  private static final String FAKE =
      """
      #!/bin/sh
      nice >>priorities
      case $* in *init) touch made ;; esac
      test -e made
      """;

  @TempDir Path home;

  @Test
  void the_check_of_a_destination_keeps_the_priority_of_the_shop_and_a_backup_gives_way()
      throws Exception {
    Restic restic = running(FAKE);

    new BackupRepository(restic).createIfMissing();
    restic.run(Restic.BRIEF, List.of("backup"));

    List<Integer> noted =
        Files.readAllLines(home.resolve("priorities")).stream().map(Integer::valueOf).toList();
    int own = ownNiceness();
    assertThat(noted).containsExactly(own, own, own, Math.min(own + 10, 19));
  }

  @Test
  void only_a_backup_blames_this_machines_disk_for_exit_code_3() throws Exception {
    Restic restic = running("#!/bin/sh\necho 'unable to remove' >&2\nexit 3\n");

    assertThatThrownBy(() -> restic.run(Restic.BRIEF, List.of("backup")))
        .hasMessageContaining("this machine's disk");
    assertThatThrownBy(() -> restic.run(Restic.BRIEF, List.of("forget")))
        .hasMessageContaining("unable to remove")
        .hasMessageNotContaining("this machine's disk");
  }

  @Test
  void a_copy_fails_if_restic_skips_a_backup() throws Exception {
    Restic restic =
        running("#!/bin/sh\necho 'Ignoring \"1a\", could not load snapshot: EOF' >&2\n");
    List<Backup> backups =
        List.of(new Backup("1a", Instant.EPOCH.atZone(ZoneOffset.UTC), null, false));

    assertThatThrownBy(() -> new BackupRepository(restic).copy(restic.kit(), backups))
        .hasMessageContaining("could not load snapshot");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "unable to modify the tags for snapshot ID 1a, ignoring: EOF",
        "Ignoring 1a: no matching ID found"
      })
  void a_tag_fails_if_restic_only_warns(String warning) throws Exception {
    Restic restic = running("#!/bin/sh\necho '" + warning + "' >&2\n");

    assertThatThrownBy(() -> new BackupRepository(restic).tag("1a", "kept"))
        .hasMessageContaining(warning);
  }

  private Restic running(String script) throws IOException {
    Path program = Files.writeString(home.resolve("restic"), script);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    EmergencyKit kit = new EmergencyKit(Destination.parse("/backups"), null, null, null, "words");
    return new Restic(home, kit).withVariables(Map.of("PATH", home + ":" + System.getenv("PATH")));
  }

  private static int ownNiceness() throws Exception {
    byte[] printed = new ProcessBuilder("nice").start().getInputStream().readAllBytes();
    return Integer.parseInt(new String(printed, StandardCharsets.UTF_8).strip());
  }
}
