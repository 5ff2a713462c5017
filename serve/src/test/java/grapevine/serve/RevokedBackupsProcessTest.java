package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.serve.Commands.Running;
import grapevine.serve.backup.EarlierBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to the backups after a kit is revoked, with the real restic. */
@NullMarked
@Tag("slow")
class RevokedBackupsProcessTest {
  @TempDir Path folder;
  private BackedUpShop shop;
  private Running first;

  @BeforeEach
  void open() throws IOException {
    shop = new BackedUpShop(folder);
    first = shop.open();
  }

  @AfterEach
  void stop() {
    shop.close();
  }

  @Test
  void after_a_revocation_only_the_new_kit_restores_and_also_an_earlier_time() throws Exception {
    shop.chooseFolder();
    first.awaitOutput("backups have expired");
    String before = shop.restore(0, "--list").strip();
    Files.move(folder.resolve("kit.txt"), folder.resolve("old.txt"));
    first = shop.takeImage(first);

    revokeKit();
    assertThat(shop.run(1, "restore --kit old.txt --dry-run")).contains("Restored", "is revoked");
    shop.run(0, "--data shop --save-kit kit.txt");
    first.awaitOutput("revoked kits now open 0 backups");
    assertThat(shop.snapshots()).as("only the notice").hasSize(1);
    first.kill();

    assertThat(shop.run(1, "restore --kit old.txt --data thief")).contains("This kit was revoked");
    assertThat(shop.run(8, "--data image")).contains("from before the kit was revoked");
    assertThat(shop.run(8, "--data image --take-over")).contains("It cannot take over");
    shop.restore(0, "--data new --at " + before);
    assertThat(folder.resolve("new/cluster.key"))
        .hasSameTextualContentAs(folder.resolve("shop/cluster.key"));
    shop.start("new").awaitOutput("the drill has restored");
  }

  /** U4. */
  @Test
  void a_replaced_server_deletes_no_backup_of_a_revoked_kit() throws Exception {
    shop.chooseFolder();
    first.awaitOutput("backups have expired");
    revokeKit();
    List<Path> before = shop.snapshots();
    EarlierBackups.recordRestoreElsewhere(folder.resolve("shop"), folder.resolve("backups/key-2"));

    // The server may stop before this command has its answer.
    shop.begin("--data shop --save-kit new.txt");

    assertThat(first.awaitExit(8)).contains("has replaced this");
    assertThat(shop.snapshots()).isEqualTo(before);
  }

  @Test
  void a_revocation_is_a_problem_until_it_has_finished_also_after_a_storage_error_and_a_power_cut()
      throws Exception {
    shop.chooseFolder();
    first.awaitOutput("backups have expired");
    String before = shop.restore(0, "--list").strip();
    Path config = folder.resolve("backups/config");
    Files.move(config, folder.resolve("config"));
    Files.writeString(config, "damage".repeat(20));

    revokeKit();
    assertThat(shop.problems())
        .contains("REVOCATION_UNFINISHED", folder.resolve("backups") + " has damaged data");
    Files.move(folder.resolve("config"), config, StandardCopyOption.REPLACE_EXISTING);
    first.kill();
    first = shop.start("shop");
    first.awaitOutput("revoked kits now open 1 backups");
    first.kill();
    // As if the power had failed between restic's forget and its prune.
    EarlierBackups.forgetAll(folder, folder.resolve("kit.txt"));
    List<Path> unpruned = shop.packs();
    first = shop.start("shop");
    first.awaitOutput("revoked kits now open 0 backups");

    assertThat(shop.packs()).hasSizeLessThan(unpruned.size());
    assertThat(shop.problems()).doesNotContain("REVOCATION_UNFINISHED");
    shop.run(0, "--data shop --save-kit kit.txt");
    assertThat(shop.restore(0, "--list")).contains(before);
  }

  /** Returns when the new kit's backups have had their first expiry. */
  private void revokeKit() throws Exception {
    int before = first.output().length();
    shop.run(0, "--data shop --revoke-kit");
    await()
        .atMost(Commands.PATIENCE)
        .until(() -> first.output().substring(before).contains("backups have expired"));
  }
}
