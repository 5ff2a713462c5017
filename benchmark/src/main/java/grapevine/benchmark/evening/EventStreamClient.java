package grapevine.benchmark.evening;

import grapevine.benchmark.http.FrontEndAddress;
import grapevine.benchmark.http.JsonFieldScanner;
import grapevine.benchmark.http.SelectorLoop;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * One event stream, and the order lists that it updates. When the stream is rejected or lost, it
 * reconnects to the next front end with Last-Event-ID. Before it reconnects, the client waits for
 * Retry-After plus a random, growing backoff.
 */
final class EventStreamClient implements SelectorLoop.Reader, EventParser.Listener {
  private static final long PAUSE_MILLIS_FIRST = 2_000;
  private static final int DOUBLINGS_MAX = 3;

  /** A front end sends a comment every ten seconds. */
  private static final long SILENCE_MILLIS_MAX = 30_000;

  final UserDevice client;
  final List<LiveOrderList> screens;
  private final SelectorLoop loop;
  private final String path;
  private final Consumer<String> onRefusal;
  private SelectorLoop.Connection connection;
  private FrontEndAddress frontEnd;
  private EventParser parser;
  private String token;
  private String lastEventId;
  private int failures;
  private boolean isLive;
  private boolean isHeard;
  private boolean isClosed;

  EventStreamClient(
      SelectorLoop loop,
      UserDevice client,
      String path,
      List<LiveOrderList> screens,
      Consumer<String> onRefusal) {
    this.loop = loop;
    this.client = client;
    this.path = path;
    this.screens = screens;
    this.onRefusal = onRefusal;
  }

  /**
   * @param seen the client's causal token; null for none
   */
  void open(String seen) {
    token = seen;
    connect();
    loop.after(SILENCE_MILLIS_MAX, this::checkSilence);
  }

  /** Whether events arrive on the present connection. */
  boolean isLive() {
    return isLive;
  }

  /** Whether it is live, or has been refused or lost. */
  boolean isAnswered() {
    return isLive || failures > 0;
  }

  boolean isClosed() {
    return isClosed;
  }

  /** As a device does when its network changes. */
  void reopen() {
    if (isLive) {
      isLive = false;
      connection.close();
      connect();
    }
  }

  void close() {
    isClosed = true;
    isLive = false;
    connection.close();
  }

  @Override
  public void received(byte[] bytes, int count) {
    isHeard = true;
    parser.read(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
  }

  @Override
  public void event(String id, String name, String data) {
    isLive = !isClosed;
    failures = 0;
    lastEventId = id == null ? lastEventId : id;
    String watch = screens.size() == 1 ? null : JsonFieldScanner.string(data, "\"watch\":", 0);
    for (LiveOrderList screen : screens) {
      if (screens.size() == 1 || screen.watch.name().equals(watch)) {
        screen.apply(name, data);
      }
    }
  }

  @Override
  public void refused(int status, long retryAfterMillis) {
    reconnect("stream " + status, retryAfterMillis);
  }

  @Override
  public void ended() {
    reconnect("stream ended", 0);
  }

  @Override
  public void lost() {
    reconnect(isLive ? "stream lost" : "stream not answered", 0);
  }

  private void connect() {
    if (isClosed) {
      return;
    }
    isHeard = true;
    frontEnd = client.frontEnd();
    parser = new EventParser(this);
    connection = loop.new Connection(frontEnd, this);
    String request =
        client.head("GET", path, token)
            + (lastEventId == null ? "" : "Last-Event-ID: " + lastEventId + "\r\n")
            + "Accept: text/event-stream\r\n\r\n";
    connection.send(out -> out.put(request.getBytes(StandardCharsets.ISO_8859_1)));
  }

  private void reconnect(String why, long retryAfterMillis) {
    if (isClosed) {
      return;
    }
    onRefusal.accept(why);
    isLive = false;
    connection.close();
    client.leave(frontEnd);
    long pauseMax = PAUSE_MILLIS_FIRST << Math.min(failures++, DOUBLINGS_MAX);
    loop.after(retryAfterMillis + ThreadLocalRandom.current().nextLong(pauseMax), this::connect);
  }

  private void checkSilence() {
    if (isClosed) {
      return;
    }
    if (!isHeard) {
      connection.lose();
    }
    isHeard = false;
    loop.after(SILENCE_MILLIS_MAX, this::checkSilence);
  }
}
