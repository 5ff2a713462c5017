package grapevine.frontend.http;

import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/**
 * Adds CORS headers for pages served by the cluster's other front ends, so that a page can fail
 * over to this front end when its own has failed (ADR 19). Origins outside the cluster are refused,
 * and cookies are never allowed.
 *
 * @param isFrontEnd whether an origin is known to belong to this cluster
 * @param learnOrigins asks the cluster for its public address, which can change at any time
 */
public record CorsPolicy(
    Predicate<String> isFrontEnd, Supplier<CompletableFuture<Void>> learnOrigins) {
  private static final CompletableFuture<Void> KNOWN = CompletableFuture.completedFuture(null);

  /** Lets no other origin read anything. */
  public static final CorsPolicy NONE = new CorsPolicy(origin -> false, () -> KNOWN);

  private static final String METHODS = "GET, HEAD, POST, PUT, DELETE";
  private static final String ASKED_HEADERS =
      "Authorization, Causal-Token, Content-Type, Grapevine-Device, Grapevine-Guest,"
          + " Grapevine-Tap, Idempotency-Key, Last-Event-ID, X-Grapevine-Trace";
  private static final String READABLE_HEADERS =
      "Causal-Token, Grapevine-Guest, X-Grapevine-Trace, Retry-After, Location,"
          + " Idempotent-Replayed";

  /** How long browsers may cache the answer to a preflight request. */
  private static final String PREFLIGHT_SECONDS = "600";

  /**
   * The page that a request comes from.
   *
   * @param origin empty if no CORS headers are needed: for programs, for this front end's own
   *     pages, and for origins that are not allowed
   */
  record RequestOrigin(String origin, boolean isPreflight) {
    private static final RequestOrigin NOBODY = new RequestOrigin("", false);

    Reply readable(Reply reply) {
      return origin.isEmpty()
          ? reply
          : reply
              .with(HttpHeader.ACCESS_CONTROL_ALLOW_ORIGIN.asString(), origin)
              .with(HttpHeader.ACCESS_CONTROL_EXPOSE_HEADERS.asString(), READABLE_HEADERS)
              .with(HttpHeader.VARY.asString(), HttpHeader.ORIGIN.asString());
    }
  }

  /** Completes when {@link #asker} can decide. Only a page of an unknown other origin waits. */
  CompletableFuture<Void> whenDecidable(Request request) {
    String origin = request.getHeaders().get(HttpHeader.ORIGIN);
    return origin == null
            || origin.endsWith("//" + request.getHttpURI().getAuthority())
            || isFrontEnd.test(origin)
        ? KNOWN
        : learnOrigins.get();
  }

  RequestOrigin asker(Request request) {
    String origin = request.getHeaders().get(HttpHeader.ORIGIN);
    if (origin == null || !isFrontEnd.test(origin)) {
      return RequestOrigin.NOBODY;
    }
    boolean isPreflight =
        request.getMethod().equals("OPTIONS")
            && request.getHeaders().contains(HttpHeader.ACCESS_CONTROL_REQUEST_METHOD);
    return new RequestOrigin(origin, isPreflight);
  }

  /** The answer to a preflight request. */
  static Reply allowed() {
    return Reply.empty(204)
        .with(HttpHeader.ACCESS_CONTROL_ALLOW_METHODS.asString(), METHODS)
        .with(HttpHeader.ACCESS_CONTROL_ALLOW_HEADERS.asString(), ASKED_HEADERS)
        .with(HttpHeader.ACCESS_CONTROL_MAX_AGE.asString(), PREFLIGHT_SECONDS);
  }
}
