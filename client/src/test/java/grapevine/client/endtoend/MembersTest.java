package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.ClientFixture;
import grapevine.ordering.orders.OrderRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** R17: replica managers join and leave while customers order. */
class MembersTest {
  private static final String KEY = "ffeeddccbbaa99887766554433221100";

  @TempDir private Path folder;
  @RegisterExtension private final ClientFixture client = new ClientFixture(() -> folder);
  private Path key;

  @BeforeEach
  void writeKey() throws Exception {
    key = Files.writeString(folder.resolve("key"), KEY);
  }

  @Test
  @Tag("slow")
  void a_front_end_finds_new_members_and_forgets_removed_ones() throws Exception {
    try (RunningCluster cluster = new RunningCluster(folder.resolve("data"), 2, 0)) {
      String frontEnd = cluster.frontEndThatKnows("rm1", "seed");
      Customer customer = new Customer(folder.resolve("session.json"));
      awaitNames(customer, frontEnd, "rm1", "rm2");
      customer.awaitConvergence(frontEnd);
      OrderRequest basket = customer.basket(frontEnd);
      customer.order(frontEnd, basket, "one", 2);
      awaitMajority(cluster, "rm2");

      cluster.join("rm3", "rm2");
      awaitNames(customer, frontEnd, "rm1", "rm2", "rm3");
      customer.awaitConvergence(frontEnd);
      cluster.close("rm1"); // the only one it knew at the start
      String second = customer.order(frontEnd, basket, "two", 2);
      assertThat(run(cluster, "rm2", "retire", "rm1")).as(client.err).isZero();
      assertThat(client.out).contains("Retired rm1");
      awaitNames(customer, frontEnd, "rm2", "rm3");
      assertThat(customer.statusOf(frontEnd, second)).isEqualTo("PLACED");
      customer.order(frontEnd, basket, "three", 2);
    }
  }

  @Test
  void an_operator_lists_drains_and_removes_members() throws Exception {
    try (RunningCluster cluster = new RunningCluster(folder.resolve("data"), 3, 1)) {
      String frontEnd = cluster.frontEnd(1);
      Customer customer = new Customer(folder.resolve("session.json"));
      customer.awaitConvergence(frontEnd);
      OrderRequest basket = customer.basket(frontEnd);
      awaitMajority(cluster, "rm1");
      assertThat(client.out).contains("rm1", "rm2", "rm3", "ACTIVE");

      assertThat(run(cluster, "rm1", "drain", "rm3")).as(client.err).isZero();
      await().until(() -> status(customer, frontEnd, "rm3").equals("OFFLINE"));
      customer.order(frontEnd, basket, "while-drained", 2);
      assertThat(run(cluster, "rm1", "resume", "rm3")).isZero();
      await().until(() -> status(customer, frontEnd, "rm3").equals("ACTIVE"));

      assertThat(run(cluster, "rm1", "leave", "rm3")).as(client.err).isZero();
      awaitNames(customer, frontEnd, "rm1", "rm2");
      customer.order(frontEnd, basket, "after-leaving", 2);
      customer.awaitConvergence(frontEnd);
      assertThat(run(cluster, "rm1", "leave", "rm3")).isEqualTo(3);
      assertThat(client.err).contains("MEMBER_UNKNOWN", "[rm1, rm2]");
      assertThat(run(cluster, "rm1", "retire", "rm1")).isEqualTo(5);
      assertThat(run(cluster, "rm1", "retire", "nobody", "--json")).isEqualTo(3);
      assertThat(client.out).contains("\"code\":\"MEMBER_UNKNOWN\"");
      Files.writeString(key, "the key of another cluster");
      assertThat(run(cluster, "rm1", "members")).isEqualTo(4);
      assertThat(client.errText).contains("is this the cluster's key?");
    }
  }

  /** Each replica manager finds the majority by itself, some later than others. */
  private void awaitMajority(RunningCluster cluster, String at) {
    await()
        .until(
            () ->
                run(cluster, at, "members") == 0
                    && client.out.contains("A majority is available, led by rm"));
  }

  private static void awaitNames(Customer customer, String frontEnd, String... names) {
    await()
        .untilAsserted(
            () -> {
              List<String> shown = new ArrayList<>();
              for (JsonNode replica :
                  customer.through(frontEnd).cluster().json().path("replicaManagers")) {
                shown.add(replica.path("name").asText());
              }
              assertThat(shown).containsExactlyInAnyOrder(names);
            });
  }

  private static String status(Customer customer, String frontEnd, String name) {
    return RunningCluster.status(customer.through(frontEnd).cluster().json(), name);
  }

  private int run(RunningCluster cluster, String at, String... command) {
    List<String> arguments = new ArrayList<>(List.of("cluster"));
    arguments.addAll(Arrays.asList(command));
    arguments.addAll(List.of("--url", cluster.replica(at), "--cluster-key", key.toString()));
    client.width = 200;
    return client.runBare(arguments.toArray(String[]::new));
  }
}
