package grapevine.frontend.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.FakeReplicaPort;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.http.AccessSettings;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.accounts.Role;
import grapevine.stripe.StripeEvents;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What people who learn how the cluster works can do: test orders, steps, and faults for all. */
class PlaygroundTest {
  private static final String TEST_ORDERS = "/v1/cluster/test-orders";

  @RegisterExtension
  final RunningFrontEnd frontEnd =
      new RunningFrontEnd(new AccessSettings(Optional.empty(), List.of(), true, StripeEvents.NONE));

  private final FakeReplicaPort port = new FakeReplicaPort();

  @BeforeEach
  void serve() {
    frontEnd.cluster().serve("rm1", port.url());
  }

  @AfterEach
  void close() {
    port.close();
  }

  @Test
  void a_test_order_is_marked_and_only_its_customer_sees_it() {
    HttpAnswer placed = frontEnd.post(TEST_ORDERS, "{}", "Idempotency-Key", "t1");
    assertThat(placed.status()).isEqualTo(201);
    assertThat(placed.text("restaurantId")).isEqualTo("test-order");
    assertThat(placed.text("restaurantName")).isEqualTo("Test order");
    assertThat(placed.json().path("totalPence").asInt(1)).isZero();
    String[] guest = {"Grapevine-Guest", placed.header("Grapevine-Guest")};
    assertThat(frontEnd.get(placed.header("Location"), guest).text("id"))
        .isEqualTo(placed.text("id"));

    String[] owner = {"Authorization", frontEnd.bearer("owner", Role.RESTAURANT)};
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    String kitchen = "/v1/restaurants/" + FakeCluster.RESTAURANT;
    assertThat(frontEnd.get(kitchen + "/orders?status=all", owner).json().path("items")).isEmpty();
    assertThat(frontEnd.get(kitchen + "/takings", owner).json().path("open").asInt(1)).isZero();
  }

  @Test
  void a_repeated_test_order_is_the_same_one() {
    HttpAnswer placed = frontEnd.post(TEST_ORDERS, "{}", "Idempotency-Key", "t1");
    HttpAnswer again = frontEnd.post(TEST_ORDERS, "{}", "Idempotency-Key", "t1");
    assertThat(again.text("id")).isEqualTo(placed.text("id"));
    String[] key = {"Idempotency-Key", "t1", "Grapevine-Guest", placed.header("Grapevine-Guest")};
    assertThat(frontEnd.post("/v1/orders", Basket.order(), key).code())
        .isEqualTo("IDEMPOTENCY_KEY_REUSED");
  }

  @Test
  void everybody_may_inject_faults_and_set_a_status() throws Exception {
    port.with("/admin/chaos", 200, "{\"cut\":[\"rm2\"]}");
    port.with("/admin/status", 200, "{\"orderedStatus\":\"OFFLINE\"}");

    assertThat(instruct("chaos", "{\"cut\":[\"rm2\"]}").at("/chaos/cut/0").asText())
        .isEqualTo("rm2");
    assertThat(instruct("status", "{\"status\":\"OFFLINE\"}").path("status").asText())
        .isEqualTo("OFFLINE");
  }

  /** Without the check against the contract, which wants a login: playgrounds are no business. */
  private JsonNode instruct(String what, String body) throws IOException {
    Request request =
        frontEnd
            .request("/v1/cluster/replicas/rm1/" + what)
            .put(RequestBody.create(body, RunningFrontEnd.JSON))
            .build();
    try (Response done = frontEnd.uncheckedClient().newCall(request).execute()) {
      return Json.read(done.body().string(), JsonNode.class);
    }
  }

  @Test
  void frames_say_that_it_is_a_playground() throws IOException {
    try (Response stream = frontEnd.stream("/v1/cluster/events")) {
      BufferedSource source = stream.body().source();
      String line = source.readUtf8LineStrict();
      while (!line.startsWith("data: ")) {
        line = source.readUtf8LineStrict();
      }
      JsonNode frame = Json.read(line.substring("data: ".length()), JsonNode.class);
      assertThat(frame.path("playground").asBoolean()).isTrue();
    }
  }

  /** With the whole id, everybody could look up how far somebody's order has come. */
  @Test
  void steps_name_orders_by_a_part_of_their_ids() {
    Hash128 callId = Hash128.of("a test");
    port.with(
        "/internal/steps",
        200,
        """
        {"name":"rm1","steps":[{"number":7,"atMicros":5,"kind":"LOGGED",
         "records":[{"origin":"rm1","number":3,"update":"%s"}]}]}"""
            .formatted(callId.hex()));
    JsonNode found = frontEnd.get("/v1/cluster/steps").json();
    assertThat(found.at("/replicaManagers/0/steps/0/records/0/update").asText())
        .isEqualTo(DerivedIds.orderId(callId).substring(2, 10));
    assertThat(found.at("/replicaManagers/1/steps")).isEmpty();
  }
}
