package grapevine.frontend.http;

import grapevine.frontend.tls.ServerCertificates;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.NullMarked;

/**
 * Redirects the pages of a shop's other names, such as an old one. All else is answered under any
 * name, because Stripe and many programs follow no redirect, and an open page may load files only
 * from its own origin.
 */
@NullMarked
final class MovedPagesFilter extends Handler.Wrapper {
  private static final List<String> NOT_PAGES =
      List.of(
          "/v1/",
          "/assets/",
          "/photos/",
          "/manifests/",
          "/service-worker.js",
          "/healthz",
          "/readyz",
          "/metrics",
          "/openapi.json");

  private final ServerCertificates names;
  private final RequestMetrics requests;

  MovedPagesFilter(Handler inside, ServerCertificates names, RequestMetrics requests) {
    super(inside);
    this.names = names;
    this.requests = requests;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    Optional<String> origin =
        names.movedTo(Request.getServerName(request).toLowerCase(Locale.ROOT));
    if (origin.isEmpty() || !isPage(request)) {
      return super.handle(request, response, callback);
    }
    // Browsers would remember a permanent redirect, and loop if the shop took its old name again.
    Reply reply =
        Reply.empty(307).with("Location", origin.get() + request.getHttpURI().getPathQuery());
    requests.unmatched().count(reply);
    reply.send(response, callback);
    return true;
  }

  private static boolean isPage(Request request) {
    String path = Request.getPathInContext(request);
    return (request.getMethod().equals("GET") || request.getMethod().equals("HEAD"))
        && path.startsWith("/")
        && NOT_PAGES.stream().noneMatch(path::startsWith);
  }
}
