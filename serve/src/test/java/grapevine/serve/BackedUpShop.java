package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import grapevine.database.DurableFiles;
import grapevine.database.Folders;
import grapevine.serve.Commands.Running;
import grapevine.serve.host.Programs;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A real shop in the directory "shop", which can back up into "backups" with the real restic. Shops
 * that are restored from it have the same ports.
 */
@NullMarked
final class BackedUpShop implements AutoCloseable {
  static final String BACKUPS = "/v1/office/backups";
  private static final String READY = "  orders  ";

  private final Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> ports = Commands.freePorts();
  private final Commands commands;

  BackedUpShop(Path folder) {
    this.folder = folder;
    commands = new Commands(folder, List.of());
  }

  Running open() throws IOException {
    return start("shop", "--country=IE");
  }

  /** Returns when the shop is ready. */
  Running start(String directory, String... options) throws IOException {
    Object[] arguments = new Object[options.length + 2];
    arguments[0] = "--data=" + directory;
    arguments[1] = ports;
    System.arraycopy(options, 0, arguments, 2, options.length);
    Running running = commands.serve(arguments);
    running.awaitOutput(READY);
    return running;
  }

  /** Runs a command to its end, and returns its output. */
  String run(int exitCode, String command) throws IOException, InterruptedException {
    return begin(command).awaitExit(exitCode);
  }

  Running begin(String command) throws IOException {
    return commands.serve((Object[]) command.split(" ", -1));
  }

  String restore(int exitCode, String options) throws IOException, InterruptedException {
    return run(exitCode, "restore --kit kit.txt " + options);
  }

  void chooseFolder() throws Exception {
    assertThat(
            commands
                .serve(
                    "--data=shop", "--backup-to", folder.resolve("backups"), "--save-kit=kit.txt")
                .awaitExit(0))
        .contains("kit.txt");
    await()
        .atMost(Commands.PATIENCE)
        .until(() -> call("GET", BACKUPS, "").path("progress").has("restoredAt"));
  }

  /** It makes a backup first. */
  void drill() throws Exception {
    call("POST", BACKUPS + "/drill", "");
    await()
        .atMost(Commands.PATIENCE)
        .until(() -> !call("GET", BACKUPS, "").at("/progress/drilling").asBoolean());
  }

  /**
   * Copies the shop's directory into "image", as a hosting company would, and starts the shop
   * again.
   */
  Running takeImage(Running running) throws Exception {
    running.kill();
    Programs.run(
        List.of("cp", "-a", folder.resolve("shop").toString(), folder.resolve("image").toString()));
    return start("shop");
  }

  String signUp(String name) throws Exception {
    Map<String, String> account =
        Map.of("name", name, "password", "invented words for a test", "role", "CUSTOMER");
    return call("POST", "/v1/accounts", Json.text(account)).path("id").asText();
  }

  String get(String path) throws Exception {
    return call("GET", path, "").toString();
  }

  String problems() throws Exception {
    return get("/v1/office/problems");
  }

  List<Path> packs() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("backups/data"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  List<Path> snapshots() throws IOException {
    return DurableFiles.list(folder.resolve("backups/snapshots"), "*");
  }

  JsonNode call(String method, String path, String body) throws Exception {
    String credential = ClusterKey.read(folder.resolve("shop/cluster.key")).linkCredential();
    return call(method, path, body, "Grapevine-Credential", credential);
  }

  JsonNode call(String method, String path, String body, String header, String value)
      throws Exception {
    HttpResponse<String> response = send(method, path, body, Map.of(header, value));
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
    return Json.read(response.body(), JsonNode.class);
  }

  HttpResponse<String> send(String method, String path, String body, Map<String, String> headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get("--port") + path))
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    headers.forEach(request::header);
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  ShopDirectory directory() {
    return new ShopDirectory(folder.resolve("shop"));
  }

  /** Restores the stopped shop in the place of its directory, and returns the output. */
  String restoreInPlace(String options) throws IOException, InterruptedException {
    Folders.delete(folder.resolve("shop"));
    return restore(0, ("--data shop " + options).strip());
  }

  @Override
  public void close() {
    commands.close();
  }
}
