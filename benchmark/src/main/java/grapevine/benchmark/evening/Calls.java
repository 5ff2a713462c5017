package grapevine.benchmark.evening;

import grapevine.benchmark.http.FrontEndAddress;
import grapevine.benchmark.http.HttpAnswer;
import grapevine.benchmark.http.MalformedAnswerException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends requests over kept connections. Like the client library, it repeats a request that was
 * refused for now or not answered: with the same key, at the next front end, after Retry-After.
 */
final class Calls {
  static final long CALL_MILLIS_MAX = 30_000;
  private static final long TRY_MILLIS_MAX = 10_000;
  private static final long PAUSE_MILLIS_FIRST = 100;
  private static final int DOUBLINGS_MAX = 5;
  private static final int CONNECTIONS_MAX = 2_000;
  static final Set<Integer> REPEATED = Set.of(429, 500, 503, 504);

  /** Less than the front end's, which could otherwise close a connection as it is used. */
  private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  private final Loop loop;
  private final Consumer<String> onRefusal;
  private final Map<FrontEndAddress, Deque<Line>> idle = new HashMap<>();
  private final HttpAnswer parser = new HttpAnswer();
  private final Random dice = new Random();
  private int busy;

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
      return status == 0 ? "no answer" : status + " " + JsonText.string(body, "\"code\":", 0);
    }
  }

  private record Call(
      Client client, String request, long endNanos, int tries, Consumer<Answer> then) {}

  /**
   * @param onRefusal hears why a request is repeated
   */
  Calls(Loop loop, Consumer<String> onRefusal) {
    this.loop = loop;
    this.onRefusal = onRefusal;
  }

  void get(Client client, String path, Consumer<Answer> then) {
    get(client, path, null, then);
  }

  void get(Client client, String path, String token, Consumer<Answer> then) {
    begin(client, client.head("GET", path, token) + "\r\n", then);
  }

  /** The body is JSON in ASCII. */
  void post(
      Client client, String path, String token, String key, String body, Consumer<Answer> then) {
    String head = client.head("POST", path, token) + "Idempotency-Key: " + key + "\r\n";
    begin(client, withBody(head, "application/json", body), then);
  }

  void put(Client client, String path, String token, String body, Consumer<Answer> then) {
    begin(client, withBody(client.head("PUT", path, token), "application/json", body), then);
  }

  void postForm(Client client, String path, String form, Consumer<Answer> then) {
    begin(
        client,
        withBody(client.head("POST", path, null), "application/x-www-form-urlencoded", form),
        then);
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

  private void begin(Client client, String request, Consumer<Answer> then) {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CALL_MILLIS_MAX);
    send(new Call(client, request, endNanos, 0, then));
  }

  private void send(Call call) {
    if (busy == CONNECTIONS_MAX) {
      onRefusal.accept("not sent, " + CONNECTIONS_MAX + " calls wait");
      repeat(call, Answer.NONE, 0);
      return;
    }
    FrontEndAddress frontEnd = call.client().frontEnd();
    Deque<Line> lines = idle.computeIfAbsent(frontEnd, first -> new ArrayDeque<>());
    while (!lines.isEmpty()
        && System.nanoTime() - lines.getLast().idleSinceNanos > IDLE_NANOS_MAX) {
      lines.removeLast().connection.close();
    }
    (lines.isEmpty() ? new Line(frontEnd) : lines.removeFirst()).send(call);
  }

  private void repeat(Call call, Answer last, long retryAfterMillis) {
    long pause =
        retryAfterMillis
            + dice.nextLong(PAUSE_MILLIS_FIRST << Math.min(call.tries(), DOUBLINGS_MAX));
    if (System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause) > call.endNanos()) {
      call.then().accept(last);
      return;
    }
    Call again =
        new Call(call.client(), call.request(), call.endNanos(), call.tries() + 1, call.then());
    loop.after(pause, () -> send(again));
  }

  private String header(HttpAnswer.Header header) {
    byte[] value = parser.header(header);
    return value == null ? null : new String(value, StandardCharsets.ISO_8859_1);
  }

  /** A connection with at most one call at a time. */
  private final class Line implements Loop.Reader {
    private final FrontEndAddress frontEnd;
    private final Loop.Connection connection;
    private ByteArrayOutputStream begun;
    private Call call;
    private long sent;
    private long idleSinceNanos;

    Line(FrontEndAddress frontEnd) {
      this.frontEnd = frontEnd;
      connection = loop.new Connection(frontEnd, this);
    }

    void send(Call next) {
      busy++;
      call = next;
      long number = ++sent;
      connection.send(next.request());
      loop.after(
          TRY_MILLIS_MAX,
          () -> {
            if (call != null && sent == number) {
              connection.lose();
            }
          });
    }

    @Override
    public void received(byte[] bytes, int count) {
      try {
        if (call == null) {
          connection.lose();
        } else if (isWhole(bytes, count)) {
          begun = null;
          answered(release());
        }
      } catch (MalformedAnswerException e) {
        connection.lose();
      }
    }

    @Override
    public void lost() {
      if (call == null) {
        idle.get(frontEnd).remove(this);
      } else {
        refused(release(), Answer.NONE, 0);
      }
    }

    private boolean isWhole(byte[] bytes, int count) throws MalformedAnswerException {
      if (begun == null && parser.read(bytes, count)) {
        return true;
      }
      begun = begun == null ? new ByteArrayOutputStream() : begun;
      begun.write(bytes, 0, count);
      return parser.read(begun.toByteArray(), begun.size());
    }

    private Call release() {
      Call ended = call;
      call = null;
      busy--;
      return ended;
    }

    private void answered(Call ended) {
      Answer answer = new Answer(parser.status(), parser.body(), header(HttpAnswer.CAUSAL_TOKEN));
      if (parser.closes()) {
        connection.close();
      } else {
        idleSinceNanos = System.nanoTime();
        idle.get(frontEnd).addFirst(this);
      }
      if (REPEATED.contains(answer.status())) {
        String seconds = header(HttpAnswer.RETRY_AFTER);
        refused(ended, answer, seconds == null ? 0 : 1000 * Long.parseLong(seconds));
      } else {
        ended.then().accept(answer);
      }
    }

    private void refused(Call ended, Answer answer, long retryAfterMillis) {
      onRefusal.accept(answer.problem());
      ended.client().leave(frontEnd);
      repeat(ended, answer, retryAfterMillis);
    }
  }
}
