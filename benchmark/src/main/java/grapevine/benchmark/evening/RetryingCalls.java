package grapevine.benchmark.evening;

import grapevine.benchmark.http.ConnectionPool;
import grapevine.benchmark.http.Exchange;
import grapevine.benchmark.http.Failure;
import grapevine.benchmark.http.FrontEndAddress;
import grapevine.benchmark.http.HttpResponseParser;
import grapevine.benchmark.http.JsonFieldScanner;
import grapevine.benchmark.http.SelectorLoop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends requests over keep-alive connections. Like the client library, this class retries a request
 * that was temporarily rejected or got no response. The retry uses the same idempotency key and the
 * next front end, and respects Retry-After.
 */
final class RetryingCalls {
  private static final long CALL_MILLIS_MAX = 30_000;
  private static final long TRY_MILLIS_MAX = 10_000;
  private static final long PAUSE_MILLIS_FIRST = 100;
  private static final int DOUBLINGS_MAX = 5;
  private static final int CONNECTIONS_MAX = 2_000;
  static final Set<Integer> REPEATED = Set.of(429, 500, 503, 504);

  private final SelectorLoop loop;
  private final Consumer<String> onRefusal;
  private final ConnectionPool pool;
  private final Random random = new Random();
  private long answeredTryNanos;

  /**
   * How a call has ended.
   *
   * @param status 0 if no front end has answered
   * @param token null if the answer has none
   */
  record Answer(int status, String body, String token) {
    static final Answer NONE = new Answer(0, "", null);

    boolean isSuccess() {
      return status / 100 == 2;
    }

    String problem() {
      return status == 0
          ? "no answer"
          : status + " " + JsonFieldScanner.string(body, "\"code\":", 0);
    }
  }

  private record Call(
      UserDevice client, String request, long endNanos, int tries, Consumer<Answer> then) {}

  /**
   * @param onRefusal hears why a request is repeated
   */
  RetryingCalls(SelectorLoop loop, Consumer<String> onRefusal) {
    this.loop = loop;
    this.onRefusal = onRefusal;
    pool = new ConnectionPool(loop, CONNECTIONS_MAX, TimeUnit.MILLISECONDS.toNanos(TRY_MILLIS_MAX));
  }

  /** When the try was sent whose answer is being handled now. */
  long answeredTryNanos() {
    return answeredTryNanos;
  }

  void get(UserDevice client, String path, Consumer<Answer> then) {
    get(client, path, null, then);
  }

  void get(UserDevice client, String path, String token, Consumer<Answer> then) {
    begin(client, client.head("GET", path, token) + "\r\n", then);
  }

  /** The body is JSON in ASCII. */
  void post(
      UserDevice client,
      String path,
      String token,
      String key,
      String body,
      Consumer<Answer> then) {
    String head = client.head("POST", path, token) + "Idempotency-Key: " + key + "\r\n";
    begin(client, withBody(head, "application/json", body), then);
  }

  void put(UserDevice client, String path, String token, String body, Consumer<Answer> then) {
    begin(client, withBody(client.head("PUT", path, token), "application/json", body), then);
  }

  void postForm(UserDevice client, String path, String form, Consumer<Answer> then) {
    begin(
        client,
        withBody(client.head("POST", path, null), "application/x-www-form-urlencoded", form),
        then);
  }

  /** Begins a call, and runs the loop until it has ended. */
  Answer await(Consumer<Consumer<Answer>> call) throws IOException {
    List<Answer> answers = new ArrayList<>();
    call.accept(answers::add);
    loop.runUntil(() -> !answers.isEmpty(), 2 * CALL_MILLIS_MAX);
    return answers.isEmpty() ? Answer.NONE : answers.get(0);
  }

  private static String withBody(String head, String type, String body) {
    return head
        + "Content-Type: "
        + type
        + "\r\nContent-Length: "
        + body.length()
        + "\r\n\r\n"
        + body;
  }

  private void begin(UserDevice client, String request, Consumer<Answer> then) {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CALL_MILLIS_MAX);
    send(new Call(client, request, endNanos, 0, then));
  }

  private void send(Call call) {
    Try next = new Try(call);
    if (!pool.send(next.frontEnd, next)) {
      onRefusal.accept("not sent, " + CONNECTIONS_MAX + " calls wait");
      repeat(call, Answer.NONE, 0);
    }
  }

  private void repeat(Call call, Answer last, long retryAfterMillis) {
    long pause =
        retryAfterMillis
            + random.nextLong(PAUSE_MILLIS_FIRST << Math.min(call.tries(), DOUBLINGS_MAX));
    if (System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause) > call.endNanos()) {
      call.then().accept(last);
      return;
    }
    Call again =
        new Call(call.client(), call.request(), call.endNanos(), call.tries() + 1, call.then());
    loop.after(pause, () -> send(again));
  }

  private static String header(HttpResponseParser answer, HttpResponseParser.Header header) {
    byte[] value = answer.header(header);
    return value == null ? null : new String(value, StandardCharsets.ISO_8859_1);
  }

  /** One attempt at a call, at the front end that its client uses now. */
  private final class Try extends Exchange {
    private final Call call;
    private final FrontEndAddress frontEnd;

    Try(Call call) {
      super(System.nanoTime());
      this.call = call;
      frontEnd = call.client().frontEnd();
    }

    @Override
    protected void write(ByteBuffer out, FrontEndAddress to) {
      out.put(call.request().getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    protected void answered(HttpResponseParser read, long nowNanos) {
      Answer answer =
          new Answer(read.status(), read.body(), header(read, HttpResponseParser.CAUSAL_TOKEN));
      if (REPEATED.contains(answer.status())) {
        String seconds = header(read, HttpResponseParser.RETRY_AFTER);
        refused(answer, seconds == null ? 0 : 1000 * Long.parseLong(seconds));
      } else {
        answeredTryNanos = dueNanos();
        call.then().accept(answer);
      }
    }

    @Override
    protected void failed(Failure failure) {
      refused(Answer.NONE, 0);
    }

    private void refused(Answer answer, long retryAfterMillis) {
      onRefusal.accept(answer.problem());
      call.client().leave(frontEnd);
      repeat(call, answer, retryAfterMillis);
    }
  }
}
