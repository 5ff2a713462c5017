package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.serve.backup.EarlierBackups;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kit and the backups of a shop that ran release 0.4.0. Never edit those files. */
@NullMarked
@Tag("slow")
class ReleasedBackupTest {
  private static final Path RELEASED = Path.of("src/test/resources/released/8ec74d6");

  @TempDir Path folder;
  private BackedUpShop shop;

  @BeforeEach
  void unpack() throws Exception {
    shop = new BackedUpShop(folder);
    String backups = Files.createDirectory(folder.resolve("backups")).toString();
    String archive = RELEASED.resolve("backups.tar.gz").toString();
    assertThat(new ProcessBuilder("tar", "-xzf", archive, "-C", backups).start().waitFor())
        .isZero();
    Files.writeString(
        folder.resolve("kit.txt"),
        Files.readString(RELEASED.resolve("kit.txt")).replace("BACKUPS", backups));
  }

  @AfterEach
  void stop() {
    shop.close();
  }

  @Test
  void a_copy_shows_the_data_and_leaves_the_repository_alone() throws Exception {
    List<Path> before = shop.snapshots();

    assertThat(shop.restore(0, "--copy --data shop")).contains("This is a copy");
    assertThat(shop.run(1, "--data shop --take-over")).contains("cannot become the real shop");
    assertThat(shop.start("shop").output()).contains("This is a copy");

    assertThat(shop.call("GET", "/v1/office/orders?days=3660", "").path("items")).isNotEmpty();
    shop.drill();
    assertThat(shop.snapshots()).isEqualTo(before);
  }

  @Test
  void a_backup_that_restic_cannot_even_list_is_not_passed_over_in_silence() throws Exception {
    Files.writeString(folder.resolve("backups/snapshots/" + "0".repeat(64)), "damage".repeat(20));

    assertThat(shop.restore(3, "--data shop")).contains("It may be the newest", "--take-over");
  }

  @Test
  void a_backup_of_a_newer_release_stops_the_restore_and_is_named() throws Exception {
    EarlierBackups.repeatAsRelease(folder, "7.1.0", 99);

    assertThat(shop.restore(1, "--data shop"))
        .contains("newer release", "Grapevine 7.1.0")
        .doesNotContain("damaged");
    assertThat(folder.resolve("shop")).doesNotExist();
    assertThat(shop.snapshots()).hasSize(2);
  }
}
