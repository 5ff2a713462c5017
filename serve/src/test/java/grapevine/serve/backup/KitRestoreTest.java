package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("slow")
class KitRestoreTest {
  @TempDir Path folder;

  @Test
  void a_restore_before_the_first_backup_has_finished_advises_waiting() throws Exception {
    Destination destination = Destination.parse(folder.resolve("backups").toString());
    EmergencyKit kit = new EmergencyKit(destination, null, null, null, "invented");
    new BackupRepository(folder, kit).createIfMissing();

    try (KitRestore restore =
        KitRestore.temporary(new KitRestore.Source(kit, null), unused -> {})) {
      assertThatThrownBy(restore::list)
          .isInstanceOf(BackupFailure.class)
          .hasMessageContainingAll("has no backups yet", "try again when it has finished");
    }
  }
}
