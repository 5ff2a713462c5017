package grapevine.replica.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.replica.outside.SsrfSafeHttpClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.util.List;
import mockwebserver3.SocketEffect;
import okhttp3.Headers;
import okhttp3.OkHttpClient;
import okhttp3.RequestBody;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * {@code OutboundDestinationTest} has the ranges of addresses. Every URL here leads to the test's
 * port.
 */
class GuardedClientTest {
  @AutoClose private final Till till = new Till();
  @AutoClose private SsrfSafeHttpClient client = till.client();

  @Test
  void an_address_that_is_not_public_is_refused_before_any_connection() {
    for (String host :
        List.of(
            Till.NAME,
            "localhost",
            "127.0.0.1",
            "[::ffff:127.0.0.1]",
            "2130706433",
            "0x7f000001",
            "0177.0.0.1",
            "127.1",
            "ann@127.0.0.1")) {
      for (String scheme : List.of("https", "http")) {
        String url = scheme + "://" + host + ":" + till.port() + "/";
        assertThat(post(url, List.of())).as(url).isInstanceOf(SsrfSafeHttpClient.Refused.class);
      }
    }
    assertThat(till.lookUps).containsExactly(Till.NAME);
    assertThat(till.sockets.asked()).isEmpty();
  }

  @Test
  void each_call_resolves_the_name_once_and_the_connection_is_kept() {
    till.answer(request -> Till.status(200).body("thanks").build());
    assertThat(status()).isEqualTo(200);
    assertThat(status()).isEqualTo(200);

    assertThat(till.lookUps).hasSize(2);
    assertThat(till.sockets.asked()).hasSize(1);
  }

  @Test
  void a_kept_connection_is_not_used_once_its_exception_is_withdrawn() {
    HeldCertificate held =
        new HeldCertificate.Builder().addSubjectAlternativeName(Till.NAME).build();
    HandshakeCertificates trust =
        new HandshakeCertificates.Builder()
            .heldCertificate(held)
            .addTrustedCertificate(held.certificate())
            .build();
    till.speakHttps(trust);
    String url = till.url("/").replace("http:", "https:");
    assertThat(post(url, till.exception()))
        .isEqualTo(
            new SsrfSafeHttpClient.Unanswered(
                "No secure connection was made. Check the receiver's certificate."));
    client.close();
    client =
        till.client(
            new OkHttpClient.Builder()
                .sslSocketFactory(trust.sslSocketFactory(), trust.trustManager()));
    assertThat(post(url, till.exception())).isInstanceOf(SsrfSafeHttpClient.Answered.class);

    assertThat(post(url, List.of())).isInstanceOf(SsrfSafeHttpClient.Refused.class);

    assertThat(till.requests).filteredOn(request -> request.getMethod().equals("POST")).hasSize(1);
  }

  @Test
  void it_follows_no_redirect_and_uses_no_cookie_and_no_proxy() {
    InetSocketAddress own = new InetSocketAddress(InetAddress.getLoopbackAddress(), till.port());
    client = till.client(new OkHttpClient.Builder().proxy(new Proxy(Proxy.Type.HTTP, own)));
    till.answer(
        request ->
            Till.status(307)
                .addHeader("Location", "/other")
                .addHeader("Set-Cookie", "a=b")
                .build());

    assertThat(status()).isEqualTo(307);
    assertThat(status()).isEqualTo(307);

    // A proxy would get the whole URL.
    assertThat(till.requests).extracting(request -> request.getTarget()).containsExactly("/", "/");
    assertThat(till.requests.get(1).getHeaders().get("Cookie")).isNull();
  }

  @Test
  void a_long_or_broken_body_ends_its_connection_and_leaves_the_status() {
    till.answer(request -> Till.status(200).chunkedBody("x".repeat(20_000), 1_000).build());
    assertThat(status()).isEqualTo(200);
    till.answer(
        request ->
            Till.status(201)
                .body("x".repeat(100))
                .onResponseBody(SocketEffect.ShutdownConnection.INSTANCE)
                .build());
    assertThat(status()).isEqualTo(201);

    assertThat(till.sockets.asked()).hasSize(2);
  }

  @Test
  void a_failure_quotes_nothing_of_the_answer() {
    till.answer(request -> Till.status(200).status("HTTP/7.7 200 private words").build());

    assertThat(post(till.url("/"), till.exception()))
        .isEqualTo(new SsrfSafeHttpClient.Unanswered("The connection failed."));
  }

  private int status() {
    return ((SsrfSafeHttpClient.Answered) post(till.url("/"), till.exception())).status();
  }

  private SsrfSafeHttpClient.Outcome post(String url, List<String> exceptions) {
    return client.post(url, exceptions, Headers.of(), RequestBody.create(new byte[1], null));
  }
}
