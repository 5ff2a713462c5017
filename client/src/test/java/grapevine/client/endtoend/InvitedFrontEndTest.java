package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.client.ClientFixture;
import grapevine.common.security.ClusterKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The invitation commands, which let a front end run without the cluster key. */
@Tag("slow")
class InvitedFrontEndTest {

  @TempDir private Path folder;
  @RegisterExtension private final ClientFixture client = new ClientFixture(() -> folder);

  @Test
  void it_knows_the_customers_of_the_others_until_it_is_retired() throws Exception {
    Path whole = Files.writeString(folder.resolve("key"), "ffeeddccbbaa99887766554433221100");
    Path own = folder.resolve("fe3.key");
    try (RunningCluster cluster = new RunningCluster(folder.resolve("data"), 2, 1)) {
      // The cluster issues a certificate, which TLS checks against the real clock.
      cluster.setTimeOfDay(Instant.now());
      Customer customer = new Customer(folder.resolve("session.json"));
      String fe1 = cluster.frontEnd(1);
      String order = customer.order(fe1, customer.basket(fe1), "one", 2);

      client.width = 200;
      assertThat(client.runBare("cluster", "invite", "fe3", "--cluster-key", whole.toString()))
          .isZero();
      String code = client.out.strip();
      String[] accept = {
        "cluster", "accept", code, "--url", cluster.replica("rm1"), "--to", own.toString()
      };
      assertThat(client.runBare(accept)).as(client.err).isZero();
      assertThat(client.out).contains("fe3.key is the key of front end fe3");
      assertThat(client.runBare(accept)).isEqualTo(2);
      assertThat(client.err).contains("already exists");

      ClusterKey key = ClusterKey.read(own);
      assertThatThrownBy(() -> cluster.frontEndWith(key, "fe1"))
          .hasMessageContaining("only the key of front end fe3, not the key of front end fe1");
      String fe3 = cluster.frontEndWith(key, "fe3");
      await().until(() -> readiness(fe3) == 200);
      assertThat(customer.statusOf(fe3, order)).isEqualTo("PLACED");
      customer.order(fe3, customer.basket(fe3), "two", 2);

      String[] retire = {
        "cluster",
        "retire",
        "fe3",
        "--front-end",
        "--url",
        cluster.replica("rm2"),
        "--cluster-key",
        whole.toString()
      };
      assertThat(client.runBare(retire)).as(client.err).isZero();
      await().until(() -> readiness(fe3) == 503);
      assertThat(readiness(fe1)).isEqualTo(200);
    }
  }

  private static int readiness(String frontEnd) {
    return PlainHttp.get(frontEnd + "/readyz").statusCode();
  }
}
