package grapevine.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.IntStream;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Which of the front ends that a cluster names may get the session. Nothing is called. */
@NullMarked
class KnownFrontEndsTest {
  private static final String GIVEN = "https://shop.test/";
  private static final String ADDED = "https://two.shop.test/";

  private final KnownFrontEnds known = new KnownFrontEnds(List.of(HttpUrl.get(GIVEN)));

  @Test
  void the_session_goes_neither_to_plain_http_nor_to_this_machine_for_a_cluster_elsewhere() {
    known.learnFrom(
        cluster("ACTIVE", "http://three.shop.test", "https://127.0.0.1:8081", "?", ADDED, GIVEN));
    assertThat(urls()).containsExactly(GIVEN, ADDED);
  }

  @Test
  void a_missing_front_end_is_dropped_unless_a_replica_manager_is_silent() {
    known.learnFrom(cluster("ACTIVE", ADDED));
    known.learnFrom(cluster("OFFLINE"));
    assertThat(urls()).containsExactly(GIVEN, ADDED);
    known.learnFrom(cluster("ACTIVE"));
    assertThat(urls()).containsExactly(GIVEN);
    assertThat(known.startingAt(HttpUrl.get(ADDED))).containsExactly(HttpUrl.get(GIVEN));
  }

  @Test
  void at_most_sixteen_are_learnt() {
    String[] many =
        IntStream.range(0, 64).mapToObj(n -> "https://fe" + n + ".test").toArray(String[]::new);
    known.learnFrom(cluster("ACTIVE", many));
    assertThat(urls()).hasSize(1 + 16);
  }

  private List<String> urls() {
    return known.all().stream().map(HttpUrl::toString).toList();
  }

  private static JsonNode cluster(String replicaStatus, String... frontEnds) {
    ObjectNode cluster = JsonNodeFactory.instance.objectNode();
    cluster.putArray("replicaManagers").addObject().put("status", replicaStatus);
    for (String url : frontEnds) {
      cluster.withArray("frontEnds").addObject().put("url", url);
    }
    return cluster;
  }
}
