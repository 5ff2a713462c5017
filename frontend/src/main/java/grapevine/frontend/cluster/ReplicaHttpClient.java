package grapevine.frontend.cluster;

import grapevine.common.tls.ClusterTls;
import grapevine.common.tls.ReplicaConnections;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * An HTTP client for the replica managers, used for photos, operators' commands and the live view,
 * which the protocol's connections do not carry. Orders never depend on this HTTP client.
 * Thread-safe.
 */
public final class ReplicaHttpClient {
  private static final int BODY_BYTES_MAX = 256 << 10;
  private static final Duration CONNECT_MAX = Duration.ofSeconds(1);
  private static final Duration BODY_MAX = Duration.ofSeconds(1);

  private final ReplicaConnections connections;
  private final HttpClient http;
  private final UnaryOperator<Duration> limits;

  /** The body is empty if it was longer than allowed. */
  public record Answer(int status, String body) {}

  /**
   * @param limits changes each time limit, because these run in real time also in tests
   */
  public ReplicaHttpClient(ClusterTls tls, UnaryOperator<Duration> limits) {
    this.limits = limits;
    connections = new ReplicaConnections(tls);
    http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(limits.apply(CONNECT_MAX))
            .proxy(HttpClient.Builder.NO_PROXY)
            .sslContext(tls.context())
            .build();
  }

  public CompletableFuture<Answer> get(String url, String path, Duration max) {
    return send(request(url, path, max).GET(), max);
  }

  public CompletableFuture<Answer> put(String url, String path, byte[] json, Duration max) {
    return sendJson("PUT", url, path, json, max);
  }

  public CompletableFuture<Answer> post(String url, String path, byte[] json, Duration max) {
    return sendJson("POST", url, path, json, max);
  }

  private CompletableFuture<Answer> sendJson(
      String method, String url, String path, byte[] json, Duration max) {
    return send(
        request(url, path, max)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofByteArray(json)),
        max);
  }

  /** The body is empty if it was longer than allowed. */
  CompletableFuture<HttpResponse<byte[]>> getBytes(
      String url, String path, int bytesMax, Duration max) {
    return send(request(url, path, max).GET(), bytesMax, max);
  }

  CompletableFuture<Answer> putBytes(String url, String path, byte[] bytes, Duration max) {
    return send(request(url, path, max).PUT(HttpRequest.BodyPublishers.ofByteArray(bytes)), max);
  }

  /** Whether the failure means that a connection broke, and not that the time was up. */
  static boolean isBroken(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof IOException
        && !(cause instanceof HttpTimeoutException)
        && !isUnreached(cause);
  }

  /** Whether the failure means that the request was never sent. */
  public static boolean isUnreached(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException;
  }

  private HttpRequest.Builder request(String url, String path, Duration max) {
    return connections.requestAtOnce(URI.create(url + path)).timeout(limits.apply(max));
  }

  private CompletableFuture<Answer> send(HttpRequest.Builder request, Duration max) {
    return send(request, BODY_BYTES_MAX, max)
        .thenApply(
            response ->
                new Answer(
                    response.statusCode(), new String(response.body(), StandardCharsets.UTF_8)));
  }

  // The request's own timeout covers only the headers.
  private CompletableFuture<HttpResponse<byte[]>> send(
      HttpRequest.Builder request, int bytesMax, Duration max) {
    return http.sendAsync(request.build(), ReplicaConnections.bounded(bytesMax))
        .orTimeout(limits.apply(max.plus(BODY_MAX)).toMillis(), TimeUnit.MILLISECONDS);
  }
}
