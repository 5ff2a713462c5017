package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import okhttp3.Headers;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A cluster behind a real nginx, with the configuration in {@code docs/operations/https.md}. */
class NginxTest {
  /**
   * All connections of a test come from this machine, whose address has no limits. So nginx is told
   * to take the address in this header for that of the connection.
   */
  private static final String FROM = "Test-Address";

  private static final String FORWARDED_FOR = "X-Forwarded-For";
  private static final String RESTAURANT = "/v1/restaurants/" + Customer.RESTAURANT;
  private static final MediaType JSON = MediaType.get("application/json");
  private static final Duration ANSWER_MAX = Duration.ofSeconds(60);
  private static final int FILE_BYTES_MAX = 20 << 20;

  @TempDir static Path data;
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> data, 1, 2).behindProxy("127.0.0.1");

  private static Nginx nginx;
  private static OkHttpClient http;
  private static String[] owner;
  private static String[] customer;

  private record Answer(int status, Headers headers, String body) {}

  @BeforeAll
  static void start() throws IOException {
    HeldCertificate held =
        new HeldCertificate.Builder().addSubjectAlternativeName("127.0.0.1").build();
    Files.writeString(folder.resolve("fullchain.pem"), held.certificatePem());
    Files.writeString(folder.resolve("privkey.pem"), held.privateKeyPkcs8Pem());
    HandshakeCertificates trusted =
        new HandshakeCertificates.Builder().addTrustedCertificate(held.certificate()).build();
    http =
        new OkHttpClient.Builder()
            .sslSocketFactory(trusted.sslSocketFactory(), trusted.trustManager())
            .followRedirects(false)
            .writeTimeout(ANSWER_MAX)
            .readTimeout(ANSWER_MAX)
            .callTimeout(ANSWER_MAX)
            .build();
    String docs = Files.readString(Path.of("../docs/operations/https.md"));
    String documented = docs.split("```nginx\n", -1)[1].split("```", -1)[0];
    nginx = Nginx.start(folder, ports -> here(documented, ports));
    Workers.owner(cluster.frontEnd(1), "vine");
    Workers.account(cluster.frontEnd(1), "ann", "CUSTOMER");
    owner = Workers.session(cluster.frontEnd(1), "vine");
    customer = Workers.session(cluster.frontEnd(1), "ann");
    cluster.awaitConvergence();
  }

  /** Changes addresses and paths, and nothing else. */
  private static String here(String configuration, Nginx.Ports ports) {
    return configuration
        .replace("127.0.0.1:8080;", URI.create(cluster.frontEnd(1)).getAuthority() + ";")
        .replace("127.0.0.1:8081;", URI.create(cluster.frontEnd(2)).getAuthority() + ";")
        .replace("listen 80;", "listen 127.0.0.1:" + ports.http() + ";")
        .replace("listen 443 ", "listen 127.0.0.1:" + ports.https() + " ")
        .replaceAll("/run/|/var/log/nginx/|/etc/letsencrypt/live/order.example.org/", "")
        .replace("http {", "http { set_real_ip_from 127.0.0.1; real_ip_header " + FROM + ";");
  }

  @AfterAll
  static void stop() {
    if (nginx != null) {
      nginx.close();
    }
  }

  @Test
  void a_kitchen_sees_each_order_as_it_comes() throws IOException {
    assertOrdersArrive(nginx.https());
  }

  @Test
  void streams_also_pass_an_nginx_with_its_defaults(@TempDir Path own) throws IOException {
    String defaults =
        """
        pid nginx.pid;
        events {}
        http { access_log off; server { listen 127.0.0.1:%d; location / { proxy_pass %s; } } }
        """;
    try (Nginx plain =
        Nginx.start(own, ports -> defaults.formatted(ports.http(), cluster.frontEnd(1)))) {
      assertOrdersArrive(plain.http());
    }
  }

  /** Reads to the end of each event: a proxy that buffers keeps at least that back. */
  private static void assertOrdersArrive(String proxy) throws IOException {
    for (String path :
        List.of("/v1/events?watch=orders:" + Customer.RESTAURANT, RESTAURANT + "/orders/events")) {
      Request request = new Request.Builder().url(proxy + path).headers(Headers.of(owner)).build();
      try (Response stream = http.newCall(request).execute()) {
        assertThat(stream.code()).isEqualTo(200);
        BufferedReader events = new BufferedReader(stream.body().charStream());
        String order = Workers.order(cluster.frontEnd(2), customer);
        assertThat(events.lines().anyMatch(line -> line.contains(order))).as(path).isTrue();
        assertThat(events.readLine()).isEmpty();
      }
    }
  }

  @Test
  void each_address_has_its_own_limit_whatever_it_claims_to_be() throws IOException {
    int sent = 0;
    Answer answer;
    do {
      // An empty notice is refused, but it counts.
      answer = post("/v1/notices", "{}", FROM, "203.0.113.1", FORWARDED_FOR, "192.0.2." + sent);
      sent++;
    } while (answer.status() != 429 && sent < 250);
    assertThat(answer.body()).contains("TOO_MANY_REQUESTS");
    assertThat(sent).isGreaterThan(60);
    for (int i = 2; i < 20; i++) {
      String other = "203.0.113." + i;
      assertThat(post("/v1/notices", "{}", FROM, other, FORWARDED_FOR, "203.0.113.1").status())
          .isEqualTo(400);
    }
  }

  @Test
  void wrong_passwords_block_only_the_address_that_has_sent_them() throws IOException {
    String guesser = "198.51.100.1";
    for (int i = 0; i < 100; i++) {
      assertThat(logIn("nobody" + i, guesser, "192.0.2." + i).status()).isEqualTo(401);
    }
    assertThat(logIn("ann", guesser, "192.0.2.200").body()).contains("TOO_MANY_ATTEMPTS");
    for (int i = 2; i < 10; i++) {
      assertThat(logIn("ann", "198.51.100." + i, guesser).status()).isEqualTo(201);
    }
  }

  private static Answer logIn(String name, String address, String claimed) throws IOException {
    String login = "{\"name\":\"%s\",\"password\":\"%s\"}".formatted(name, Workers.PASSWORD);
    return post(
        "/v1/sessions",
        login,
        FROM,
        address,
        FORWARDED_FOR,
        claimed,
        "Forwarded",
        "for=" + claimed);
  }

  @Test
  void the_largest_menu_file_is_imported_and_a_larger_one_is_explained() throws IOException {
    String menu = "Category,Name,Price\nPies,Long pie,4.50\n";
    String largest = menu + " ".repeat(FILE_BYTES_MAX - menu.length());
    Answer imported = post(RESTAURANT + "/menu/import", largest, owner);
    assertThat(imported.body()).contains("\"added\":1");
    Answer refused = post(RESTAURANT + "/menu/import", largest + " ", owner);
    assertThat(refused.status()).isEqualTo(413);
    assertThat(refused.headers().get("Content-Type")).contains("problem+json");
  }

  @Test
  void customers_get_https_with_http_2_secure_cookies_and_room_for_long_headers()
      throws IOException {
    Answer plain = answer(new Request.Builder().url(nginx.http() + "/kitchen").build());
    assertThat(plain.headers().get("Location")).isEqualTo("https://127.0.0.1/kitchen");
    Request request =
        new Request.Builder()
            .url(nginx.https() + "/v1/orders")
            .header("Cookie", "other=" + "a".repeat(20_000))
            .build();
    try (Response response = http.newCall(request).execute()) {
      assertThat(response.code()).isEqualTo(200);
      assertThat(response.protocol()).isEqualTo(Protocol.HTTP_2);
      assertThat(response.header("Set-Cookie")).endsWith("; Secure");
    }
  }

  private static Answer post(String path, String body, String... headers) throws IOException {
    return answer(
        new Request.Builder()
            .url(nginx.https() + path)
            .headers(Headers.of(headers))
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .post(RequestBody.create(body, JSON))
            .build());
  }

  private static Answer answer(Request request) throws IOException {
    try (Response response = http.newCall(request).execute()) {
      return new Answer(response.code(), response.headers(), response.body().string());
    }
  }
}
