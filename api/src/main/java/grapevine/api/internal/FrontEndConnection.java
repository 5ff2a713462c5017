package grapevine.api.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import okhttp3.ConnectionPool;
import okhttp3.EventListener;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.ByteString;

/**
 * Sends one call to one front end and returns the result. The client's session is updated from
 * every response, because error responses also carry a causal token.
 */
final class FrontEndConnection {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final MediaType JSON = MediaType.get("application/json");

  static final long BODY_LIMIT_BYTES = 4L * 1024 * 1024;

  /** A file can hold all orders of a person. */
  private static final long FILE_LIMIT_BYTES = 64 * BODY_LIMIT_BYTES;

  private static final long CONNECT_LIMIT_MILLIS = 2_000;

  /** A report may take so many times as long as another call: two minutes, by default. */
  private static final int REPORT_TIMEOUTS = 24;

  /** Front ends take eight, and a stream also sends the id of its last event. */
  private static final int TOKENS_MAX = 7;

  private static final int JOINS_MAX = 4;

  /** Asks the cluster for little. The answer brings a guest, and one token for all those sent. */
  static final Call SMALL_READ = Call.get("/v1/orders?limit=1");

  /** Front ends send a comment on an idle stream every ten seconds. */
  private static final Duration SILENCE_LIMIT = Duration.ofSeconds(25);

  /** With the watch {@code side}, they send an event every second. */
  private static final Duration SIDE_SILENCE_LIMIT = Duration.ofSeconds(8);

  private final Object joining = new Object();
  private final OrderStorageTrace storage = new OrderStorageTrace();
  private final AtomicReference<OkHttpClient> http;
  private final CurrentSession session;
  private final Consumer<String> verbose;

  FrontEndConnection(CurrentSession session, Duration timeout, Consumer<String> verbose) {
    this(new OkHttpClient.Builder(), session, timeout, verbose);
  }

  FrontEndConnection(
      OkHttpClient.Builder client,
      CurrentSession session,
      Duration timeout,
      Consumer<String> verbose) {
    this.session = session;
    this.verbose = verbose;
    client
        // Without a call timeout, a front end that hangs would block the user for ever.
        .callTimeout(timeout)
        .connectTimeout(Math.min(timeout.toMillis(), CONNECT_LIMIT_MILLIS), TimeUnit.MILLISECONDS)
        .readTimeout(timeout)
        .followRedirects(false) // never send the session to another host
        .eventListenerFactory(call -> new SendCounter());
    this.http = new AtomicReference<>(client.build());
  }

  /**
   * @param login the bearer token to send; null for a guest
   */
  CallAttemptResult attempt(HttpUrl frontEnd, Call call, String login) {
    return joinTokens(frontEnd).orElseGet(() -> attemptOnce(frontEnd, call, login));
  }

  /**
   * Each of several calls at the same time brings a token. When there are more than a front end
   * takes, a read turns them into one. Returns the attempt if the read fails.
   */
  private Optional<CallAttemptResult> joinTokens(HttpUrl frontEnd) {
    if (!hasTooManyTokens()) {
      return Optional.empty();
    }
    synchronized (joining) {
      for (int i = 0; i < JOINS_MAX && hasTooManyTokens(); i++) {
        CallAttemptResult read = attemptOnce(frontEnd, SMALL_READ, session.session().login());
        if (!(read instanceof CallAttemptResult.Answered)) {
          return Optional.of(read);
        }
      }
    }
    return Optional.empty();
  }

  private static OkHttpClient withTimeForReport(OkHttpClient client) {
    Duration timeout = Duration.ofMillis(client.callTimeoutMillis()).multipliedBy(REPORT_TIMEOUTS);
    return client.newBuilder().callTimeout(timeout).readTimeout(timeout).build();
  }

  private boolean hasTooManyTokens() {
    return session.session().tokens().size() > TOKENS_MAX;
  }

  private CallAttemptResult attemptOnce(HttpUrl frontEnd, Call call, String login) {
    AtomicInteger sends = new AtomicInteger();
    Session shown = session.session().withLogin(login).withTokensMax(TOKENS_MAX);
    long startNanos = System.nanoTime();
    OkHttpClient client = http.get();
    OkHttpClient timed = call.needsReport() ? withTimeForReport(client) : client;
    try (Response response = timed.newCall(request(frontEnd, call, shown, sends)).execute()) {
      long millis = (System.nanoTime() - startNanos) / 1_000_000;
      verbose.accept(
          "%s %s %s -> %s in %s ms"
              .formatted(frontEnd, call.method(), call.relative(), response.code(), millis));
      rememberSession(shown, response);
      CallAttemptResult attempt = judge(frontEnd, call, response);
      if (attempt instanceof CallAttemptResult.Answered answered) {
        reportStorage(answered.answer().json());
      }
      return call.writes() && sends.get() > 1 ? afterLostSend(attempt) : attempt;
    } catch (IOException e) {
      if (e instanceof InterruptedIOException && sends.get() > 0) {
        leaveConnections(client);
      }
      Problem problem =
          Problem.madeHere(
              Problem.UNREACHABLE, "No answer", "%s: %s".formatted(frontEnd, reason(e)));
      return sends.get() > 0 && call.writes()
          ? new CallAttemptResult.OutcomeUnknown(problem)
          : new CallAttemptResult.NotApplied(problem, null);
    }
  }

  /**
   * OkHttp sends a request again automatically when a connection that it has used before breaks.
   * The first one may have been carried out, so only a success is certain.
   */
  private static CallAttemptResult afterLostSend(CallAttemptResult attempt) {
    return attempt instanceof CallAttemptResult.Failed failed
        ? new CallAttemptResult.OutcomeUnknown(failed.problem())
        : attempt;
  }

  /**
   * An HTTP/2 connection stays in the pool when a call on it times out, although the network may
   * have lost it. So later calls get a new pool. Calls and streams that are under way go on.
   */
  private void leaveConnections(OkHttpClient client) {
    http.compareAndSet(client, client.newBuilder().connectionPool(new ConnectionPool()).build());
    client.connectionPool().evictAll();
  }

  /** Gives up all calls that are under way, and closes the connections. */
  void close() {
    http.get().dispatcher().cancelAll();
    http.get().connectionPool().evictAll();
  }

  /** With --trace, prints where an order is stored. Does nothing for other answers. */
  void reportStorage(JsonNode answer) {
    if (verbose != FrontEndFailover.SILENT) {
      storage.lineOf(answer).ifPresent(verbose);
    }
  }

  /**
   * A stream of events, to be executed by the caller.
   *
   * @param after the id of the last event received, null if there was none
   */
  okhttp3.Call stream(HttpUrl frontEnd, Call call, String after, boolean watchesSide)
      throws IOException {
    Request.Builder request =
        request(frontEnd, call, session.session().withTokensMax(TOKENS_MAX), new AtomicInteger())
            .newBuilder()
            .header("Accept", "text/event-stream");
    if (after != null) {
      request.header("Last-Event-ID", after);
    }
    OkHttpClient patient =
        http.get()
            .newBuilder()
            .callTimeout(Duration.ZERO)
            .readTimeout(watchesSide ? SIDE_SILENCE_LIMIT : SILENCE_LIMIT)
            .build();
    return patient.newCall(request.build());
  }

  private Request request(HttpUrl frontEnd, Call call, Session shown, AtomicInteger sends)
      throws IOException {

    Request.Builder request =
        new Request.Builder()
            .url(call.at(frontEnd))
            .tag(AtomicInteger.class, sends)
            .header("Accept", call.isDownload() ? "*/*" : "application/json");
    if (shown.guest() != null) {
      request.header("Grapevine-Guest", shown.guest());
    }
    if (shown.login() != null) {
      request.header("Authorization", "Bearer " + shown.login());
    }
    if (shown.device() != null
        && (call.relative().equals(FrontEndFailover.SESSIONS) || call.replacesSession())) {
      request.header("Grapevine-Device", shown.device());
    }
    if (call.credential() != null) {
      request.header("Grapevine-Credential", call.credential());
    }
    if (shown.causalToken() != null) {
      request.header("Causal-Token", shown.causalToken());
    }
    if (call.idempotencyKey() != null) {
      request.header("Idempotency-Key", call.idempotencyKey());
    }
    if (verbose != FrontEndFailover.SILENT) {
      request.header("X-Grapevine-Trace", "true");
    }
    return request.method(call.method(), body(call)).build();
  }

  private static RequestBody body(Call call) throws IOException {
    if (call.upload() != null) {
      return call.upload();
    }
    return call.body() == null
        ? null
        : RequestBody.create(MAPPER.writeValueAsBytes(call.body()), JSON);
  }

  private void rememberSession(Session shown, Response response) {
    String trace = response.header("X-Grapevine-Trace");
    if (trace != null) {
      TraceLines.of(trace).forEach(verbose);
    }
    session.learn(shown, filled(response, "Grapevine-Guest"), filled(response, "Causal-Token"));
  }

  /** The header, or null if it is missing or blank. */
  private static String filled(Response response, String header) {
    String value = response.header(header);
    return value == null || value.isBlank() ? null : value;
  }

  private static CallAttemptResult judge(HttpUrl frontEnd, Call call, Response response)
      throws IOException {
    int status = response.code();
    boolean isFile = call.isDownload() && response.isSuccessful();
    ByteString bytes = boundedBytes(response, isFile ? FILE_LIMIT_BYTES : BODY_LIMIT_BYTES);
    String text = isFile ? "" : bytes.utf8();
    JsonNode json = isFile ? MissingNode.getInstance() : parse(text);
    if (json == null || status < 200 || (status >= 300 && status < 400)) {
      Problem foreign = notFromFrontEnd(frontEnd, status);
      return call.writes() && (status < 300 || status >= 500)
          ? new CallAttemptResult.OutcomeUnknown(foreign)
          : new CallAttemptResult.NotApplied(foreign, null);
    }
    if (status < 300) {
      boolean replayed = "true".equals(response.header("Idempotent-Replayed"));
      return new CallAttemptResult.Answered(
          new Answer(
              status,
              json,
              bytes,
              frontEnd.toString(),
              replayed,
              response.header("Grapevine-Region")));
    }
    Problem problem = Problem.ofDocument(status, json, text);
    boolean mayRetrySoon = status == 429 && !problem.code().equals(Problem.TOO_MANY_ATTEMPTS);
    if (status == 503 || mayRetrySoon) {
      return new CallAttemptResult.NotApplied(problem, retryAfter(response));
    }
    if (status >= 500) {
      return call.writes()
          ? new CallAttemptResult.OutcomeUnknown(problem)
          : new CallAttemptResult.NotApplied(problem, null);
    }
    return new CallAttemptResult.Refused(problem);
  }

  /** Why a stream was refused. */
  static Problem refusal(HttpUrl frontEnd, Response response) throws IOException {
    String text = boundedBytes(response, BODY_LIMIT_BYTES).utf8();
    JsonNode json = parse(text);
    return json == null
        ? notFromFrontEnd(frontEnd, response.code())
        : Problem.ofDocument(response.code(), json, text);
  }

  private static Problem notFromFrontEnd(HttpUrl frontEnd, int status) {
    return Problem.madeHere(
        Problem.NOT_AN_ANSWER,
        "Not a Grapevine front end",
        frontEnd + " answered " + status + ", but the response is not JSON");
  }

  private static ByteString boundedBytes(Response response, long limitBytes) throws IOException {
    if (response.body().source().request(limitBytes + 1)) {
      throw new IOException("the response is longer than " + limitBytes + " bytes");
    }
    return response.body().source().getBuffer().readByteString();
  }

  private static JsonNode parse(String text) {
    try {
      JsonNode json = MAPPER.readTree(text);
      return json == null || json.isMissingNode() ? null : json;
    } catch (JsonProcessingException e) {
      return null;
    }
  }

  /** Null if the response does not say. */
  static Duration retryAfter(Response response) {
    String seconds = response.header("Retry-After", "");
    return seconds.matches("\\d{1,4}") ? Duration.ofSeconds(Long.parseLong(seconds)) : null;
  }

  private static String reason(IOException e) {
    if (e.getCause() instanceof CertificateException) {
      return "its certificate is not trusted here; see docs/operations/https.md";
    }
    return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
  }

  /**
   * Counts how often a request was sent. Only a request that was never sent has certainly changed
   * nothing. The count is a tag of the request, because one HTTP client handles many calls.
   */
  private static final class SendCounter extends EventListener {
    @Override
    public void requestHeadersStart(okhttp3.Call call) {
      AtomicInteger sends = call.request().tag(AtomicInteger.class);
      if (sends != null) {
        sends.incrementAndGet();
      }
    }
  }
}
