package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.common.release.FeatureLevel;
import grapevine.protocol.CallId;
import grapevine.protocol.Outcome;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.Token;
import grapevine.replica.repair.OperationSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage on a running replica manager's disk, mended from a peer and from memory. */
class ScrubTest {
  /** So many that the tables are written. */
  private static final int ORDERS = 2_300;

  private static final CallId FIRST = new CallId(1, 1);

  @TempDir private Path directory;

  @Test
  void damaged_rows_are_mended_from_a_peer_and_from_memory() throws SQLException {
    // A rise of the feature level would write the tables, and drop the damaged row of the log.
    Map<String, Integer> levels = Map.of("rm1", FeatureLevel.FIRST, "rm2", FeatureLevel.FIRST);
    try (TestCluster cluster = TestCluster.withLevels(directory, levels, "rm1", "rm2")) {
      cluster.awaitReady();
      cluster.stop("rm2");
      cluster.restart("rm2", 0);
      TestFrontEnd rm2 = cluster.link("rm2");
      List<ReplicaCall> orders =
          IntStream.rangeClosed(1, ORDERS).mapToObj(i -> send(rm2, i)).toList();
      rm2.awaitDone(orders);
      await()
          .atMost(TestFrontEnd.PATIENCE)
          .until(() -> metric(cluster, "rm1", "grapevine_table_rows_total") > 0);
      await()
          .atMost(TestFrontEnd.PATIENCE)
          .until(() -> metric(cluster, "rm2", "grapevine_table_rows_total") > 0);

      // Calls are taken in order, so no repeated one waits behind this.
      rm2.awaitDone(List.of(send(rm2, ORDERS + 1)));
      awaitStillness(cluster);

      damage(
          "UPDATE operation SET row = substr(row, 1, length(row) - 1) || x'07' WHERE id = 1",
          "UPDATE log SET crc = crc + 1 WHERE id = (SELECT max(id) FROM log)");

      // Reading everything again takes ten seconds on an idle machine.
      await()
          .atMost(TestFrontEnd.PATIENCE.multipliedBy(3))
          .failFast(() -> assertThat(cluster.replica("rm2").failure()).isNotDone())
          .untilAsserted(
              () -> {
                // If a repair needs over two seconds to reach the disk, it is made again.
                assertThat(repaired(cluster, "operation")).isPositive();
                assertThat(repaired(cluster, "log")).isPositive();
              });
      assertThat(rm2.read(FIRST, Token.EMPTY).outcome()).isEqualTo(Outcome.DONE);
      cluster.stop("rm2");
      cluster.restart("rm2");
      assertThat(TestFrontEnd.isFound(cluster.link("rm2").read(FIRST, Token.EMPTY))).isTrue();
    }
  }

  @Test
  void operations_are_told_to_holders_of_the_key_only() {
    try (TestCluster cluster = new TestCluster(directory, "rm1")) {
      assertThat(cluster.link("rm1").place(FIRST, Token.EMPTY).outcome()).isEqualTo(Outcome.DONE);
      String path = OperationSource.PATH + FIRST;
      await()
          .atMost(TestFrontEnd.PATIENCE)
          .until(() -> cluster.get("rm1", path).statusCode() == 200);
      assertThat(cluster.get("rm1", OperationSource.PATH + new CallId(1, 2)).statusCode())
          .isEqualTo(404);
      assertThat(cluster.get("rm1", OperationSource.PATH + "x").statusCode()).isEqualTo(404);
      assertThat(cluster.send(cluster.request("rm1", path).GET()).statusCode()).isEqualTo(401);
    }
  }

  private static ReplicaCall send(TestFrontEnd link, int order) {
    ReplicaCall call = TestFrontEnd.placing(10_000 + order, new CallId(1, order), Token.EMPTY);
    link.send(call);
    return call;
  }

  /**
   * An outsider that writes between a look and a write of the process ends it. A pause between
   * commits may be a slow disk, so the log must be empty too.
   */
  private static void awaitStillness(TestCluster cluster) {
    double[] last = {-1};
    await()
        .pollInterval(Duration.ofMillis(300))
        .atMost(TestFrontEnd.PATIENCE)
        .until(
            () -> {
              double commits = metric(cluster, "rm2", "grapevine_commit_seconds_count");
              boolean isStill =
                  commits > 0
                      && commits == last[0]
                      && metric(cluster, "rm2", "grapevine_log_records") == 0;
              last[0] = commits;
              return isStill;
            });
  }

  private static double repaired(TestCluster cluster, String table) {
    return metric(cluster, "rm2", "grapevine_repaired_rows_total{table=\"" + table + "\"}");
  }

  private static double metric(TestCluster cluster, String name, String metric) {
    return cluster
        .get(name, "/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(metric + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(metric.length() + 1)))
        .sum();
  }

  /** In one transaction: a second one could hold the lock while the first damage is mended. */
  private void damage(String... changes) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                "jdbc:sqlite:" + directory.resolve("rm2").resolve("replica.db"));
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      for (String change : changes) {
        assertThat(statement.executeUpdate(change)).as(change).isEqualTo(1);
      }
      connection.commit();
    }
  }
}
