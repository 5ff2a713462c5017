package grapevine.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLParameters;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@NullMarked
@Timeout(60)
class CipherOrderTest {
  @Test
  void with_the_first_compiler_only_a_server_prefers_chacha20_and_keeps_all_other_ciphers()
      throws Exception {
    List<String> ciphers = ciphersWith("-XX:TieredStopAtLevel=1");

    assertThat(ciphers.get(0)).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
    assertThat(ciphers)
        .containsExactlyInAnyOrderElementsOf(ciphersOf(new SslContextFactory.Server()));
  }

  @Test
  void with_both_compilers_a_server_keeps_the_order_of_java() throws Exception {
    assertThat(ciphersWith("-XX:TieredStopAtLevel=4"))
        .isEqualTo(ciphersOf(new SslContextFactory.Server()));
  }

  /** Asks a real JVM for its description, so that a version of Java with other words fails here. */
  private static List<String> ciphersWith(String flag) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process version = new ProcessBuilder(java, flag, "-version").redirectErrorStream(true).start();
    String description =
        new String(version.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(version.waitFor()).isZero();
    SslContextFactory.Server server = new SslContextFactory.Server();
    CipherOrder.preferFastest(server, description);
    return ciphersOf(server);
  }

  private static List<String> ciphersOf(SslContextFactory.Server server) throws Exception {
    server.start();
    try {
      SSLParameters parameters = server.newSSLEngine().getSSLParameters();
      assertThat(parameters.getUseCipherSuitesOrder()).as("the server's order decides").isTrue();
      return List.of(parameters.getCipherSuites());
    } finally {
      server.stop();
    }
  }
}
