package grapevine.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.common.HostPort;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.ClusterKey;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.URI;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** HTTP calls to replica managers of this release and of older ones. */
@Timeout(30)
class ReplicaConnectionsTest {
  private static final ClusterKey KEY = ClusterKey.of("the key of this cluster");

  private final ClusterTls operator = ClusterTls.ofOperator(KEY);
  private final ReplicaConnections connections = new ReplicaConnections(operator);

  @Test
  void a_call_is_encrypted_and_needs_no_credential() throws Exception {
    ClusterTls rm1 =
        new ClusterTls(
            KEY,
            ProcessIdentity.replicaManager("rm1"),
            new ClusterFeatureLevel(FeatureLevel.KNOWN));
    try (MockWebServer server = new MockWebServer()) {
      server.useHttps(rm1.context().getSocketFactory());
      URI url = start(server);

      assertThat(connections.open(url).getResponseCode()).isEqualTo(200);
      assertThat(server.takeRequest().getHeaders().get("Authorization")).isNull();
      assertThat(connections.requestAtOnce(url).build().uri().getScheme()).isEqualTo("https");
    }
  }

  @Test
  void an_older_release_is_called_plainly_until_all_must_encrypt() throws Exception {
    try (MockWebServer server = new MockWebServer()) {
      URI url = start(server);

      HttpURLConnection connection = connections.open(url);
      assertThat(connection.getURL().getProtocol()).isEqualTo("http");
      assertThat(connection.getResponseCode()).isEqualTo(200);

      operator.level().learn(ClusterTls.LEVEL);
      assertThat(connections.open(url).getURL().getProtocol()).isEqualTo("https");
    }
  }

  /** Somebody who answers in its place would otherwise get the credential. */
  @Test
  void after_a_wrong_certificate_nothing_is_sent_in_plain_text() throws Exception {
    ClusterTls stranger =
        new ClusterTls(
            ClusterKey.of("the key of another one"),
            ProcessIdentity.replicaManager("rm1"),
            new ClusterFeatureLevel(FeatureLevel.KNOWN));
    try (MockWebServer server = new MockWebServer()) {
      server.useHttps(stranger.context().getSocketFactory());
      URI url = start(server);

      assertThatThrownBy(() -> connections.open(url).getResponseCode())
          .hasMessageContaining("a different cluster");
      assertThat(server.getRequestCount()).isZero();
    }
  }

  @Test
  void with_a_marked_key_nothing_is_ever_sent_in_plain_text() throws Exception {
    ClusterKey marked = ClusterKey.of("00112233445566778899aabbccddeeff encrypted");
    ReplicaConnections always = new ReplicaConnections(ClusterTls.ofOperator(marked));
    try (MockWebServer server = new MockWebServer()) {
      assertThat(always.open(start(server)).getURL().getProtocol()).isEqualTo("https");
    }
  }

  @Test
  void a_plain_call_shows_the_credential() {
    URI url = new HostPort("127.0.0.1", 7100).uri("http", "/status");
    assertThat(connections.requestAtOnce(url).build().headers().firstValue("Authorization"))
        .contains(KEY.linkAuthorization());
  }

  private static URI start(MockWebServer server) throws Exception {
    server.start(InetAddress.getLoopbackAddress(), 0);
    server.enqueue(new MockResponse.Builder().code(200).build());
    return new HostPort("127.0.0.1", server.getPort()).uri("http", "/status");
  }
}
