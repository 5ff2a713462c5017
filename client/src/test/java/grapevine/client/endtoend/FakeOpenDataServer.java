package grapevine.client.endtoend;

import grapevine.common.time.TestClock;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.places.Postcode;
import grapevine.replica.provider.Example;
import grapevine.replica.provider.ProviderSettings;
import grapevine.replica.provider.Providers;
import java.io.IOException;
import java.net.URI;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;

/**
 * A fake server for all three providers of open data. It answers with the examples from their
 * documentation, so every postcode is in Durham. Each replica manager sends its name as its
 * contact, which shows who asked.
 */
final class FakeOpenDataServer implements AutoCloseable {
  private static final int PATIENCE_SECONDS = 60;
  private static final String MAP = "/api/interpreter";

  private final MockWebServer server = new MockWebServer();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final List<String> askedMap = new CopyOnWriteArrayList<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final Map<String, String> latitudes = new ConcurrentHashMap<>();
  private volatile Behaviour mood = Behaviour.WELL;
  private volatile CountDownLatch map = new CountDownLatch(0);

  enum Behaviour {
    WELL,
    HANGS,
    FAILS,
    IN_HTML
  }

  FakeOpenDataServer() throws IOException {
    server.setDispatcher(
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
            return answer(request);
          }
        });
    server.start();
    // The first call loads many classes at both ends. A replica manager gives it only two seconds.
    try (Providers first =
        new Providers(
            settings("rm0", OpenDataMode.AUTO), new TestClock().withZone(ZoneOffset.UTC))) {
      first.postcodes().resolve(new Postcode("DH1 3LE"));
    }
    asked.clear();
  }

  ProviderSettings settings(String replica, OpenDataMode mode) {
    URI url = server.url("/").uri();
    return new ProviderSettings(
        mode, url, url.resolve(MAP), url, Optional.of(replica + "@example.org"));
  }

  void become(Behaviour other) {
    mood = other;
  }

  /** Puts a postcode north or south of the others, which are at 54.767. */
  void place(String postcode, double latitude) {
    latitudes.put(postcode, Double.toString(latitude));
  }

  /** The paths of all requests, in order. */
  List<String> asked() {
    return List.copyOf(asked);
  }

  /** Makes the map wait with its answers until the latch is counted down. */
  CountDownLatch holdMap() {
    map = new CountDownLatch(1);
    return map;
  }

  /** The replica managers that asked the map for an area, in order. */
  List<String> askedMap() {
    return List.copyOf(askedMap);
  }

  private MockResponse answer(RecordedRequest request) throws InterruptedException {
    String path = request.getUrl().encodedPath();
    asked.add(path);
    if (path.equals(MAP) && request.getBody().utf8().contains("around")) {
      askedMap.add(asker(request));
    }
    return switch (mood) {
      case WELL -> said(request, path);
      case HANGS -> {
        closing.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
        yield new MockResponse.Builder().code(500).build();
      }
      case FAILS -> new MockResponse.Builder().code(500).body("oops").build();
      case IN_HTML ->
          new MockResponse.Builder()
              .code(200)
              .setHeader("Content-Type", "text/html")
              .body("<h1>Back soon</h1>")
              .build();
    };
  }

  private MockResponse said(RecordedRequest request, String path) throws InterruptedException {
    if (path.equals(MAP)) {
      map.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
      Example found = Example.of("overpass/around_200.json");
      // The example has an old time stamp.
      String now = TestClock.now().toString();
      return found
          .response(found.body().replaceAll("(timestamp_osm_base\":\")[^\"]*", "$1" + now))
          .build();
    }
    if (path.equals("/Establishments")) {
      boolean isTakeaway = "7844".equals(request.getUrl().queryParameter("businessTypeId"));
      return Example.of("fsa/establishments_200" + (isTakeaway ? "_takeaway" : "") + ".json")
          .response()
          .build();
    }
    Example found = Example.of("postcodes.io/lookup_200.json");
    String code = path.substring(path.lastIndexOf('/') + 1);
    String written = code.substring(0, code.length() - 3) + " " + code.substring(code.length() - 3);
    String body = found.body().replace("DH1 3LE", written);
    return found
        .response(body.replace("54.767", latitudes.getOrDefault(written, "54.767")))
        .build();
  }

  private static String asker(RecordedRequest request) {
    String agent = request.getHeaders().get("User-Agent");
    int name = agent.indexOf("rm");
    return agent.substring(name, agent.indexOf('@', name));
  }

  @Override
  public void close() {
    closing.countDown();
    map.countDown();
    server.close();
  }
}
