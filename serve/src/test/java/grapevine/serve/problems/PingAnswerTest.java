package grapevine.serve.problems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import grapevine.common.region.Phrase;
import grapevine.replica.outside.SsrfSafeHttpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which answers of a monitoring service mean that it watches the shop. */
@NullMarked
class PingAnswerTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "OK", "Created", "{\"ok\":true}", "Got it, thanks!"})
  void a_ping_that_was_taken_is_no_failure(String body) throws IOException {
    assertThat(failureOfPing(200, body)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "200, OK (not found), knows no check",
    "200, '{\"ok\": false}', knows no check",
    "200, OK (rate limited), too many pings",
    "200, <!DOCTYPE html><title>Log in</title>, web page",
    "404, OK, status 404"
  })
  void a_ping_that_was_dropped_is_a_failure_whatever_its_status(
      int status, String body, String cause) throws IOException {
    assertThat(failureOfPing(status, body + "\n".repeat(10_000)).orElseThrow()).contains(cause);
  }

  private static Optional<String> failureOfPing(int status, String body) throws IOException {
    HttpServer service =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
    service.start();
    try (SsrfSafeHttpClient client = SsrfSafeHttpClient.ofSystem()) {
      String address = "127.0.0.1:" + service.getAddress().getPort();
      return AlertJob.failureOf(client.get("http://" + address + "/ping", List.of(address)))
          .map(Phrase::toString);
    } finally {
      service.stop(0);
    }
  }
}
