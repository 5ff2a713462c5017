package grapevine.frontend.fake;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import grapevine.common.Json;
import grapevine.common.machine.DateStatus;
import grapevine.common.machine.OfficeCall;
import grapevine.ordering.connections.ConnectionOptions;
import grapevine.ordering.connections.StripeChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A replica manager's HTTP port. It sends prepared answers and records the requests. */
public final class FakeReplicaPort implements AutoCloseable {
  public static final String STATUS =
      """
      {"name":"rm1","incarnation":"1","status":"ACTIVE","orderedStatus":"AUTO","lamport":3,
       "confirmed":1,"degraded":false,"starting":false,"diverged":null,"inputsWaiting":0,
       "callsRefused":0,"callsTooLate":0,"links":2,"peers":[],"executed":4,
       "callsAnswered":{"updates":1,"queries":2,"forced":0},"p95Micros":700,
       "callsOfFrontEnds":{"fe1":3},"held":[{"kind":"QUERY","millisLeft":20,
       "awaited":[{"component":"rm2","wanted":3,"here":1,"alternative":false}]}],
       "chaos":null,"chaosDropped":0}""";

  public static final String PROVIDERS =
      """
      {"name":"rm1","providers":[{"provider":"OSM","state":"OPEN","sinceSuccessMillis":null,
       "lastError":null,"lastErrorAt":null,"callsToday":1,"attribution":"-"}]}""";

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private volatile boolean hasSafeguards;

  private record Answer(int status, String body) {}

  public FakeReplicaPort() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Prepares the answer for all paths that start with this one. */
  public FakeReplicaPort with(String path, int status, String body) {
    answers.put(path, new Answer(status, body));
    return this;
  }

  /** Has no options for mail or Stripe, and says that each change of Stripe is stored already. */
  public FakeReplicaPort withConnections() {
    return with(ConnectionOptions.PATH, 200, Json.text(new ConnectionOptions(false, false, false)))
        .with(StripeChange.PATH, 200, Json.text(new StripeChange.Done(0, null)));
  }

  /**
   * Answers each call about problems, backups and the date with the least that the contract allows.
   */
  public FakeReplicaPort withSafeguards() {
    hasSafeguards = true;
    String now = "2026-01-07T12:00:00Z";
    return with(DateStatus.PATH, 200, Json.text(new DateStatus(true, now, now)));
  }

  private Answer otherwise(String path, String body) {
    if (!hasSafeguards || !path.equals(OfficeCall.PATH)) {
      return new Answer(404, "{}");
    }
    return new Answer(
        200,
        switch (Json.read(body, OfficeCall.class).kind()) {
          case PROBLEMS, SET_PING -> "{\"available\":true,\"problems\":[]}";
          case KIT -> "{\"text\":\"kit\"}";
          default -> "{\"available\":true}";
        });
  }

  /** Method, path with query, credential and body of each request. */
  public List<String> asked() {
    return asked;
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    asked.add(
        exchange.getRequestMethod()
            + " "
            + exchange.getRequestURI()
            + " "
            + exchange.getRequestHeaders().getFirst("Authorization")
            + " "
            + body);
    Answer answer =
        answers.entrySet().stream()
            .filter(entry -> path.startsWith(entry.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElseGet(() -> otherwise(path, body));
    byte[] bytes = answer.body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(answer.status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
