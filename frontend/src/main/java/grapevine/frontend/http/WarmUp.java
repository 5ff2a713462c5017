package grapevine.frontend.http;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.Server;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends warm-up requests to a starting front end before its port opens. The first requests take
 * about a second, mostly to load classes, and customers should not wait for that: while the port is
 * closed, clients use a different front end.
 */
final class WarmUp {
  private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

  /** The port must open even if no replica manager answers. */
  private static final long NANOS_MAX = 3_000_000_000L;

  private static final long PAUSE_MILLIS = 50;
  private static final String HEAD = " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n";
  private static final String BASKET =
      """
      {"restaurantId":"dh1-3le-burger","service":"COLLECTION",\
      "lines":[{"itemId":"classic-beef-burger","quantity":1,"choices":[]}]}""";

  /** These requests only read. */
  private static final List<String> REQUESTS =
      List.of(
          "GET /v1/restaurants?postcode=DH1%203LE&limit=1" + HEAD + "\r\n",
          "GET /v1/restaurants/dh1-3le-burger/menu" + HEAD + "\r\n",
          "POST /v1/quotes"
              + HEAD
              + "Content-Type: application/json\r\nContent-Length: "
              + BASKET.length()
              + "\r\n\r\n"
              + BASKET);

  private WarmUp() {}

  /** Called while the server runs but its port is still closed. */
  static void run(Server server, HttpConnectionFactory http) throws Exception {
    LocalConnector inside = new LocalConnector(server, http);
    server.addConnector(inside);
    inside.start();
    long endNanos = System.nanoTime() + NANOS_MAX;
    for (String request : REQUESTS) {
      while (!isAnswered(inside, request, endNanos) && System.nanoTime() - endNanos < 0) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    }
    inside.stop();
    server.removeConnector(inside);
  }

  // Requests get 503 until the links to the replica managers are open.
  private static boolean isAnswered(LocalConnector inside, String request, long endNanos)
      throws Exception {
    long left = Math.max(1, endNanos - System.nanoTime());
    String answer = inside.getResponse(request, left, TimeUnit.NANOSECONDS);
    LOG.debug("request {} was answered with {}", request, answer);
    return answer != null && !answer.startsWith("HTTP/1.1 503");
  }
}
