package grapevine.frontend.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.FakeReplicaPort;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import java.io.IOException;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The live view's data, and operators' instructions to replica managers. */
class LiveViewApiTest {

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private final FakeReplicaPort port =
      new FakeReplicaPort()
          .with("/status", 200, FakeReplicaPort.STATUS)
          .with("/providers", 200, FakeReplicaPort.PROVIDERS);

  @BeforeEach
  void serve() {
    frontEnd.cluster().serve("rm1", port.url());
  }

  @AfterEach
  void close() {
    port.close();
  }

  @Test
  void frames_contain_the_cluster_and_the_replica_managers_status_pages() throws IOException {
    try (Response stream = frontEnd.stream("/v1/cluster/events")) {
      JsonNode frame = withDetails(stream);
      assertThat(frame.path("frontEnd").asText()).isEqualTo("fe1");
      assertThat(frame.at("/cluster/replicaManagers")).hasSize(3);
      JsonNode details = frame.at("/details/rm1");
      assertThat(details.at("/held/0/awaited/0/component").asText()).isEqualTo("rm2");
      assertThat(details.at("/providers/0/state").asText()).isEqualTo("OPEN");
      assertThat(frame.path("details").has("rm2")).isFalse();
    }
  }

  @Test
  void status_pages_are_read_only_while_somebody_watches() throws IOException {
    frontEnd.get("/v1/cluster");
    assertThat(port.asked()).isEmpty();
    try (Response stream = frontEnd.stream("/v1/cluster/events")) {
      withDetails(stream);
    }
    assertThat(port.asked()).isNotEmpty();
    assertThat(port.asked())
        .allSatisfy(it -> assertThat(it).contains(RunningFrontEnd.KEY.linkAuthorization()));
  }

  @Test
  void the_replica_managers_that_have_an_order_are_listed() {
    String id = placed();
    port.with(
        "/internal/calls/",
        200,
        """
        {"name":"rm1","records":[{"origin":"rm2","number":5}],"received":true,"applied":false,
         "knownByAll":false,"receivedAtMillis":1800000000000,"appliedAtMillis":null}""");
    JsonNode found = frontEnd.get("/v1/cluster/orders/" + id).json();

    assertThat(found.path("knownEverywhere").asBoolean()).isFalse();
    JsonNode first = found.at("/replicaManagers/0");
    assertThat(first.at("/records/0/number").asInt()).isEqualTo(5);
    assertThat(first.path("applied").asBoolean(true)).isFalse();
    assertThat(first.path("receivedAt").asText()).isEqualTo("2027-01-15T08:00:00.000Z");
    assertThat(found.at("/replicaManagers/1/answered").asBoolean(true)).isFalse();
  }

  @Test
  void an_order_that_no_replica_manager_has_is_unknown() {
    assertThat(frontEnd.get("/v1/cluster/orders/nonsense").code()).isEqualTo("ORDER_UNKNOWN");
    assertThat(port.asked()).isEmpty();
    port.with(
        "/internal/calls/",
        200,
        """
        {"name":"rm1","records":[],"received":false,"applied":false,"knownByAll":false,
         "receivedAtMillis":null,"appliedAtMillis":null}""");
    assertThat(frontEnd.get("/v1/cluster/orders/" + placed()).code()).isEqualTo("ORDER_UNKNOWN");
    port.with("/internal/calls/", 500, "{}");
    assertThat(frontEnd.get("/v1/cluster/orders/" + placed()).code())
        .isEqualTo("NO_REPLICA_AVAILABLE");
  }

  @Test
  void the_content_of_a_token_can_be_read() {
    HttpAnswer placed = frontEnd.post("/v1/orders", Basket.order(), "Idempotency-Key", "t1");
    JsonNode token =
        frontEnd.get("/v1/cluster/token", "Causal-Token", placed.header("Causal-Token")).json();
    assertThat(token.path("pending")).hasSize(1);
    assertThat(token.at("/pending/0")).hasSize(2);
    assertThat(frontEnd.get("/v1/cluster/token").json().path("pending")).isEmpty();
  }

  @Test
  void only_operators_can_set_a_status() {
    port.with("/admin/status", 200, FakeReplicaPort.STATUS.replace("AUTO", "OFFLINE"));
    String offline = "{\"status\":\"OFFLINE\"}";
    assertThat(put("rm1/status", offline).code()).isEqualTo("LOGIN_REQUIRED");
    assertThat(put("rm1/status", offline, session("ann", Role.CUSTOMER)).code())
        .isEqualTo("NOT_ALLOWED");
    assertThat(port.asked()).isEmpty();

    HttpAnswer done = put("rm1/status", offline, session("op", Role.OPERATOR));
    assertThat(done.status()).isEqualTo(200);
    assertThat(done.text("status")).isEqualTo("OFFLINE");
    assertThat(port.asked())
        .containsExactly(
            "PUT /admin/status " + RunningFrontEnd.KEY.linkAuthorization() + " " + offline);
  }

  @Test
  void faults_are_passed_on_if_the_replica_manager_allows_them() {
    String[] operator = session("op", Role.OPERATOR);
    port.with("/admin/chaos", 403, "{}");
    assertThat(put("rm1/chaos", "{\"killed\":true}", operator).code()).isEqualTo("CHAOS_OFF");
    port.with("/admin/chaos", 200, "{\"killed\":false,\"gossipPaused\":false,\"cut\":[\"rm2\"]}");
    HttpAnswer done = put("rm1/chaos", "{\"cut\":[\"rm2\"]}", operator);
    assertThat(done.json().at("/chaos/cut/0").asText()).isEqualTo("rm2");
    assertThat(put("rm1/chaos", "{\"delayMillis\":{\"rm2\":10001}}", operator).code())
        .isEqualTo("FIELD_INVALID");
  }

  @Test
  void a_refused_instruction_reports_that_nothing_was_changed() {
    String[] operator = session("op", Role.OPERATOR);
    assertThat(put("rm9/status", "{\"status\":\"AUTO\"}", operator).code())
        .isEqualTo("REPLICA_UNKNOWN");
    frontEnd.cluster().serve("rm1", FakeCluster.NOWHERE);
    HttpAnswer gone = put("rm1/status", "{\"status\":\"AUTO\"}", operator);
    assertThat(gone.code()).isEqualTo("NO_REPLICA_AVAILABLE");
    assertThat(gone.text("detail")).contains("rm1", "Nothing was changed");
  }

  private String placed() {
    return frontEnd
        .post("/v1/orders", Basket.order(), "Idempotency-Key", "k" + frontEnd.nowMillis())
        .text("id");
  }

  private String[] session(String name, Role role) {
    return new String[] {"Authorization", frontEnd.bearer(name, role)};
  }

  private HttpAnswer put(String path, String json, String... headers) {
    return frontEnd.send(
        frontEnd
            .request("/v1/cluster/replicas/" + path, headers)
            .put(RequestBody.create(json, RunningFrontEnd.JSON))
            .build());
  }

  private static JsonNode withDetails(Response stream) throws IOException {
    JsonNode frame = frame(stream.body().source());
    while (frame.path("details").isEmpty()) {
      frame = frame(stream.body().source());
    }
    return frame;
  }

  private static JsonNode frame(BufferedSource source) throws IOException {
    String line = source.readUtf8LineStrict();
    while (!line.startsWith("data: ")) {
      line = source.readUtf8LineStrict();
    }
    return Json.read(line.substring("data: ".length()), JsonNode.class);
  }
}
