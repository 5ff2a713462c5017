package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The terminal's view of gossip, against a real cluster. */
@NullMarked
class GossipWatchTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 3, 1).asPlayground();

  private final String frontEnd = cluster.frontEnd(1);
  private final Customer customer = new Customer(folder.resolve(key() + ".json"));
  private final Calls calls = customer.through(frontEnd);

  @BeforeEach
  void activateAll() {
    List.of("rm1", "rm2", "rm3").forEach(name -> setStatus(name, "ACTIVE"));
  }

  @Test
  void watch_shows_a_query_held_back_its_pull_and_the_gossip_but_no_order() throws Exception {
    try (PipedClient watch = run("cluster", "watch")) {
      try {
        watch.awaitText("Value timestamp");
        // A cut is a delay that lasts until the test ends it.
        instruct("rm3/chaos", "{\"cut\":[\"rm1\",\"rm2\"]}");
        setStatus("rm3", "OFFLINE");
        String orderId = calls.place(customer.basket(frontEnd), key()).json().path("id").asText();
        watch.awaitText("gossip rm");
        setStatus("rm3", "ACTIVE");
        setStatus("rm1", "OFFLINE");
        setStatus("rm2", "OFFLINE");

        CompletableFuture<Void> read = CompletableFuture.runAsync(() -> readPatiently(orderId));
        watch.awaitText("rm3 pulls from");
        run("cluster", "slow", "0").close();

        assertThat(read).succeedsWithin(Polling.PATIENCE);
        await()
            .untilAsserted(
                () ->
                    assertThat(watch.awaitText("rm3 holds back fe1's query"))
                        .containsPattern("(?s)rm3 pulls from.*-> rm3: [^;]*; timestamp [^;]*\\d->")
                        .containsPattern("rm1 +OFFLINE")
                        .doesNotContain(orderId.substring(2, 10)));
      } finally {
        watch.interrupt();
      }
    }
  }

  @Test
  void watch_ends_without_an_error_if_it_is_interrupted_in_a_request() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout((int) Polling.PATIENCE.toMillis());
      String url = "http://127.0.0.1:" + server.getLocalPort();
      PipedClient watch = new PipedClient(url, folder.resolve(key() + ".json"), "cluster", "watch");
      try (watch;
          Socket request = server.accept()) {
        assertThat(request.getInputStream().read()).isEqualTo('G');
        watch.interrupt();
      }
      assertThat(watch.awaitText("")).doesNotContain("UNREACHABLE");
    }
  }

  @Test
  void the_trace_shows_an_order_going_around_a_replica_manager_that_is_offline() throws Exception {
    setStatus("rm1", "OFFLINE");
    try (PipedClient place =
        run(
            "place",
            "dh1-3le-burger",
            "--collection",
            "--item",
            "classic-beef-burger",
            "--trace")) {
      assertThat(place.awaitText("Order placed"))
          .contains("statuses rm1 OFFLINE")
          .containsPattern("update: asked rm[23], rm[23];");
    }
  }

  private PipedClient run(String... command) throws IOException {
    return new PipedClient(frontEnd, folder.resolve(key() + ".json"), command);
  }

  private void readPatiently(String orderId) {
    await().ignoreExceptions().until(() -> !customer.statusOf(frontEnd, orderId).isEmpty());
  }

  private void setStatus(String name, String status) {
    instruct(name + "/status", "{\"status\":\"" + status + "\"}");
    await().until(() -> RunningCluster.status(RunningCluster.view(frontEnd), name), status::equals);
  }

  private void instruct(String path, String json) {
    JsonNode body = Json.read(json.getBytes(UTF_8), JsonNode.class);
    calls.write("PUT", "/v1/cluster/replicas/" + path, body, key(), null);
  }

  private static String key() {
    return UUID.randomUUID().toString();
  }
}
