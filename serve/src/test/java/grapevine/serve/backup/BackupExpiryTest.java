package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which backups the real restic keeps. */
@NullMarked
@Tag("slow")
class BackupExpiryTest {
  @TempDir Path folder;

  @Test
  void each_kept_day_has_its_last_backup_and_the_data_of_older_days_is_gone() throws Exception {
    EmergencyKit kit =
        new EmergencyKit(
            Destination.parse(folder.resolve("backups").toString()), null, null, null, "invented");
    BackupRepository repository = new BackupRepository(folder, kit);
    repository.createIfMissing();
    Restic restic = new Restic(folder, kit);
    // The shop was switched off for most of February.
    for (String time :
        List.of("01-30 22:00", "01-31 12:00", "01-31 22:00", "02-20 21:55", "02-20 22:00")) {
      Files.writeString(folder.resolve("orders"), time);
      EarlierBackups.send(restic, "2021-" + time + ":00", List.of("orders"));
    }

    repository.expire(2);

    assertThat(repository.list())
        .extracting(backup -> backup.time().toLocalDateTime().toString())
        .containsExactly("2021-02-20T22:00", "2021-02-20T21:55", "2021-01-31T22:00");
    assertThat(restic.run(Restic.BRIEF, List.of("list", "blobs")))
        .contains(blobOf("01-31 22:00"))
        .doesNotContain(blobOf("01-30 22:00"), blobOf("01-31 12:00"));
  }

  /** restic names a small file's data by its hash. */
  private static String blobOf(String content) throws Exception {
    byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }
}
