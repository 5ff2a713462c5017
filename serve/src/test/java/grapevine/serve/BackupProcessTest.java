package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import grapevine.database.DurableFiles;
import grapevine.serve.Commands.Running;
import grapevine.serve.backup.EarlierBackups;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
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
  private static final String READY = "  orders  ";
  private static final String BACKUPS = "/v1/office/backups";

  @TempDir Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> ports = Commands.freePorts();
  private Commands commands;
  private Running shop;

  @BeforeEach
  void open() throws IOException {
    commands = new Commands(folder, List.of());
    shop = commands.serve("--data", "shop", "--country", "IE", ports);
    shop.awaitOutput(READY);
  }

  @AfterEach
  void stop() {
    commands.close();
  }

  @Test
  void the_kit_alone_brings_back_the_shop_with_its_changes_and_without_an_erased_person()
      throws Exception {
    assertThat(commands.serve("doctor", "--data", "shop", "--json").awaitExit(1))
        .contains("NO_BACKUP");
    signUp("Xavier");
    String erased = signUp("Zebedee");
    chooseFolder();
    assertThat(commands.serve("--data", "shop", "--save-kit", "missing/kit.txt").awaitExit(1))
        .contains("Cannot write the kit into");
    assertThat(commands.serve("doctor", "--data", "shop").awaitExit(0))
        .contains("BACKUP_ON_SAME_DISK", "The last backup succeeded at");
    LocalDate earlier = LocalDate.now(ZoneId.systemDefault()).minusDays(3);
    EarlierBackups.repeatLast(folder.resolve("shop"), folder.resolve("kit.txt"), earlier);
    List<Path> beforeErasure = snapshots();
    signUp("Yvonne");
    drill();
    assertThat(shop.output()).contains("backed up the changes");
    assertThat(commands.serve("restore", "--kit", "kit.txt", "--data", "beside").awaitExit(0))
        .contains("The old shop still answers");

    String erasure =
        call("POST", "/v1/erasures", "{\"account\":\"" + erased + "\"}").path("id").asText();
    await()
        .atMost(Commands.PATIENCE)
        .until(
            () ->
                call("GET", "/v1/erasures/" + erasure, "")
                    .path("stage")
                    .asText()
                    .equals("COMPLETE"));
    shop.kill();
    assertThat(commands.serve("doctor", "--data", "shop").awaitExit(1))
        .contains("SHOP_NOT_RUNNING");
    assertThat(commands.serve("restore", "--kit", "kit.txt", "--data", "shop").awaitExit(1))
        .contains("is not empty");
    assertThat(snapshots()).hasSizeGreaterThan(beforeErasure.size());
    assertThat(commands.serve("restore", "--kit", "kit.txt", "--data", "new").awaitExit(0))
        .contains("Start the shop: grapevine serve --data new");

    Running restored = commands.serve("--data", "new");
    restored.awaitOutput(READY);
    assertThat(call("GET", "/v1/office/accounts", "").toString())
        .contains("Yvonne")
        .doesNotContain("Zebedee");
    assertThat(call("GET", BACKUPS, "").at("/settings/kitSaved").asBoolean()).isTrue();
    restored.kill();
    restoreDayBeforeErasure(earlier);
  }

  private void restoreDayBeforeErasure(LocalDate day) throws Exception {
    assertThat(commands.serve("restore", "--kit", "kit.txt", "--list").awaitExit(0))
        .contains(day + " 12:00");
    assertThat(
            commands
                .serve("restore", "--kit", "kit.txt", "--dry-run", "--day", day.minusDays(1))
                .awaitExit(1))
        .contains("The oldest backup is of " + day);
    commands.serve("restore", "--kit", "kit.txt", "--data", "earlier", "--day", day).awaitExit(0);
    commands.serve("--data", "earlier").awaitOutput(READY);
    assertThat(call("GET", "/v1/office/accounts", "").toString())
        .contains("Xavier")
        .doesNotContain("Yvonne", "Zebedee");
  }

  @Test
  void a_destination_that_is_gone_or_damaged_is_reported_and_a_restore_falls_back()
      throws Exception {
    chooseFolder();
    Files.move(folder.resolve("backups"), folder.resolve("unmounted"));
    drill();
    assertThat(problems()).contains("BACKUP_FAILED", "has no backups");
    assertThat(folder.resolve("backups")).doesNotExist();
    Files.move(folder.resolve("unmounted"), folder.resolve("backups"));
    drill();
    assertThat(problems()).doesNotContain("BACKUP_FAILED");

    List<Path> good = packs();
    signUp("Yvonne");
    drill();
    for (Path pack : packs().stream().filter(each -> !good.contains(each)).toList()) {
      byte[] bytes = Files.readAllBytes(pack);
      bytes[40] ^= 1;
      Files.delete(pack);
      Files.write(pack, bytes);
    }
    assertThat(commands.serve("restore", "--kit", "kit.txt", "--dry-run").awaitExit(0))
        .contains("That backup is damaged", "The kit works");
    drill();
    assertThat(problems()).contains("DRILL_FAILED", "has damaged data");
  }

  private void chooseFolder() throws Exception {
    assertThat(
            commands
                .serve(
                    "--data",
                    "shop",
                    "--backup-to",
                    folder.resolve("backups"),
                    "--save-kit",
                    "kit.txt")
                .awaitExit(0))
        .contains("kit.txt");
    await()
        .atMost(Commands.PATIENCE)
        .until(() -> call("GET", BACKUPS, "").path("progress").has("restoredAt"));
    // This waits for the expiry that follows the first drill.
    drill();
  }

  private void drill() throws Exception {
    call("POST", BACKUPS + "/drill", "");
    await()
        .atMost(Commands.PATIENCE)
        .until(() -> !call("GET", BACKUPS, "").at("/progress/drilling").asBoolean());
  }

  private String problems() throws Exception {
    return call("GET", "/v1/office/problems", "").toString();
  }

  private String signUp(String name) throws Exception {
    return call(
            "POST",
            "/v1/accounts",
            "{\"name\":\""
                + name
                + "\",\"password\":\"invented words for a test\",\"role\":\"CUSTOMER\"}")
        .path("id")
        .asText();
  }

  private List<Path> snapshots() throws IOException {
    return DurableFiles.list(folder.resolve("backups/snapshots"), "*");
  }

  private List<Path> packs() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("backups/data"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private JsonNode call(String method, String path, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get("--port") + path))
            .header(
                "Grapevine-Credential",
                ClusterKey.read(folder.resolve("shop/cluster.key")).linkCredential())
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
    return Json.read(response.body(), JsonNode.class);
  }
}
