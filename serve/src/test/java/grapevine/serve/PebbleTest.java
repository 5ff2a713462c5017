package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.serve.Commands.Running;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.tls.Certificates;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shop with a name gets its certificate from Pebble, the test server of Let's Encrypt. */
@NullMarked
@Tag("slow")
class PebbleTest {
  private static final String SITE = "order.example.test";
  private static final String NEW_SITE = "renamed.test";
  private static final String BLOCKED = "blocked.example.test";

  @TempDir Path folder;
  private final int httpPort = Commands.freePort();
  private final int acmePort = Commands.freePort();
  private final int managementPort = Commands.freePort();
  private final Map<String, String> ports = Commands.freePorts();
  private final HeldCertificate pebbleApi =
      new HeldCertificate.Builder().addSubjectAlternativeName("127.0.0.1").build();
  private Commands commands;
  private Running pebble;

  @BeforeEach
  void startPebble() throws Exception {
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    trusted.setCertificateEntry("pebble", pebbleApi.certificate());
    try (OutputStream out = Files.newOutputStream(folder.resolve("trusted"))) {
      trusted.store(out, "unused".toCharArray());
    }
    Files.writeString(
        folder.resolve("hosts"),
        String.join(" ", "127.0.0.1 localhost", SITE, BLOCKED, NEW_SITE, "www." + NEW_SITE));
    commands =
        new Commands(
            folder, List.of("-Djavax.net.ssl.trustStore=trusted", "-Djdk.net.hosts.file=hosts"));
    String dns = "127.0.0.1:" + Commands.freePort();
    List<String> names =
        List.of(
            "pebble-challtestsrv",
            "-dns01=" + dns,
            "-management=127.0.0.1:0",
            "-defaultIPv6=",
            "-http01=",
            "-https01=",
            "-tlsalpn01=");
    commands.start(names, Map.of()).awaitOutput("Starting management server");
    Files.writeString(folder.resolve("api.pem"), pebbleApi.certificatePem());
    Files.writeString(folder.resolve("api.key"), pebbleApi.privateKeyPkcs8Pem());
    Map<String, Object> configuration =
        Map.of(
            "listenAddress",
            "127.0.0.1:" + acmePort,
            "managementListenAddress",
            "127.0.0.1:" + managementPort,
            "certificate",
            "api.pem",
            "privateKey",
            "api.key",
            "httpPort",
            httpPort,
            "domainBlocklist",
            List.of(BLOCKED));
    Files.write(folder.resolve("pebble.json"), Json.bytes(Map.of("pebble", configuration)));
    pebble =
        commands.start(
            List.of("pebble", "-config", "pebble.json", "-dnsserver", dns),
            Map.of("PEBBLE_VA_NOSLEEP", "1"));
    pebble.awaitOutput("ACME directory available");
  }

  @AfterEach
  void stop() {
    commands.close();
  }

  @Test
  void a_shop_gets_its_certificate_and_starts_again_without_the_authority_or_port_80()
      throws Exception {
    Running shop = serve(SITE);
    String url = "https://" + SITE + ":" + ports.get("--port");
    assertThat(shop.awaitOutput("  set up  "))
        .contains("m1 is ready at " + url, "its authority's terms: ")
        .doesNotContain("WARN", "PRIVATE KEY");
    OkHttpClient management = trusting(pebbleApi.certificatePem());
    OkHttpClient browser =
        trusting(get(management, "https://127.0.0.1:" + managementPort + "/roots/0"));
    assertThat(get(browser, "http://" + SITE + ":" + httpPort + "/v1/settings"))
        .contains("\"publicUrl\":\"" + url + "\"");

    pebble.kill();
    shop.kill();
    try (ServerSocket taken = new ServerSocket(httpPort)) {
      assertThat(commands.serve("--data", "shop").awaitOutput("m1 is ready"))
          .contains("Port " + taken.getLocalPort() + " is in use");
      assertThat(get(browser, url + "/readyz")).contains("ready");
    }
  }

  @Test
  void the_old_name_and_www_redirect_pages_and_answer_programs_while_they_point_here()
      throws Exception {
    Running before = serve(SITE);
    assertThat(before.awaitOutput("  set up  ")).doesNotContain("www.");
    before.kill();
    Running renamed = serve(NEW_SITE);
    assertThat(renamed.awaitOutput("  set up  "))
        .contains(SITE + " keeps working", SITE + " redirects to " + NEW_SITE)
        .doesNotContain("WARN", "www." + SITE);
    OkHttpClient browser =
        trusting(
                get(
                    trusting(pebbleApi.certificatePem()),
                    "https://127.0.0.1:" + managementPort + "/roots/0"))
            .newBuilder()
            .followRedirects(false)
            .build();
    String port = ":" + ports.get("--port");
    String page = "/r/caf%C3%A9?table=4&a=%26";
    for (String origin :
        List.of(
            "https://" + SITE + port,
            "https://www." + NEW_SITE + port,
            "http://" + SITE + ":" + httpPort)) {
      try (Response response =
          browser.newCall(new Request.Builder().url(origin + page).build()).execute()) {
        assertThat(response.code()).as(origin).isEqualTo(307);
        assertThat(response.header("Location")).isEqualTo("https://" + NEW_SITE + port + page);
      }
    }
    assertThat(get(browser, "https://" + SITE + port + "/v1/settings")).contains("publicUrl");
    assertThat(get(browser, "https://" + NEW_SITE + port + "/office")).contains("<html");

    renamed.kill();
    Files.delete(folder.resolve("shop/certificates/" + SITE + ".pem"));
    Files.writeString(
        folder.resolve("hosts"), "127.0.0.1 localhost " + NEW_SITE + "\n127.0.0.2 " + SITE);
    assertThat(serve(NEW_SITE).awaitOutput("  set up  ")).doesNotContain("WARN", SITE);
  }

  @Test
  void each_obstacle_is_named() throws Exception {
    assertThat(serve("unknown.example.test").awaitExit(1)).contains("has no DNS record");
    try (ServerSocket taken = new ServerSocket(httpPort)) {
      assertThat(serve(SITE).awaitExit(1)).contains("Port " + taken.getLocalPort() + " is in use");
    }
    assertThat(folder.resolve("shop/serve.json")).doesNotExist();

    Running refused = serve(BLOCKED);
    assertThat(refused.awaitOutput("  orders  "))
        .contains("lacks a certificate", "refused the order", "forbidden by policy");
    refused.kill();

    pebble.kill();
    assertThat(serve(SITE).awaitOutput("  orders  "))
        .contains("authority 127.0.0.1 does not answer", "The next attempt is at");
  }

  private Running serve(String name) throws IOException {
    String directory = "https://127.0.0.1:" + acmePort + "/dir";
    return commands.serve(
        name, "--data", "shop", "--acme-directory", directory, "--http-port", httpPort, ports);
  }

  private static OkHttpClient trusting(String pem) {
    HandshakeCertificates trust =
        new HandshakeCertificates.Builder()
            .addTrustedCertificate(Certificates.decodeCertificatePem(pem))
            .build();
    return new OkHttpClient.Builder()
        .dns(host -> List.of(InetAddress.getLoopbackAddress()))
        .readTimeout(Commands.PATIENCE)
        .sslSocketFactory(trust.sslSocketFactory(), trust.trustManager())
        .build();
  }

  private static String get(OkHttpClient client, String url) throws IOException {
    try (Response response = client.newCall(new Request.Builder().url(url).build()).execute()) {
      assertThat(response.code()).isEqualTo(200);
      return response.body().string();
    }
  }
}
