package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.HostPort;
import grapevine.common.Json;
import grapevine.common.port.HeldPort;
import grapevine.common.tls.ClusterTls;
import grapevine.protocol.CallId;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.ReplicaStatus;
import grapevine.protocol.Token;
import grapevine.replica.process.ExitCode;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.process.ReplicaFailure;
import grapevine.replica.start.DatabaseRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R13, R18: a replica manager whose disk has lost something, between peers that have not. */
@Tag("slow")
class RecoveryTest {
  @TempDir private Path directory;
  @AutoClose private final HeldPort nowhere = new HeldPort();

  @Test
  void a_damaged_database_is_mended_from_a_peer_and_all_end_equal() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, "rm1", "rm2", "rm3")) {
      place(cluster, "rm1", 1);
      place(cluster, "rm2", 2);
      cluster.awaitEqual(2);
      String member = member(cluster, "rm1");
      cluster.stop("rm1");
      place(cluster, "rm2", 3);
      damage("rm1", "UPDATE state SET digest = digest + 1");
      cluster.restart("rm1");

      cluster.awaitEqual(3);
      assertThat(member(cluster, "rm1")).isEqualTo(member);
      assertThat(aside("rm1")).isEqualTo(1);
      place(cluster, "rm1", 4);
      cluster.awaitEqual(4);
    }
  }

  @Test
  void own_records_that_no_peer_has_survive() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, "rm1", "rm2", "rm3")) {
      place(cluster, "rm1", 1);
      cluster.awaitEqual(1);
      cluster.stop("rm2");
      cluster.stop("rm3");
      place(cluster, "rm1", 2); // on one disk only
      cluster.stop("rm1");
      damage("rm1", "UPDATE member SET address = address || char(65)");
      cluster.restart("rm2");
      cluster.restart("rm3");
      cluster.restart("rm1");

      cluster.awaitEqual(2);
      assertThat(aside("rm1")).isEqualTo(1);
    }
  }

  @Test
  void without_a_peer_or_with_own_records_hidden_it_does_not_start() throws Exception {
    TreeMap<String, HostPort> peers = new TreeMap<>();
    ReplicaConfiguration configuration;
    try (TestCluster cluster = new TestCluster(directory, "rm1")) {
      place(cluster, "rm1", 1);
      configuration = cluster.configuration("rm1", cluster.address("rm1"));
    }
    damage("rm1", "UPDATE state SET digest = digest + 1");
    assertRefused(configuration, peers, "no peer");
    peers.put("rm2", HostPort.parse(nowhere.address()));
    assertRefused(configuration, peers, "rm2");
    damage("rm1", "UPDATE log SET crc = crc + 1 WHERE id = (SELECT max(id) FROM log)");
    assertRefused(configuration, peers, "own records");
    damage("rm1", "DELETE FROM identity");
    assertRefused(configuration, peers, "identity");
    assertThat(aside("rm1")).isZero();
  }

  @Test
  void an_old_copy_of_a_disk_ends_the_process_and_the_next_start_fetches_a_snapshot()
      throws Exception {
    try (TestCluster cluster = new TestCluster(directory, "rm1", "rm2", "rm3")) {
      stopThirdWithOldCopy(cluster);

      cluster.restart("rm3");

      assertThat(cluster.awaitFailure("rm3").exitCode()).isEqualTo(ExitCode.SNAPSHOT_NEEDED);
      cluster.stop("rm3");
      cluster.restart("rm3");
      cluster.awaitEqual(3);
      place(cluster, "rm3", 4);
      cluster.awaitEqual(4);
    }
  }

  @Test
  void a_machine_of_serve_fetches_the_snapshot_without_ending_its_process() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, "rm1", "rm2", "rm3")) {
      stopThirdWithOldCopy(cluster);
      cluster.releasePort("rm3");
      try (ReplicaProcess process =
          new ReplicaProcess(
              cluster.configuration("rm3", cluster.address("rm3")),
              Map.of("rm1", cluster.address("rm1"), "rm2", cluster.address("rm2")),
              replica -> {})) {
        process.fetchSnapshotsInPlace();
        process.start();

        CompletableFuture<ReplicaFailure> end =
            CompletableFuture.supplyAsync(process::awaitEnd, work -> new Thread(work).start());

        await()
            .ignoreExceptions()
            .until(() -> valueTimestamp(cluster, "rm3").equals(valueTimestamp(cluster, "rm1")));
        assertThat(end).isNotDone();
        process.abandon();
      }
    }
  }

  private static JsonNode valueTimestamp(TestCluster cluster, String name) {
    return Json.read(cluster.get(name, "/status").body(), JsonNode.class).get("valueTimestamp");
  }

  /** The others have discarded records that the copy lacks. */
  private void stopThirdWithOldCopy(TestCluster cluster) throws Exception {
    place(cluster, "rm1", 1);
    cluster.awaitEqual(1);
    cluster.stop("rm3");
    Path old = Files.createDirectory(directory.resolve("old")).resolve("replica.db");
    Files.copy(directory.resolve("rm3").resolve("replica.db"), old);
    cluster.restart("rm3");
    place(cluster, "rm1", 2);
    place(cluster, "rm2", 3);
    cluster.awaitEqual(3);
    for (String name : List.of("rm1", "rm2")) {
      await().until(() -> logLength(cluster, name) == 0);
    }
    cluster.stop("rm3");
    Files.delete(directory.resolve("rm3").resolve("replica.db"));
    Files.copy(old, directory.resolve("rm3").resolve("replica.db"));
  }

  private static void assertRefused(
      ReplicaConfiguration configuration, TreeMap<String, HostPort> peers, String reason) {
    assertThatThrownBy(
            () ->
                new DatabaseRecovery(
                        configuration,
                        ClusterTls.ofOperator(TestCluster.KEY),
                        peers,
                        () -> 5,
                        Duration.ofMillis(1))
                    .open())
        .isInstanceOfSatisfying(
            ReplicaFailure.class,
            e -> assertThat(e.exitCode()).isEqualTo(ExitCode.DATABASE_DAMAGED))
        .hasMessageContaining(reason);
  }

  static void place(TestCluster cluster, String name, int n) {
    TestFrontEnd link = cluster.link(name);
    link.awaitStatus(ReplicaStatus.ACTIVE); // Only after it has resubmitted its updates.
    ReplicaReply.UpdateReply placed = link.place(new CallId(n, n), Token.EMPTY);
    assertThat(placed.outcome()).isEqualTo(CallOutcome.DONE);
    assertThat(placed.known()).isFalse();
  }

  private static JsonNode status(TestCluster cluster, String name) {
    return Json.read(cluster.get(name, "/status").body(), JsonNode.class);
  }

  private static String member(TestCluster cluster, String name) {
    return cluster.link(name).status().report().member().toString();
  }

  private static long logLength(TestCluster cluster, String name) {
    return status(cluster, name).get("logLength").asLong();
  }

  private void damage(String name, String sql) throws Exception {
    Path file = directory.resolve(name).resolve("replica.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      assertThat(statement.executeUpdate(sql)).isPositive();
    }
  }

  private long aside(String name) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve(name))) {
      return files
          .filter(file -> file.getFileName().toString().matches("replica.db.damaged-.*Z"))
          .count();
    }
  }
}
