package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.machine.JoinCode;
import grapevine.common.machine.MachineSettings;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.limits.UnpaidLimits;
import grapevine.serve.Commands.Running;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.key.NextKey;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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

/** Processes of {@code serve} whose kit is revoked. */
@NullMarked
@Tag("slow")
class RevokeKitTest {
  private static final String READY = "  orders  ";
  private static final String CREDENTIAL = "Grapevine-Credential";
  private static final String LOGIN =
      "{\"name\":\"Boss\",\"password\":\"invented words for a test\"}";
  private static final Duration ORDER_PAUSE = Duration.ofMillis(500);

  @TempDir Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Running> machines = new ArrayList<>();
  private final List<Placed> orders = new ArrayList<>();
  private Commands commands;
  private String basket = "";
  private String lastCode = "";

  /** What a guest's browser keeps. */
  private record Placed(String id, String guest, String token) {}

  @BeforeEach
  void open() {
    commands = new Commands(folder, List.of());
  }

  @AfterEach
  void stop() {
    commands.close();
  }

  @Test
  void nothing_of_the_old_key_works_afterwards_and_no_order_is_lost() throws Exception {
    startThreeMachines();
    String[] oldCredential = credential();
    String[] oldSession = openRestaurant();
    String oldCode = code(4);
    String oldKeyFile = Files.readString(directory(1).keyFile());
    String oldLink = resetLink();

    Running revocation = commands.serve("--data", "m2", "--revoke-kit");
    await()
        .pollInterval(ORDER_PAUSE)
        .atMost(Commands.PATIENCE)
        .until(
            () -> {
              order();
              return !revocation.process().isAlive();
            });

    assertThat(revocation.awaitExit(0)).contains("are revoked", "Look in the audit log");
    for (int machine = 1; machine <= 3; machine++) {
      awaitAllOrdersAt(machine);
      assertThat(send(machine, "GET", "/v1/record", "", oldCredential).statusCode()).isEqualTo(401);
      assertThat(send(machine, "GET", "/v1/record", "", oldSession).statusCode()).isEqualTo(401);
    }
    assertThat(look(oldLink)).isEqualTo(410);
    assertThat(look(resetLink())).isEqualTo(200);
    assertThat(commands.serve("--data", "m4", "--join", oldCode, Commands.freePorts()).awaitExit(1))
        .contains("invitation");
    assertThat(directory(4).keyFile()).doesNotExist();
    awaitAudit("KIT_REVOKED", 1);

    refuseWithoutAllMachines();
    blameNoMajorityWhileTwoOfThreeRun();
    returnAsIfCrashedBeforeTheSwitch(oldKeyFile);
  }

  @Test
  void the_kit_is_audited_and_revoked_on_the_waiting_day() throws Exception {
    String floor = "--level-max=" + FeatureLevel.FLOOR;
    commands
        .serve("--data", "m1", "--country", "IE", floor, Commands.freePorts())
        .awaitOutput(READY);
    commands
        .serve("--data", "m1", "--backup-to", folder.resolve("backups"), "--save-kit", "old.txt")
        .awaitExit(0);
    awaitAudit("KIT_DOWNLOADED", 1);
    commands.serve("--data", "m1", "--revoke-kit", "--save-kit", "new.txt").awaitExit(0);

    assertThat(passwordIn("new.txt")).isNotEqualTo(passwordIn("old.txt"));
    awaitAudit("KIT_DOWNLOADED", 2);
  }

  private void startThreeMachines() throws IOException {
    machines.add(commands.serve("--data", "m1", "--country", "IE", Commands.freePorts()));
    machines.get(0).awaitOutput(READY);
    for (int number = 2; number <= 3; number++) {
      lastCode = code(number);
      machines.add(
          commands.serve("--data", "m" + number, "--join", lastCode, Commands.freePorts()));
      machines.get(number - 1).awaitOutput(READY);
    }
  }

  private void refuseWithoutAllMachines() throws Exception {
    machines.get(2).kill();
    HttpResponse<String> refusal =
        send(1, "POST", "/v1/office/backups/revocation", "", credential());
    assertThat(refusal.body()).contains("Nothing has changed", "m3 cannot");
    assertThat(folder.resolve("m1/next-key.json")).doesNotExist();
  }

  private void blameNoMajorityWhileTwoOfThreeRun() throws Exception {
    LocalApi api = new LocalApi(settings(1), directory(1).key());
    await()
        .atMost(Commands.PATIENCE)
        .until(() -> !api.status().silent().isEmpty() && api.hasMajority());
    assertThat(commands.serve("--data", "m1", "--reset-password", "Nobody").awaitExit(1))
        .contains("Without a name, this command finds the operators.");
  }

  private void returnAsIfCrashedBeforeTheSwitch(String oldKeyFile) throws Exception {
    String newKeyFile = Files.readString(directory(3).keyFile());
    NextKey staged = new NextKey(1, newKeyFile, List.of(settings(1).replicaAddress().toString()));
    Files.write(folder.resolve("m3/next-key.json"), Json.bytes(staged));
    directory(3).saveKey(oldKeyFile);

    commands.serve("--data", "m3", "--join", lastCode).awaitOutput(READY);

    assertThat(directory(3).keyFile()).hasContent(newKeyFile);
  }

  /** Returns the operator's session. */
  private String[] openRestaurant() throws IOException {
    done("POST", "/v1/accounts", LOGIN.replace("}", ",\"role\":\"OPERATOR\"}"), credential());
    String[] boss = {
      "Authorization", "Bearer " + done("POST", "/v1/sessions", LOGIN).path("session").asText()
    };
    String id =
        done("POST", "/v1/restaurants", "{\"name\":\"Chipper\",\"postcode\":\"D06 X285\"}", boss)
            .path("restaurantId")
            .asText();
    String path = "/v1/restaurants/" + id;
    done("PUT", path + "/owner", "{\"account\":\"Boss\"}", boss);
    done("PUT", path + "/hours", "{\"hours\":\"24/7\"}", boss);
    done("PUT", path + "/payments", "{\"methods\":[\"CASH\"]}", boss);
    done("PUT", path + "/unpaid-limits", Json.text(UnpaidLimits.NONE), boss);
    JsonNode dish =
        done(
            "POST",
            path + "/menu/items",
            "{\"category\":\"Fish\",\"name\":\"Cod\",\"pricePence\":1250}",
            boss);
    basket =
        Json.text(
            Map.of(
                "restaurantId",
                id,
                "service",
                "COLLECTION",
                "lines",
                List.of(Map.of("itemId", dish.path("id").asText(), "quantity", 1)),
                "deliverTo",
                Map.of("name", "Customer", "phone", "01 555 0100"),
                "expectedTotalPence",
                1250));
    order();
    return boss;
  }

  /** As a page does, it repeats the order with the same key at one machine after the other. */
  private void order() {
    String key = UUID.randomUUID().toString();
    int[] tries = {orders.size()};
    await()
        .atMost(Commands.PATIENCE)
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(
            () -> {
              HttpResponse<String> answer =
                  send(1 + tries[0]++ % 3, "POST", "/v1/orders", basket, "Idempotency-Key", key);
              assertThat(answer.statusCode()).as(answer.body()).isIn(200, 201);
              orders.add(
                  new Placed(
                      Json.read(answer.body(), JsonNode.class).path("id").asText(),
                      answer.headers().firstValue("Grapevine-Guest").orElseThrow(),
                      answer.headers().firstValue("Causal-Token").orElseThrow()));
            });
  }

  private void awaitAllOrdersAt(int machine) {
    for (Placed order : orders) {
      String[] browser = {"Grapevine-Guest", order.guest, "Causal-Token", order.token};
      await()
          .atMost(Commands.PATIENCE)
          .pollDelay(Duration.ZERO)
          .ignoreExceptionsInstanceOf(IOException.class)
          .untilAsserted(
              () -> {
                var answer = send(machine, "GET", "/v1/orders/" + order.id, "", browser);
                assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
              });
    }
  }

  private void awaitAudit(String kind, int entries) {
    await()
        .atMost(Commands.PATIENCE)
        .untilAsserted(
            () ->
                assertThat(done("GET", "/v1/record?kind=" + kind, "", credential()).path("items"))
                    .hasSize(entries));
  }

  private String resetLink() throws Exception {
    String output = commands.serve("--data", "m1", "--reset-password").awaitExit(0);
    assertThat(output).contains("a new password for Boss");
    return output.strip().replaceFirst("(?s).*[/#]", "");
  }

  private int look(String secret) throws Exception {
    return send(1, "POST", "/v1/links/look", Json.text(Map.of("secret", secret))).statusCode();
  }

  private String passwordIn(String kit) throws IOException {
    try (Stream<String> lines = Files.lines(folder.resolve(kit))) {
      return lines.filter(line -> line.startsWith("Backup password:")).findFirst().orElseThrow();
    }
  }

  private String code(int number) throws IOException {
    MachineSettings first = settings(1);
    return JoinCode.issue(
            directory(1).key(),
            first.replicaAddress(),
            first.withNumber(number),
            JoinCode.LIFETIME,
            System.currentTimeMillis())
        .text();
  }

  private String[] credential() throws IOException {
    return new String[] {CREDENTIAL, directory(1).key().linkCredential()};
  }

  /** It repeats the request while the machines are busy or elect a leader. */
  private JsonNode done(String method, String path, String body, String... headers) {
    String[] withKey =
        Stream.concat(
                Stream.of(headers), Stream.of("Idempotency-Key", UUID.randomUUID().toString()))
            .toArray(String[]::new);
    HttpResponse<String> answer =
        await()
            .atMost(Commands.PATIENCE)
            .pollDelay(Duration.ZERO)
            .until(() -> send(1, method, path, body, withKey), it -> it.statusCode() < 503);
    assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
    return Json.read(answer.body(), JsonNode.class);
  }

  private HttpResponse<String> send(
      int machine, String method, String path, String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(settings(machine).localUrl() + path))
            .timeout(Commands.PATIENCE)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    for (int i = 0; i < headers.length; i += 2) {
      request.setHeader(headers[i], headers[i + 1]);
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private MachineSettings settings(int machine) throws IOException {
    return directory(machine).settings().orElseThrow();
  }

  private ShopDirectory directory(int machine) {
    return new ShopDirectory(folder.resolve("m" + machine));
  }
}
