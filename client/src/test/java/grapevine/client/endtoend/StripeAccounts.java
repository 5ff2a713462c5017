package grapevine.client.endtoend;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import grapevine.common.time.TestClock;
import grapevine.standin.StripeStandIn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Several Stripe accounts at one address: it passes each call to the stand-in of its key. */
@NullMarked
final class StripeAccounts implements AutoCloseable {
  private static final List<String> PASSED =
      List.of("Content-Type", "Stripe-Version", "Stripe-Account", "Idempotency-Key");

  private final Map<String, StripeStandIn> byAuthorization = new ConcurrentHashMap<>();
  private final HttpServer server;

  StripeAccounts() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::pass);
    server.start();
  }

  /** A new account with these keys. */
  StripeStandIn open(String... keys) {
    try {
      StripeStandIn account = new StripeStandIn(TestClock::nowMillis);
      List.of(keys).forEach(key -> byAuthorization.put("Bearer " + key, account));
      return account;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    byAuthorization.values().stream().distinct().forEach(StripeStandIn::close);
  }

  private void pass(HttpExchange exchange) throws IOException {
    String shown = exchange.getRequestHeaders().getFirst("Authorization");
    StripeStandIn known = byAuthorization.get(shown);
    // Any stand-in refuses an unknown key as Stripe does.
    StripeStandIn account = known == null ? byAuthorization.values().iterator().next() : known;
    HttpRequest.Builder request =
        PlainHttp.request(account.url() + exchange.getRequestURI())
            .header("Authorization", known == null ? shown : "Bearer " + known.key())
            .method(
                exchange.getRequestMethod(),
                HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
    for (String name : PASSED) {
      exchange
          .getRequestHeaders()
          .getOrDefault(name, List.of())
          .forEach(value -> request.header(name, value));
    }
    HttpResponse<String> answer = PlainHttp.send(request);
    byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(answer.statusCode(), body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
