package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.serve.Commands.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that an operator types, for a shop without a name. */
@NullMarked
@Tag("slow")
class ServeProcessTest {
  private static final String READY = "  orders  ";

  @TempDir Path folder;
  private Commands commands;

  @BeforeEach
  void prepare() {
    commands = new Commands(folder, List.of());
  }

  @AfterEach
  void stop() {
    commands.close();
  }

  @Test
  void a_shop_remembers_its_options_and_commands_find_it_by_its_directory() throws Exception {
    Map<String, String> ports = Commands.freePorts();
    Running first = commands.serve("--data", "shop", "--country", "IE", ports);
    assertThat(first.awaitOutput("  set up  "))
        .contains("One machine holds the orders", "serve --set-up --data shop")
        .doesNotContain("/join#", "WARN");
    assertThat(commands.serve("--data", "shop").awaitExit(1)).contains("already running");
    assertThat(commands.serve("--data", "shop", "--set-up").awaitExit(0)).contains("/join#");
    first.kill();

    assertThat(commands.serve("--data", "shop", "--country", "NL").awaitExit(2)).contains("IE");
    commands.serve("--data", "shop").awaitOutput(READY);
    assertThat(commands.client("cluster", "--data", "shop").awaitExit(0))
        .contains("rm1", "fe1", "Converged");
    String frontEnd = "--front-end=http://127.0.0.1:" + ports.get("--port");
    assertThat(commands.client("cluster", frontEnd).awaitExit(0))
        .contains("rm1", "fe1", "Only operators see more");
    assertThat(commands.client("backup", "shop.db", "--data", "shop").awaitExit(0))
        .contains("Backed up shop.db");
  }

  @Test
  void a_dead_machine_of_three_is_replaced_like_one_is_added() throws Exception {
    Running first = commands.serve("--data", "m1", Commands.freePorts());
    first.awaitOutput(READY);
    join("m2", addMachine("--data", "m1"));
    join("m3", addMachine("--data", "m2"));
    assertThat(
            commands
                .client("cluster", "add-machine", "--data", "m2", "--replace", "m1")
                .awaitExit(5))
        .contains("m1 still answers");

    first.kill();
    await()
        .atMost(Commands.PATIENCE)
        .until(
            () -> {
              Running members = commands.client("cluster", "members", "--json", "--data", "m2");
              JsonNode list = Json.read(members.awaitExit(0), JsonNode.class);
              return list.path("majority").asBoolean()
                  && list.path("members").path(0).path("lastHeardMillis").asLong() > 5_000;
            });
    assertThat(commands.client("cluster", "add-machine", "--data", "m2").awaitExit(5))
        .contains("--replace m1");
    join("m4", addMachine("--data", "m2", "--replace", "m1"));
    assertThat(commands.serve("--data", "m4", "--status", "--json").awaitExit(0))
        .contains("\"machine\":\"m4\"", "\"silent\":[]");
  }

  @Test
  void the_three_members_of_a_killed_release_become_one_machine() throws Exception {
    Path old = folder.resolve("old");
    unzip(Path.of("../client/src/test/resources/released/f4d7711/killed.zip"), old);
    Files.writeString(old.resolve("cluster.conf"), "format=1\nreplicas=3\ndemo=1\n");
    Map<String, String> ports = Commands.freePorts();
    assertThat(commands.serve("--data", "shop", "--from", "old", ports).awaitExit(1))
        .contains("holds the demo", "--no-demo");
    assertThat(old.resolve("rm3/replica.db")).exists();

    Running moved = commands.serve("--data", "shop", "--from", "old", "--no-demo", ports);
    assertThat(moved.awaitOutput(READY))
        .contains("One machine holds the orders", "before-serve will be deleted within a week");
    assertThat(folder.resolve("shop/before-serve/rm3/replica.db")).exists();
    assertThat(old.resolve("before-serve")).doesNotExist();
    assertThat(old.resolve("rm1")).doesNotExist();
    assertThat(get("/v1/settings", ports).path("demo").asBoolean()).isFalse();
    assertThat(get("/v1/office/orders?days=3660&restaurantId=dh1-3le-burger", ports).path("items"))
        .isNotEmpty();
    join("next", addMachine("--data", "shop"));
  }

  private JsonNode get(String path, Map<String, String> ports) throws Exception {
    String frontEnd = "--front-end=http://127.0.0.1:" + ports.get("--port");
    Running call = commands.client("api", "GET", path, frontEnd, "--cluster-key=shop/cluster.key");
    return Json.read(call.awaitExit(0), JsonNode.class);
  }

  private String addMachine(String... options) throws Exception {
    Object[] arguments = new Object[options.length + 3];
    System.arraycopy(new String[] {"cluster", "add-machine", "--json"}, 0, arguments, 0, 3);
    System.arraycopy(options, 0, arguments, 3, options.length);
    return Json.read(commands.client(arguments).awaitExit(0), JsonNode.class).path("code").asText();
  }

  private void join(String data, String code) throws IOException {
    commands.serve("--data", data, Commands.freePorts(), "--join", code).awaitOutput(READY);
  }

  private static void unzip(Path archive, Path target) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (!entry.isDirectory()) {
          Path file = target.resolve(entry.getName());
          Files.createDirectories(file.resolve("..").normalize());
          Files.copy(zip, file);
        }
      }
    }
  }
}
