package grapevine.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a client learns from the answers of the front end that it was given. */
@NullMarked
class FrontEndDiscoveryTest {
  private final MockWebServer given = new MockWebServer();
  private final MockWebServer other = new MockWebServer();
  private KnownFrontEnds known;

  @BeforeEach
  void start() throws IOException {
    given.start();
    other.start();
    known = new KnownFrontEnds(List.of(given.url("/")));
  }

  @AfterEach
  void stop() {
    given.close();
    other.close();
  }

  @Test
  void a_client_behind_a_tunnel_learns_nothing() {
    given.enqueue(cluster("ACTIVE", other));
    assertThat(knownAfterAsking()).containsExactly(given.url("/"));
    assertThat(other.getRequestCount()).isZero();
  }

  @Test
  void a_front_end_that_is_no_longer_listed_is_dropped_even_if_a_replica_manager_is_silent() {
    given.enqueue(cluster("ACTIVE", given, other));
    other.enqueue(json(200, "{}").addHeader("Grapevine-Guest", "of-this-cluster").build());
    given.enqueue(json(200, "{}").build());
    assertThat(knownAfterAsking()).containsExactly(given.url("/"), other.url("/"));

    given.enqueue(cluster("OFFLINE", given));
    assertThat(knownAfterAsking()).containsExactly(given.url("/"));
  }

  @Test
  void a_tunnel_with_the_clusters_own_port_leads_to_no_other_program_on_this_machine()
      throws InterruptedException {
    given.enqueue(cluster("ACTIVE", given, other));
    other.enqueue(json(200, "{}").build());
    assertThat(knownAfterAsking()).as("no Grapevine").containsExactly(given.url("/"));

    given.enqueue(cluster("ACTIVE", given, other));
    other.enqueue(json(200, "{}").addHeader("Grapevine-Guest", "of-a-demo").build());
    given.enqueue(json(400, "{\"code\":\"GUEST_INVALID\"}").build());
    assertThat(knownAfterAsking()).as("another cluster").containsExactly(given.url("/"));
    given.takeRequest();
    given.takeRequest();
    assertThat(given.takeRequest().getHeaders().get("Grapevine-Guest")).isEqualTo("of-a-demo");
  }

  private List<HttpUrl> knownAfterAsking() {
    try (FrontEndDiscovery discovery = new FrontEndDiscovery(known)) {
      discovery.ask();
    }
    return known.all();
  }

  private static MockResponse cluster(String replicaStatus, MockWebServer... frontEnds) {
    ObjectNode cluster = JsonNodeFactory.instance.objectNode();
    cluster.putArray("replicaManagers").addObject().put("status", replicaStatus);
    for (MockWebServer frontEnd : frontEnds) {
      cluster.withArray("frontEnds").addObject().put("url", frontEnd.url("/").toString());
    }
    return json(200, cluster.toString()).build();
  }

  private static MockResponse.Builder json(int status, String body) {
    return new MockResponse.Builder()
        .code(status)
        .addHeader("Content-Type", "application/json")
        .body(body);
  }
}
