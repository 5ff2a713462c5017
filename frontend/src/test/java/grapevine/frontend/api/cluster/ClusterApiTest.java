package grapevine.frontend.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.link.LinkMessage;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.protocol.Dot;
import grapevine.protocol.MemberId;
import grapevine.protocol.VectorTimestamp;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What operators and scripts see of the cluster. */
class ClusterApiTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private JsonNode cluster() {
    return frontEnd
        .get("/v1/cluster", "Grapevine-Credential", RunningFrontEnd.KEY.linkCredential())
        .json();
  }

  @Test
  void every_replica_manager_is_shown_with_what_it_reported() {
    JsonNode cluster = cluster();
    assertThat(cluster.path("converged").asBoolean()).isTrue();
    JsonNode first = cluster.path("replicaManagers").path(0);

    assertThat(cluster.path("replicaManagers")).hasSize(3);
    assertThat(first.path("name").asText()).isEqualTo("rm1");
    assertThat(first.path("url").asText()).isEqualTo(FakeCluster.NOWHERE);
    assertThat(first.path("status").asText()).isEqualTo("ACTIVE");
    assertThat(first.path("logLength").asInt()).isEqualTo(3);
    assertThat(first.path("heldUpdates").asInt()).isEqualTo(2);
    assertThat(first.path("heldQueries").asInt()).isEqualTo(1);
    assertThat(first.path("stateDigest").asText()).isEqualTo("0000000000000007");
    assertThat(first.path("lastHeardMillis").isNumber()).isTrue();
    assertThat(cluster.at("/frontEnds/0/name").asText()).isEqualTo("fe1");
    assertThat(cluster.at("/frontEnds/0/url").asText()).isEqualTo(frontEnd.url());
  }

  @Test
  void equal_timestamps_with_unequal_states_are_not_converged() {
    assertThat(cluster().path("converged").asBoolean()).isTrue();
    frontEnd.cluster().diverge("rm2");
    assertThat(cluster().path("converged").asBoolean(true)).isFalse();
  }

  @Test
  void other_front_ends_are_known_by_what_replica_managers_heard() {
    VectorTimestamp seen = VectorTimestamp.of(new Dot(new MemberId("rm1", 1), 12));
    frontEnd
        .cluster()
        .hearFrontEnd(new LinkMessage.FrontEndReport("fe2", "http://elsewhere", seen));

    assertThat(cluster().path("frontEnds")).hasSize(2);
    assertThat(cluster().at("/frontEnds/1/timestamp/rm1").asLong()).isEqualTo(12);
  }

  @Test
  void it_is_ready_only_while_a_disk_in_reach_has_room_for_orders() {
    frontEnd.cluster().reportFullDisk("rm1");
    frontEnd.cluster().reportFullDisk("rm2");
    assertThat(frontEnd.get("/readyz").status()).isEqualTo(200);

    frontEnd.cluster().reportFullDisk("rm3");
    assertThat(frontEnd.get("/readyz").refusal()).isEqualTo("503 NO_REPLICA_AVAILABLE");
    assertThat(frontEnd.get("/readyz/majority").json().path("detail").asText()).contains("disk");
    assertThat(frontEnd.get("/healthz").status()).isEqualTo(200);

    frontEnd.advance(Duration.ofSeconds(4));
    frontEnd.cluster().reportStatus();
    assertThat(frontEnd.get("/readyz").status()).isEqualTo(200);
  }

  @Test
  void a_new_cluster_is_not_ready_before_it_has_agreed_on_its_level() {
    frontEnd.cluster().levelIsAboutToRise();
    frontEnd.cluster().reportStatus();
    assertThat(frontEnd.get("/readyz").text("detail")).contains("waiting for its other");

    frontEnd.cluster().tellRelease("rm1", FeatureLevel.KNOWN);
    frontEnd.advance(Duration.ofMillis(10));
    frontEnd.cluster().reportStatus();
    assertThat(frontEnd.get("/readyz").status()).isEqualTo(200);
  }

  @Test
  void a_cluster_with_data_below_the_floor_says_that_it_is_being_upgraded() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR - 1);
    frontEnd.cluster().reportStatus();

    assertThat(frontEnd.get("/readyz").refusal()).isEqualTo("503 UPGRADE_UNDER_WAY");
  }

  @Test
  void without_any_replica_manager_it_lives_and_is_not_ready() {
    frontEnd.cluster().cutOff();
    assertThat(frontEnd.get("/readyz").status()).isEqualTo(503);

    HttpAnswer ready = frontEnd.get("/readyz");
    assertThat(ready.code()).isEqualTo("NO_REPLICA_AVAILABLE");
    assertThat(ready.header("Retry-After")).isEqualTo("1");
    assertThat(frontEnd.get("/healthz").status()).isEqualTo(200);
    assertThat(cluster().path("converged").asBoolean(true)).isFalse();
    assertThat(cluster().at("/replicaManagers/0/status").asText()).isEqualTo("OFFLINE");
  }
}
