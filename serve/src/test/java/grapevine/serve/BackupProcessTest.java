package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.ordering.orders.OrderNumber;
import grapevine.serve.Commands.Running;
import grapevine.serve.backup.EarlierBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups into a folder with the real restic. {@code faults/burn.sh} uses S3 and SFTP. */
@NullMarked
@Tag("slow")
class BackupProcessTest {
  private static final String ACCOUNTS = "/v1/office/accounts";

  @TempDir Path folder;
  private BackedUpShop shop;
  private Running first;
  private String session = "";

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
  void the_kit_alone_brings_back_the_shop_with_its_changes_and_without_an_erased_person()
      throws Exception {
    assertThat(shop.run(1, "doctor --data shop --json")).contains("NO_BACKUP");
    shop.signUp("Xavier");
    String erased = shop.signUp("Zebedee");
    shop.chooseFolder();
    assertThat(shop.run(1, "--data shop --save-kit missing/kit.txt"))
        .contains("Cannot write the kit into");
    assertThat(shop.run(0, "doctor --data shop"))
        .contains("BACKUP_ON_SAME_DISK", "The last backup succeeded at");
    first.awaitOutput("backups have expired");
    assertThat(shop.run(0, "--data shop --mark-backup")).contains("A backup marked");
    assertThat(shop.restore(0, "--list").lines().map(line -> line.endsWith("before-upgrade")))
        .containsExactly(true, false);
    LocalDate earlier = LocalDate.now(ZoneId.systemDefault()).minusDays(3);
    repeatLastBackup(earlier);
    repeatLastBackup(earlier.plusYears(1));
    List<Path> beforeErasure = shop.snapshots();
    shop.signUp("Yvonne");
    erase(erased);
    assertThat(shop.snapshots()).hasSizeGreaterThan(beforeErasure.size());
    List<Path> beforeRestore = shop.snapshots();
    assertThat(shop.restore(0, "--data beside")).contains("The old shop still answers");
    assertThat(shop.snapshots()).isEqualTo(beforeRestore);

    first.kill();
    assertThat(shop.run(1, "doctor --data shop")).contains("SHOP_NOT_RUNNING");
    assertThat(shop.restore(1, "--data shop")).contains("is not empty");
    assertThat(shop.restore(0, "--data new"))
        .contains("Start the shop: grapevine serve --data new");
    Running restored = shop.start("new");
    assertThat(shop.get(ACCOUNTS)).contains("Yvonne").doesNotContain("Zebedee");
    assertThat(shop.get(BackedUpShop.BACKUPS)).contains("\"kitSaved\":true");
    restored.kill();

    restoreDayBeforeErasure(earlier);
    assertThat(shop.snapshots()).containsAll(beforeRestore);
  }

  @Test
  void
      without_a_destination_a_clean_stop_makes_a_local_backup_whose_restore_repeats_later_erasures()
          throws Exception {
    assertThat(shop.run(1, "restore --local shop --list")).contains("has no local backups");
    shop.signUp("Xavier");
    String erased = shop.signUp("Zebedee");
    stopCleanly(first);

    Running second = shop.start("shop");
    assertThat(shop.problems())
        .contains("NO_BACKUP", "would be lost with it", "grapevine restore --local ");
    shop.signUp("Yvonne");
    erase(erased);
    second.kill();

    assertThat(shop.run(0, "restore --local shop --data new"))
        .contains("Never start the old shop again");
    shop.start("new");
    assertThat(shop.get(ACCOUNTS)).contains("Xavier").doesNotContain("Yvonne", "Zebedee");
  }

  /** R30. */
  @Test
  void a_removal_of_access_is_backed_up_at_once() throws Exception {
    openRestaurant();
    shop.chooseFolder();
    first.awaitOutput("backups have expired");

    logOutEverywhere();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> first.output().contains("backed up the changes"));
  }

  @Test
  void backups_at_a_former_destination_are_a_problem_until_the_operator_has_deleted_them()
      throws Exception {
    String former = folder.resolve("backups").toString();
    shop.chooseFolder();
    shop.run(0, "--data shop --backup-to " + folder.resolve("elsewhere"));
    shop.drill();
    assertThat(shop.problems())
        .contains("OLD_BACKUPS_REMAIN", "--old-backups-deleted " + former + " --data ");

    shop.run(0, "--data shop --save-kit kit.txt");
    first.kill();
    shop.restoreInPlace("");
    shop.start("shop");
    assertThat(shop.run(1, "--data shop --old-backups-deleted /typo")).contains("no old backups");
    assertThat(shop.problems()).contains("OLD_BACKUPS_REMAIN");
    shop.run(0, "--data shop --old-backups-deleted " + former);
    assertThat(shop.problems()).doesNotContain("OLD_BACKUPS_REMAIN");
  }

  @Test
  void the_source_of_a_local_restore_must_be_stopped_and_stays_so_until_it_takes_over()
      throws Exception {
    stopCleanly(first);
    shop.run(0, "restore --local shop --copy --data copy");
    Running second = shop.start("shop");
    assertThat(shop.run(1, "restore --local shop --data new")).contains("is still running");
    second.kill();

    shop.run(0, "restore --local shop --data new");
    assertThat(shop.run(8, "--data shop")).contains("A restore from its local backups");
    // The previous release knows no other kind for this, and ignores unknown fields.
    assertThat(folder.resolve("shop/standing.json")).content().contains("\"kind\":\"REPLACED\"");
    shop.start("shop", "--take-over");
  }

  @Test
  void a_local_restore_that_has_fallen_back_replaces_its_source_only_when_it_is_accepted()
      throws Exception {
    stopCleanly(first);
    Path damaged = folder.resolve("shop/backup/local/snapshots").resolve("0".repeat(64));
    Files.writeString(damaged, "not a snapshot");
    shop.run(3, "restore --local shop --data new");

    Running old = shop.start("shop");
    assertThat(shop.run(1, "--data new --take-over")).contains("is still running");
    old.kill();
    shop.start("new", "--take-over").kill();
    assertThat(shop.run(8, "--data shop")).contains("A restore from its local backups");
  }

  @Test
  void a_clean_stop_sends_the_last_changes_to_the_destination() throws Exception {
    shop.chooseFolder();
    first.awaitOutput("backups have expired");
    shop.signUp("Yvonne");
    stopCleanly(first);

    assertThat(folder.resolve("shop/backup/local")).doesNotExist();
    shop.restoreInPlace("");
    shop.start("shop");
    assertThat(shop.get(ACCOUNTS)).contains("Yvonne");
  }

  private static void stopCleanly(Running running) throws Exception {
    running.process().destroy();
    assertThat(running.awaitExit(143)).doesNotContain("has failed", "without a last backup");
  }

  private void restoreDayBeforeErasure(LocalDate day) throws Exception {
    assertThat(shop.restore(0, "--list")).contains(day + " ", "from before a restore");
    assertThat(shop.restore(1, "--dry-run --at " + day.minusDays(2)))
        .contains("The oldest backup is of ");
    shop.restore(0, "--data earlier --at " + day.plusDays(1) + " 12:00");
    Running restored = shop.start("earlier");
    assertThat(shop.get(ACCOUNTS)).contains("Xavier").doesNotContain("Yvonne", "Zebedee");
    restored.awaitOutput("backups have expired");
  }

  @Test
  void a_destination_that_is_gone_or_damaged_is_reported_and_a_fallback_waits_for_the_operator()
      throws Exception {
    shop.chooseFolder();
    first.awaitOutput("backups have expired");
    Files.move(folder.resolve("backups"), folder.resolve("unmounted"));
    shop.drill();
    assertThat(shop.problems()).contains("BACKUP_FAILED", "has no backups");
    assertThat(folder.resolve("backups")).doesNotExist();
    Files.move(folder.resolve("unmounted"), folder.resolve("backups"));
    shop.drill();
    assertThat(shop.problems()).doesNotContain("BACKUP_FAILED");

    List<Path> good = shop.packs();
    shop.signUp("Yvonne");
    shop.drill();
    assertThat(first.output()).contains("backed up the changes");
    for (Path pack : shop.packs().stream().filter(each -> !good.contains(each)).toList()) {
      byte[] bytes = Files.readAllBytes(pack);
      bytes[40] ^= 1;
      Files.delete(pack);
      Files.write(pack, bytes);
    }
    List<Path> before = shop.snapshots();
    assertThat(shop.restore(3, "--data new")).contains("That backup is damaged", "--take-over");
    assertThat(shop.run(2, "--data new")).contains("--take-over");
    assertThat(shop.snapshots()).isEqualTo(before);
    shop.drill();
    assertThat(shop.problems()).contains("DRILL_FAILED", "has damaged data");
  }

  @Test
  void a_replaced_server_stops_lists_its_own_orders_and_can_take_over_again() throws Exception {
    String order = openRestaurant();
    asOwner("POST", "/v1/orders", order.formatted("saved in time"));
    shop.chooseFolder();
    first.awaitOutput("backups have expired");
    asOwner("POST", "/v1/orders", order.formatted("only on the old one"));
    first.kill();
    shop.restore(0, "--data new");
    List<Path> atRestore = shop.snapshots();

    assertThat(shop.run(0, "--data shop --lost-orders"))
        .contains("only this server has: 1", "only on the old one", "Cod and chips")
        .doesNotContain("saved in time");
    assertThat(shop.run(2, "--data shop --lost-orders --kit typo.txt")).contains("is not a file");
    assertThat(shop.run(8, "--data shop")).contains("has replaced this server", "--lost-orders");
    assertThat(shop.snapshots()).isEqualTo(atRestore);
    Files.move(folder.resolve("backups"), folder.resolve("unmounted"));
    assertThat(shop.run(8, "--data shop")).contains("has replaced this server");
    Files.move(folder.resolve("unmounted"), folder.resolve("backups"));

    Running again = shop.start("shop", "--take-over");
    again.awaitOutput("backed up");
    again.kill();
    assertThat(shop.run(8, "--data new")).contains("has replaced this server");
  }

  /** U7. */
  @Test
  void a_rolled_back_disk_stops_names_the_orders_that_it_lacks_and_can_take_over()
      throws Exception {
    String order = openRestaurant();
    asOwner("POST", "/v1/orders", order.formatted("in the image"));
    shop.chooseFolder();
    first = shop.takeImage(first);
    String id =
        asOwner("POST", "/v1/orders", order.formatted("after the image")).path("id").asText();
    shop.drill();
    first.kill();
    List<Path> before = shop.snapshots();

    assertThat(shop.run(8, "--data image"))
        .contains("lacks these orders: " + OrderNumber.of(id), "restore --kit", "--take-over");
    assertThat(shop.run(1, "doctor --data image")).contains("BEHIND_BACKUPS");
    assertThat(shop.run(0, "--data image --lost-orders"))
        .contains("this server lacks: 1", "after the image")
        .doesNotContain("in the image");
    assertThat(shop.snapshots()).isEqualTo(before);

    Running chosen = shop.start("image", "--take-over");
    chosen.awaitOutput("backed up");
    chosen.kill();
    assertThat(shop.run(8, "--data shop")).contains("The backups are newer");
  }

  /** U7. */
  @Test
  void a_rollback_that_undid_an_erasure_is_noticed_however_many_updates_have_followed()
      throws Exception {
    String erased = shop.signUp("Zebedee");
    shop.chooseFolder();
    first = shop.takeImage(first);
    erase(erased);
    first.kill();

    assertBusyImageStops();
  }

  /** U7. The image has the same fact from the first logout, so only its turn differs. */
  @Test
  void so_is_a_rollback_that_undid_a_removal_of_access() throws Exception {
    openRestaurant();
    logOutEverywhere();
    shop.chooseFolder();
    first = shop.takeImage(first);
    logOutEverywhere();
    shop.drill();
    first.kill();

    assertBusyImageStops();
  }

  /** While the storage is down, the image makes more updates than it has lost. */
  private void assertBusyImageStops() throws Exception {
    Files.move(folder.resolve("backups"), folder.resolve("unmounted"));
    Running rolledBack = shop.start("image");
    for (int months = 21; months <= 120; months++) {
      shop.call("PUT", "/v1/settings", "{\"retentionMonths\":" + months + "}");
    }
    rolledBack.kill();
    Files.move(folder.resolve("unmounted"), folder.resolve("backups"));

    assertThat(shop.run(8, "--data image")).contains("lacks other changes");
  }

  private void logOutEverywhere() throws Exception {
    String password = "{\"password\":\"invented words for a test\"}";
    session = asOwner("POST", "/v1/sessions/others", password).path("session").asText();
  }

  /** Returns an order, with a gap for its note. */
  private String openRestaurant() throws Exception {
    String login = "{\"name\":\"Boss\",\"password\":\"invented words for a test\"}";
    shop.call("POST", "/v1/accounts", login.replace("}", ",\"role\":\"OPERATOR\"}"));
    session = shop.call("POST", "/v1/sessions", login).path("session").asText();
    String id =
        asOwner("POST", "/v1/restaurants", "{\"name\":\"Chipper\",\"postcode\":\"D06 X285\"}")
            .path("restaurantId")
            .asText();
    String path = "/v1/restaurants/" + id;
    asOwner("PUT", path + "/owner", "{\"account\":\"Boss\"}");
    asOwner("PUT", path + "/hours", "{\"hours\":\"24/7\"}");
    String dish = "{\"category\":\"Fish\",\"name\":\"Cod and chips\",\"pricePence\":1250}";
    return """
        {"restaurantId": "%s", "service": "COLLECTION", "lines": [{"itemId": "%s", "quantity": 2}],
         "note": "%%s", "deliverTo": {"name": "Customer", "phone": "01 555 0100"}}
        """
        .formatted(id, asOwner("POST", path + "/menu/items", dish).path("id").asText());
  }

  private JsonNode asOwner(String method, String path, String body) throws Exception {
    return shop.call(method, path, body, "Authorization", "Bearer " + session);
  }

  private void repeatLastBackup(LocalDate day) throws Exception {
    EarlierBackups.repeatLast(folder.resolve("shop"), folder.resolve("kit.txt"), day);
  }

  private void erase(String account) throws Exception {
    String id =
        shop.call("POST", "/v1/erasures", "{\"account\":\"" + account + "\"}").path("id").asText();
    await()
        .atMost(Commands.PATIENCE)
        .until(() -> shop.get("/v1/erasures/" + id).contains("\"stage\":\"COMPLETE\""));
  }
}
