package grapevine.serve.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import grapevine.common.machine.MachineSettings;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which settings a move takes over, and how it ends after a crash. */
@NullMarked
class OldInstallationTest {
  private static final String SITE = "order.example.test";

  @TempDir Path data;
  @TempDir Path etc;

  @Test
  void the_launchers_options_are_kept_except_those_that_a_name_replaces() throws IOException {
    write("rm2/replica.db", "");
    write("rm10/replica.db", "");
    write(
        "cluster.conf",
        "format=1\nport=9000\ndemo=0\ntrusted_proxy=127.0.0.1\ntls_key=/k\nmail_server=smtp://m\nmail_user=\n");
    OldInstallation old = OldInstallation.inDirectory(directory());
    assertThat(plan(old, SITE))
        .isEqualTo(new MachineSettings(2, SITE, Map.of("--mail-server", "smtp://m")));
    assertThat(plan(old, null).options())
        .containsOnlyKeys("--mail-server", "--port", "--trusted-proxy");
  }

  @Test
  void the_demo_moves_only_on_request() throws IOException {
    write("rm1/replica.db", "");
    write("cluster.conf", "format=1\ndemo=1\n");
    OldInstallation old = OldInstallation.inDirectory(directory());
    assertThatThrownBy(() -> plan(old, SITE)).hasMessageContaining("holds the demo");
    assertThat(new Move(old, directory(), true).plan(SITE).number()).isEqualTo(1);
  }

  @Test
  void services_that_run_the_demo_without_an_option_are_refused_before_they_are_stopped()
      throws IOException {
    AtomicBoolean isDemo = new AtomicBoolean(true);
    HttpServer frontEnd =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    frontEnd.createContext(
        "/v1/settings",
        exchange -> {
          byte[] body = ("{\"demo\":" + isDemo.get() + "}").getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    frontEnd.start();
    try {
      write("rm1/replica.db", "");
      Files.writeString(
          etc.resolve("fe1.conf"),
          "OPTIONS=--replicas rm1=127.0.0.1:7100 --listen 127.0.0.1:"
              + frontEnd.getAddress().getPort());
      OldInstallation old =
          OldInstallation.ofServices(directory(), etc, List.of("grapevine-frontend@fe1.service"));
      assertThatThrownBy(() -> plan(old, SITE)).hasMessageContaining("holds the demo");

      isDemo.set(false);
      assertThat(plan(old, SITE).number()).isEqualTo(1);
    } finally {
      frontEnd.stop(0);
    }
  }

  @Test
  void one_of_several_hosts_keeps_its_address_and_its_peers() throws IOException {
    write("rm2/replica.db", "");
    Files.writeString(
        etc.resolve("rm2.conf"),
        """
        # OPTIONS="--country DE"\r
        OPTIONS="--listen=10.0.0.2:7100 --peers rm1=10.0.0.1:7100,rm3=10.0.0.3:7100 \\
          --no-expiry --catalogue none --mail-user 'the shop'"\r
        """);
    Files.writeString(
        etc.resolve("fe2.conf"),
        "OPTIONS=\"--listen 0.0.0.0:443 --url https://x --tls-key /k --replicas rm1=10.0.0.1:7100\"");
    OldInstallation old =
        OldInstallation.ofServices(directory(), etc, List.of("grapevine-frontend@fe2.service"));
    assertThat(old.ports()).containsExactly(443, 7100);
    assertThat(plan(old, SITE).options())
        .isEqualTo(
            Map.of(
                "--advertise", "10.0.0.2:7100",
                "--peers", "rm1=10.0.0.1:7100,rm3=10.0.0.3:7100",
                "--no-expiry", "true",
                "--mail-user", "the shop"));
  }

  @Test
  void options_are_read_in_either_kind_of_quotes_as_systemd_reads_them() throws IOException {
    write("rm1/replica.db", "");
    Files.writeString(
        etc.resolve("rm1.conf"), "OPTIONS = '--mail-user \"the shop\" --catalogue none'\n");
    OldInstallation old = OldInstallation.ofServices(directory(), etc, List.of());
    assertThat(old.options()).isEqualTo(Map.of("--mail-user", "the shop"));
    assertThat(old.demoOption()).contains(false);
  }

  @Test
  void a_completed_copy_is_put_in_place_at_the_next_start() throws IOException {
    write("before-serve/rm1/replica.db", "old 1");
    write("rm2/replica.db", "old 2");
    write("cluster.conf", "format=1\n");
    write("moving/rm1/replica.db", "merged");
    write("moving/cluster.key", "key");
    Move.finish(directory());
    assertThat(data.resolve("rm2/replica.db")).as("the copy is not complete").exists();

    new ShopDirectory(data.resolve("moving")).save(new MachineSettings(1, SITE, Map.of()));
    Move.finish(directory());
    assertThat(data.toFile().list())
        .containsExactlyInAnyOrder("before-serve", "rm1", "cluster.key", "serve.json");
    assertThat(data.resolve("rm1/replica.db")).hasContent("merged");
    assertThat(data.resolve("before-serve/rm2/replica.db")).hasContent("old 2");
  }

  private MachineSettings plan(OldInstallation old, @Nullable String site) throws IOException {
    return new Move(old, directory(), false).plan(site);
  }

  private ShopDirectory directory() {
    return new ShopDirectory(data);
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(data.resolve(name).resolve("..").normalize());
    Files.writeString(data.resolve(name), text);
  }
}
