package grapevine.frontend.http;

import grapevine.common.time.HostClock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies the client of each request, and rejects the request before reading its body if it uses
 * plain HTTP where HTTPS is required, or if its IP address has exceeded the rate limit.
 */
final class HttpsAndRateLimitFilter extends Handler.Wrapper {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsAndRateLimitFilter.class);
  private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final Set<String> PAGES = Set.of("GET", "HEAD");
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

  private static final Set<String> ANSWERS = Set.of("accept", "reject");

  /** Anybody can add to these, and could fill them. */
  private static final Set<List<String>> ENTRIES =
      Set.of(
          List.of("v1", "accounts"),
          List.of("v1", "erasures"),
          List.of("v1", "names"),
          List.of("v1", "notices"),
          List.of("v1", "links"),
          List.of("v1", "email", "confirmation"),
          List.of("v1", "mail-links", "confirm"),
          List.of("v1", "mail-links", "stop"),
          List.of("v1", "password-resets"),
          List.of("v1", "links", "use"));

  /**
   * A quote only reads, and the pages ask for one whenever the basket changes. Stripe sends the
   * events of all customers from a few addresses, and only signed ones write.
   */
  private static final Set<List<String>> LIKE_READS =
      Set.of(List.of("v1", "quotes"), List.of("v1", "stripe", "events"));

  private final ClientIpResolver callers;
  private final boolean hasCertificate;
  private final IpRateLimits limits;
  private final CorsPolicy crossOrigin;
  private final RequestMetrics requests;
  private final HostClock clock;
  private long loggedNanos;

  /**
   * @param hasCertificate whether clients can use https, and so have to
   */
  HttpsAndRateLimitFilter(
      Handler inside,
      ClientIpResolver callers,
      boolean hasCertificate,
      IpRateLimits limits,
      CorsPolicy crossOrigin,
      RequestMetrics requests,
      HostClock clock) {
    super(inside);
    this.clock = clock;
    this.loggedNanos = clock.nanos() - LOG_NANOS;
    this.callers = callers;
    this.hasCertificate = hasCertificate;
    this.limits = limits;
    this.crossOrigin = crossOrigin;
    this.requests = requests;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    RemoteClient caller = callers.callerOf(request);
    caller.attachTo(request);
    if (hasCertificate && !caller.isHttps() && !caller.mayUseHttp()) {
      return answer(toHttps(request), request, response, callback);
    }
    if (caller.isLimited()) {
      long earlyNanos = limits.take(caller.network(), kind(request));
      if (earlyNanos > 0) {
        log(caller, request);
        return answer(tooMany(request, earlyNanos), request, response, callback);
      }
    }
    return super.handle(request, response, callback);
  }

  private boolean answer(Reply reply, Request request, Response response, Callback callback) {
    requests.unmatched().count(reply);
    crossOrigin.asker(request).readable(reply).send(response, callback);
    return true;
  }

  /** A page can be sent on. A write has already crossed the network where others can read it. */
  private static Reply toHttps(Request request) {
    String authority = request.getHeaders().get(HttpHeader.HOST);
    if (PAGES.contains(request.getMethod()) && authority != null) {
      // Not a permanent redirect: browsers would still follow it when the certificate is gone.
      return Reply.empty(307)
          .with("Location", "https://" + authority + request.getHttpURI().getPathQuery());
    }
    return Problem.of(ProblemCode.HTTPS_REQUIRED)
        .withHeader(new HttpField(HttpHeader.UPGRADE, "TLS/1.2"))
        .withHeader(new HttpField(HttpHeader.CONNECTION, "Upgrade"))
        .toReply(request);
  }

  private static Reply tooMany(Request request, long earlyNanos) {
    return Problem.of(
            ProblemCode.TOO_MANY_REQUESTS,
            "Your IP address has sent too many requests. Nothing was changed. Try again after the number of seconds in the Retry-After header.")
        .withRetryAfterNanos(earlyNanos)
        .toReply(request);
  }

  private static IpRateLimits.Kind kind(Request request) {
    if (READS.contains(request.getMethod())) {
      boolean isPhoto = Request.getPathInContext(request).startsWith("/photos/");
      return isPhoto ? IpRateLimits.Kind.PHOTO : IpRateLimits.Kind.READ;
    }
    List<String> path = ApiHandler.segments(request);
    if (LIKE_READS.contains(path)) {
      return IpRateLimits.Kind.READ;
    }
    if (path.size() == 4 && path.get(1).equals("orders") && ANSWERS.contains(path.get(3))) {
      return IpRateLimits.Kind.ANSWER;
    }
    return ENTRIES.contains(path) && request.getMethod().equals("POST")
        ? IpRateLimits.Kind.ENTRY
        : IpRateLimits.Kind.WRITE;
  }

  private synchronized void log(RemoteClient caller, Request request) {
    long now = clock.nanos();
    if (now - loggedNanos < LOG_NANOS) {
      return;
    }
    loggedNanos = now;
    boolean isPerhapsProxy =
        request.getHeaders().contains(HttpHeader.X_FORWARDED_FOR)
            || request.getHeaders().contains(HttpHeader.FORWARDED);
    LOG.warn(
        "{} sends too many requests; some are refused{}",
        caller.network(),
        isPerhapsProxy ? ". If it is your proxy, name it with --trusted-proxy" : "");
  }
}
