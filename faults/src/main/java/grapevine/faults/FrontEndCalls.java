package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import grapevine.common.Json;
import grapevine.faults.AttemptOutcome.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends a request to a front end once, and classifies the response as a client would. */
class FrontEndCalls {

  /** With these statuses the call had no effect, as the API promises. */
  private static final Set<Integer> NOT_TAKEN = Set.of(429, 503, 507);

  /** Extra time for the body, because the HTTP client's timeout covers only the headers. */
  private static final long BODY_MILLIS = 500;

  private static final long BACK_OFF_MILLIS_MIN = 20;

  private final HttpClient http;
  private final Duration timeout;
  private final Duration backOffMax;

  FrontEndCalls(Duration timeout) {
    this(timeout, Duration.ofMillis(250));
  }

  FrontEndCalls(Duration timeout, Duration backOffMax) {
    this.timeout = timeout;
    this.backOffMax = backOffMax;
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(timeout)
            .build();
  }

  /** The pause before the next try, for a caller that has waited this long. */
  long backOffMillis(long waitedNanos) {
    long half = TimeUnit.NANOSECONDS.toMillis(waitedNanos) / 2;
    return Math.min(Math.max(half, BACK_OFF_MILLIS_MIN), backOffMax.toMillis());
  }

  AttemptOutcome send(String frontEnd, FrontEndRequest call) throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(frontEnd + call.path())).timeout(timeout);
    call.headers().forEach(request::header);
    call.body()
        .ifPresent(
            body ->
                request
                    .header("Content-Type", "application/json")
                    .method(call.method(), BodyPublishers.ofByteArray(body)));
    CompletableFuture<HttpResponse<byte[]>> answer =
        http.sendAsync(request.build(), BodyHandlers.ofByteArray());
    try {
      return judge(call, answer.get(timeout.toMillis() + BODY_MILLIS, TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      answer.cancel(true);
      return AttemptOutcome.withoutAnswer(lost(call), "answer cut short");
    } catch (ExecutionException e) {
      return withoutAnswer(call, e.getCause());
    }
  }

  private static AttemptOutcome withoutAnswer(FrontEndRequest call, Throwable cause) {
    if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
      return AttemptOutcome.withoutAnswer(Kind.NOT_TAKEN, "no connection");
    }
    return AttemptOutcome.withoutAnswer(
        lost(call),
        cause instanceof HttpTimeoutException ? "no answer in time" : "connection lost");
  }

  private static Kind lost(FrontEndRequest call) {
    return call.isWrite() ? Kind.UNKNOWN : Kind.NOT_TAKEN;
  }

  private static AttemptOutcome judge(FrontEndRequest call, HttpResponse<byte[]> response) {
    int status = response.statusCode();
    JsonNode body = parse(response.body());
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
        response.headers().firstValue(FrontEndRequest.TOKEN),
        response.headers().firstValue(FrontEndRequest.GUEST));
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
