package grapevine.api;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import mockwebserver3.SocketEffect;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Two fake front ends, and a user who knows both. */
final class TwoFrontEnds implements BeforeEachCallback, AfterEachCallback {
  static final Duration PATIENCE = Duration.ofSeconds(10);
  static final String ORDER =
      """
      {"id":"o-77","number":"KD 471","status":"PLACED","totalPence":1950,"settled":false,\
      "placedAt":"2026-12-23T12:00:00.000Z","readyAt":null,"note":null,"lines":[]}\
      """;

  final MockWebServer first = new MockWebServer();
  final MockWebServer second = new MockWebServer();
  final List<String> notices = new CopyOnWriteArrayList<>();
  Grapevine user;

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    first.start();
    second.start();
    user =
        Grapevine.connect(
            ConnectionSettings.of(url(first), url(second))
                .withTimeout(Duration.ofMinutes(1))
                .withNotices(notices::add));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    user.close();
    first.close();
    second.close();
  }

  /** The user becomes a guest and gets the quote of a basket, both from the first front end. */
  Quote quoted() throws InterruptedException {
    first.enqueue(
        json(200, "{\"totalPence\":1950,\"orderable\":true,\"issues\":[]}")
            .addHeader("Grapevine-Guest", "guest-1")
            .addHeader("Causal-Token", "token-of-quote")
            .build());
    Quote quote = user.quote(Basket.forCollection("vine").with("chana", 2, "mild"));
    next(first);
    return quote;
  }

  static String url(MockWebServer server) {
    return server.url("/").toString();
  }

  static MockResponse.Builder json(int status, String body) {
    return new MockResponse.Builder()
        .code(status)
        .addHeader("Content-Type", "application/json")
        .body(body);
  }

  /** An answer that is lost: the front end has read the request and closes the connection. */
  static MockResponse lost() {
    return new MockResponse.Builder().onResponseStart(new SocketEffect.CloseSocket()).build();
  }

  static MockResponse events(String text) {
    return new MockResponse.Builder()
        .addHeader("Content-Type", "text/event-stream")
        .body(text)
        .build();
  }

  /** A stream that has the order o-77 in this status, and ends. */
  static MockResponse followed(String eventId, String status) {
    String list = "{\"watch\":\"order:o-77\",\"items\":[" + ORDER.replace("PLACED", status) + "]}";
    return events("id: " + eventId + "\nevent: list\ndata: " + list + "\n\n");
  }

  static RecordedRequest next(MockWebServer server) throws InterruptedException {
    RecordedRequest request = server.takeRequest(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    if (request == null) {
      throw new AssertionError("there was no further request");
    }
    return request;
  }
}
