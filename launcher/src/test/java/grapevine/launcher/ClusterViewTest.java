package grapevine.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterViewTest {
  @Test
  void a_drained_replica_manager_is_heard_but_not_used() {
    ClusterView view =
        new ClusterView(
            """
            {"frontEnds": [{"name": "fe1", "status": "ACTIVE"}], "replicaManagers": [
              {"name": "rm1", "status": "OVERLOADED", "lastHeardMillis": 3},
              {"name": "rm2", "status": "OFFLINE", "lastHeardMillis": 999},
              {"name": "rm3", "status": "OFFLINE", "lastHeardMillis": 1000},
              {"name": "rm10", "status": "OFFLINE", "lastHeardMillis": null}]}
            """);

    assertThat(view.names()).containsExactlyInAnyOrder("rm1", "rm2", "rm3", "rm10");
    assertThat(view.names()).filteredOn(view::isUsed).containsExactly("rm1");
    assertThat(view.names()).filteredOn(view::isDrained).containsExactly("rm2");
    assertThat(view.status("rm4")).isEqualTo("UNKNOWN");
  }
}
