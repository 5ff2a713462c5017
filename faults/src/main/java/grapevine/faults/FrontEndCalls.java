package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import grapevine.common.Json;
import grapevine.common.net.Http;
import grapevine.faults.AttemptOutcome.Kind;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import okhttp3.Request;

/** Sends a request to a front end once, and classifies the response as a client would. */
class FrontEndCalls {

  /** With these statuses the call had no effect, as the API promises. */
  private static final Set<Integer> NOT_TAKEN = Set.of(429, 503, 507);

  /** Extra time for an answer that has begun to arrive. */
  private static final long BODY_MILLIS = 500;

  private static final long BACK_OFF_MILLIS_MIN = 20;

  private static final int IDLE_CONNECTIONS_MAX = 64;

  /**
   * Short, because a write on an idle connection to a front end that was killed would count as
   * unknown, although nobody has taken it.
   */
  private static final long IDLE_MILLIS_MAX = 100;

  private final OkHttpClient http;
  private final Duration backOffMax;
  private volatile UnaryOperator<FrontEndRequest> asOperator = UnaryOperator.identity();

  FrontEndCalls(Duration timeout) {
    this(timeout, Duration.ofMillis(250));
  }

  FrontEndCalls(Duration timeout, Duration backOffMax) {
    this.backOffMax = backOffMax;
    this.http =
        Http.client(timeout, timeout)
            .callTimeout(timeout.plusMillis(BODY_MILLIS))
            .connectionPool(
                new ConnectionPool(IDLE_CONNECTIONS_MAX, IDLE_MILLIS_MAX, TimeUnit.MILLISECONDS))
            .build();
  }

  /** The pause before the next try, for a caller that has waited this long. */
  long backOffMillis(long waitedNanos) {
    long half = TimeUnit.NANOSECONDS.toMillis(waitedNanos) / 2;
    return Math.min(Math.max(half, BACK_OFF_MILLIS_MIN), backOffMax.toMillis());
  }

  /** A real shop describes its replica managers only to an operator. */
  void readClusterWith(UnaryOperator<FrontEndRequest> operatorsHeader) {
    asOperator = operatorsHeader;
  }

  AttemptOutcome readCluster(String frontEnd) throws InterruptedException {
    return send(frontEnd, asOperator.apply(FrontEndRequest.get("/v1/cluster")));
  }

  AttemptOutcome send(String frontEnd, FrontEndRequest call) throws InterruptedException {
    Request.Builder request = new Request.Builder().url(frontEnd + call.path());
    call.headers().forEach(request::header);
    call.body().ifPresent(body -> request.method(call.method(), Http.json(body)));
    try {
      return judge(call, Http.send(http, request.build(), Integer.MAX_VALUE));
    } catch (Http.NotSentException e) {
      return AttemptOutcome.withoutAnswer(Kind.NOT_TAKEN, "no connection");
    } catch (InterruptedIOException e) {
      return AttemptOutcome.withoutAnswer(lost(call), "no answer in time");
    } catch (IOException e) {
      return AttemptOutcome.withoutAnswer(lost(call), "connection lost");
    }
  }

  private static Kind lost(FrontEndRequest call) {
    return call.isWrite() ? Kind.UNKNOWN : Kind.NOT_TAKEN;
  }

  private static AttemptOutcome judge(FrontEndRequest call, Http.Answer response) {
    int status = response.status();
    JsonNode body = parse(response.body().toByteArray());
    boolean isWellFormed = body.isObject();
    Kind kind;
    if (!isWellFormed) {
      kind = lost(call);
    } else if (status >= 200 && status < 300) {
      kind = Kind.DONE;
    } else if (NOT_TAKEN.contains(status)) {
      kind = Kind.NOT_TAKEN;
    } else {
      kind = status >= 500 || status == 408 ? lost(call) : Kind.REFUSED;
    }
    return new AttemptOutcome(
        kind,
        status,
        isWellFormed ? body.path("code").asText("HTTP_" + status) : "not an answer",
        body,
        Optional.ofNullable(response.headers().get(FrontEndRequest.TOKEN)),
        Optional.ofNullable(response.headers().get(FrontEndRequest.GUEST)));
  }

  private static JsonNode parse(byte[] bytes) {
    try {
      JsonNode node = Json.mapper().readTree(bytes);
      return node == null ? MissingNode.getInstance() : node;
    } catch (IOException notJson) {
      return MissingNode.getInstance();
    }
  }
}
