package grapevine.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.time.VirtualTime;
import grapevine.frontend.fake.TestAuthority;
import grapevine.frontend.tls.ServedCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One port with a certificate: HTTP/1.1 and 2 over TLS, and plain HTTP for this machine. */
class HttpsTest {
  private static final int MIB = 1 << 20;

  @TempDir Path directory;
  private final TestAuthority authority = new TestAuthority();
  private final OkHttpClient http = authority.client().build();
  private final BlockingQueue<EventStream> streams = new LinkedBlockingQueue<>();
  private ServedCertificate certificate;
  private ApiServer server;

  @BeforeEach
  void start() throws Exception {
    certificate = authority.serve(directory);
    RequestMetrics requests = new RequestMetrics(new ProcessMetrics());
    AccessSettings access = new AccessSettings(Optional.of(certificate), List.of());
    server = new ApiServer("127.0.0.1", 0, access, requests);
    server.bind();
    Router router =
        new Router(requests, OpenApiRoute.ALL)
            .bind(
                "getPrivacy",
                request ->
                    CompletableFuture.completedFuture(
                        Reply.json(200, Map.of()).with("Set-Cookie", "a=b")))
            .bindStream(
                "streamChanges",
                request -> CompletableFuture.completedFuture(Reply.stream(this::opened)));
    server.start(
        router, new AdmissionControl(new VirtualTime()), CorsPolicy.NONE, new VirtualTime());
  }

  @AfterEach
  void stop() throws Exception {
    http.connectionPool().evictAll();
    http.dispatcher().executorService().shutdown();
    server.stop();
  }

  @Test
  void http_1_and_2_are_spoken_over_tls() throws IOException {
    for (Protocol protocol : new Protocol[] {Protocol.HTTP_2, Protocol.HTTP_1_1}) {
      OkHttpClient client =
          http.newBuilder()
              .protocols(
                  protocol == Protocol.HTTP_2
                      ? List.of(Protocol.HTTP_2, Protocol.HTTP_1_1)
                      : List.of(Protocol.HTTP_1_1))
              .build();
      try (Response answer = client.newCall(request("https", "/v1/privacy")).execute()) {
        assertThat(answer.protocol()).isEqualTo(protocol);
        assertThat(answer.code()).isEqualTo(200);
        assertThat(answer.header("Strict-Transport-Security")).isEqualTo("max-age=2592000");
        assertThat(answer.header("Set-Cookie")).isEqualTo("a=b; Secure");
      }
      client.connectionPool().evictAll();
    }
  }

  @Test
  void this_machine_can_use_plain_http_at_the_same_port() throws IOException {
    try (Response answer = http.newCall(request("http", "/v1/privacy")).execute()) {
      assertThat(answer.code()).isEqualTo(200);
      assertThat(answer.header("Strict-Transport-Security")).isNull();
      assertThat(answer.header("Set-Cookie")).isEqualTo("a=b");
    }
  }

  @Test
  void a_renewed_certificate_is_for_new_connections() throws IOException {
    Certificate first = served();
    HeldCertificate renewed = authority.issue();
    authority.write(renewed, directory);
    certificate.check();
    assertThat(served()).isEqualTo(first);

    http.connectionPool().evictAll();
    assertThat(served()).isEqualTo(renewed.certificate());
  }

  @Test
  void headers_over_http_2_are_limited_without_harm_to_others() throws IOException {
    Request large =
        request("https", "/v1/privacy").newBuilder().header("X", "x".repeat(40_000)).build();
    assertThatThrownBy(() -> http.newCall(large).execute()).isInstanceOf(IOException.class);
    assertThat(served()).isNotNull();
    assertThat(http.connectionPool().connectionCount()).isOne();
  }

  @Test
  void the_end_of_an_event_stream_ends_nothing_else() throws Exception {
    try (Response one = http.newCall(request("https", "/v1/events")).execute()) {
      EventStream closed = streams.take();
      try (Response other = http.newCall(request("https", "/v1/events")).execute()) {
        EventStream left = streams.take();
        closed.close();
        assertThat(one.body().string()).startsWith("id: 1\n");
        left.send("2", "e", new byte[0]);
        await().until(() -> !left.isWriting());
        left.close();
        assertThat(other.body().string()).startsWith("id: 1\n").contains("id: 2\n");
        assertThat(other.protocol()).isEqualTo(Protocol.HTTP_2);
        assertThat(http.connectionPool().connectionCount()).isOne();
      }
    }
  }

  /** Java's client takes 16 MiB of a stream that nobody reads, and 32 MiB of a connection. */
  @Test
  @Tag("slow")
  void a_stream_that_is_not_read_is_cut_off_alone() throws Exception {
    HttpClient client = HttpClient.newBuilder().sslContext(authority.trusting()).build();
    HttpResponse<InputStream> unread =
        client.send(events(), HttpResponse.BodyHandlers.ofInputStream());
    assertThat(unread.version()).isEqualTo(HttpClient.Version.HTTP_2);
    EventStream stuck = streams.take();
    HttpResponse<InputStream> read =
        client.send(events(), HttpResponse.BodyHandlers.ofInputStream());
    EventStream fine = streams.take();
    for (int mebibytes = 0; mebibytes < 16; mebibytes++) {
      await().until(() -> !stuck.isWriting());
      stuck.send("2", "e", new byte[MIB]);
    }

    stuck.close();

    assertThatThrownBy(() -> unread.body().readAllBytes()).isInstanceOf(IOException.class);
    fine.close();
    assertThat(new String(read.body().readAllBytes(), StandardCharsets.UTF_8))
        .startsWith("id: 1\n");
  }

  private void opened(EventStream stream) {
    AtomicBoolean isNew = new AtomicBoolean(true);
    stream.own(
        new EventStream.Owner() {
          @Override
          public void written() {
            if (isNew.getAndSet(false)) {
              streams.add(stream);
            }
          }

          @Override
          public void closed() {}
        });
    stream.send("1", "e", new byte[0]);
  }

  private Certificate served() throws IOException {
    try (Response answer = http.newCall(request("https", "/v1/privacy")).execute()) {
      return answer.handshake().peerCertificates().get(0);
    }
  }

  private HttpRequest events() {
    return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + "/v1/events"))
        .build();
  }

  private Request request(String scheme, String path) {
    return new Request.Builder().url(scheme + "://127.0.0.1:" + server.port() + path).build();
  }
}
