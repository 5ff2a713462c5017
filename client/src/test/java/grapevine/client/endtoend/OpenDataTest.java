package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.CheckedHttp.CheckedResponse;
import grapevine.client.endtoend.FakeOpenDataServer.Behaviour;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.places.OpenDataMode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders at restaurants from open data, also when its providers do not answer. */
class OpenDataTest {
  private static final String POSTCODE = "ZE1 0AA";
  private static final String NEVER_SHUT = "osm-relation-90000004";
  private static final String RATED = "osm-node-9000000001";

  /** The example's map has five restaurants, but one does not deliver that far. */
  private static final int DELIVERING = 4;

  @TempDir Path folder;

  private final CheckedHttp http = new CheckedHttp();

  @Test
  @Tag("slow")
  void a_restaurant_from_open_data_takes_orders_when_the_providers_fail() throws Exception {
    try (FakeOpenDataServer hosts = new FakeOpenDataServer();
        RunningCluster cluster = cluster(hosts)) {
      String first = cluster.frontEnd(1);
      String second = cluster.frontEnd(2);
      CountDownLatch map = hosts.holdMap();
      JsonNode samples = awaitPage(first);
      assertThat(samples.path("degraded").asBoolean()).isTrue();
      map.countDown();
      JsonNode found = awaitReal(first);
      // Ann has no token yet, so any replica manager may answer her.
      cluster.awaitConvergence();
      Customer ann = new Customer(folder.resolve("ann.json"));
      OrderRequest basket = ann.basket(first, byId(found, NEVER_SHUT), POSTCODE);
      String order = ann.order(first, basket, "k1", 2);
      assertThat(ann.statusOf(first, order)).isEqualTo("PLACED");
      assertThat(ann.statusOf(second, order)).isEqualTo("PLACED");
      assertThat(hosts.askedMap()).hasSize(1);
      List<Behaviour> moods = List.of(Behaviour.HANGS, Behaviour.FAILS, Behaviour.IN_HTML);
      for (int i = 0; i < moods.size(); i++) {
        hosts.become(moods.get(i));
        String unknown = "ZE1 0A" + "CDE".charAt(i);
        CompletableFuture<Void> waiting =
            CompletableFuture.runAsync(
                () -> assertAwaited(second, unknown), RunningCluster.OWN_THREAD);
        assertThat(search(second, POSTCODE).json().path("items")).hasSize(DELIVERING);
        JsonNode stale = search(second, "DH1 3LE").json();
        assertThat(stale.path("degraded").asBoolean()).isTrue();
        assertThat(byId(stale, RATED).path("degraded").asBoolean()).isTrue();
        String another = ann.order(second, basket, "k-" + i, 2);
        assertThat(ann.statusOf(first, another)).isEqualTo("PLACED");
        waiting.join();
      }
      assertThat(ann.notices()).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void many_searches_at_once_cause_one_request_to_the_map() throws Exception {
    try (FakeOpenDataServer hosts = new FakeOpenDataServer();
        RunningCluster cluster = cluster(hosts)) {
      List<CompletableFuture<CheckedResponse>> asked =
          IntStream.range(0, 6)
              .mapToObj(
                  i ->
                      CompletableFuture.supplyAsync(
                          () -> search(cluster.frontEnd(1 + i % 2), POSTCODE),
                          RunningCluster.OWN_THREAD))
              .toList();
      asked.forEach(CompletableFuture::join);
      awaitReal(cluster.frontEnd(1));
      awaitReal(cluster.frontEnd(2));
      assertThat(hosts.askedMap()).hasSize(1);
    }
  }

  @Test
  @Tag("slow")
  void another_replica_manager_asks_when_the_asking_one_stops() throws Exception {
    try (FakeOpenDataServer hosts = new FakeOpenDataServer();
        RunningCluster cluster = cluster(hosts)) {
      CountDownLatch map = hosts.holdMap();
      await()
          .until(
              () -> {
                search(cluster.frontEnd(1), POSTCODE);
                return !hosts.askedMap().isEmpty();
              });
      String first = hosts.askedMap().get(0);
      cluster.close(first);
      map.countDown();
      awaitReal(cluster.frontEnd(2));
      assertThat(hosts.askedMap()).hasSize(2);
      assertThat(hosts.askedMap().get(1)).isNotEqualTo(first);
    }
  }

  @Test
  void live_mode_shows_no_samples() throws Exception {
    try (FakeOpenDataServer hosts = new FakeOpenDataServer();
        RunningCluster cluster =
            new RunningCluster(folder, 1, 1, name -> hosts.settings(name, OpenDataMode.LIVE))) {
      String frontEnd = cluster.frontEnd(1);
      CountDownLatch map = hosts.holdMap();
      JsonNode empty = awaitPage(frontEnd);
      assertThat(empty.path("items")).isEmpty();
      assertThat(empty.path("degraded").asBoolean()).isTrue();
      map.countDown();
      awaitReal(frontEnd);
      hosts.become(Behaviour.IN_HTML);
      assertAwaited(frontEnd, "DH1 3LE");
    }
  }

  @Test
  void an_error_of_the_provider_is_reported_as_one() throws Exception {
    try (FakeOpenDataServer hosts = new FakeOpenDataServer();
        RunningCluster cluster =
            new RunningCluster(folder, 1, 1, name -> hosts.settings(name, OpenDataMode.LIVE))) {
      hosts.become(Behaviour.FAILS);
      await()
          .untilAsserted(
              () ->
                  assertThat(search(cluster.frontEnd(1), POSTCODE).json().path("detail").asText())
                      .contains("The postcode service answers with an error"));
    }
  }

  private RunningCluster cluster(FakeOpenDataServer hosts) throws Exception {
    return new RunningCluster(folder, 3, 2, name -> hosts.settings(name, OpenDataMode.AUTO));
  }

  private CheckedResponse search(String frontEnd, String postcode) {
    return http.get(
        frontEnd + "/v1/restaurants?limit=100&postcode=" + postcode.replace(" ", "%20"));
  }

  private void assertAwaited(String frontEnd, String postcode) {
    CheckedResponse answer = search(frontEnd, postcode);
    assertThat(answer.status()).isEqualTo(503);
    assertThat(answer.json().path("code").asText()).isEqualTo("PROVIDER_UNAVAILABLE");
    assertThat(answer.headers().get("Retry-After")).isNotNull();
  }

  /** Waits until the postcode is known. PlaceApiTest checks how long a search waits for it. */
  private JsonNode awaitPage(String frontEnd) {
    return await().until(() -> search(frontEnd, POSTCODE), answer -> answer.status() == 200).json();
  }

  /** The restaurants and their hygiene ratings arrive one after the other. */
  private JsonNode awaitReal(String frontEnd) {
    AtomicReference<JsonNode> page = new AtomicReference<>();
    await()
        .untilAsserted(
            () -> {
              page.set(search(frontEnd, POSTCODE).json());
              assertReal(page.get());
            });
    return page.get();
  }

  private void assertReal(JsonNode page) {
    assertThat(page.path("items")).hasSize(DELIVERING);
    assertThat(page.at("/items/0/source").asText()).isEqualTo("osm");
    assertThat(page.path("degraded").asBoolean()).isFalse();
    assertThat(page.path("attributions")).hasSize(3);
    JsonNode rated = byId(page, RATED);
    assertThat(rated.path("name").asText()).isEqualTo("Example Kitchen One");
    assertThat(rated.at("/hygiene/value").asText()).isEqualTo("5");
    assertThat(rated.path("fetchedAt").asText()).isNotEmpty();
  }

  private static JsonNode byId(JsonNode page, String id) {
    for (JsonNode each : page.path("items")) {
      if (each.path("id").asText().equals(id)) {
        return each;
      }
    }
    throw new AssertionError(id + " is not in " + page);
  }
}
