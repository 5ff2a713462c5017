package grapevine.frontend.http;

import grapevine.common.region.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.URIUtil;

/**
 * Connects the API to Jetty: finds the route, reads the body, applies admission control and sends
 * the response. This handler converts every exception from an endpoint into a JSON error response.
 */
final class ApiHandler extends Handler.Abstract.NonBlocking {
  private final Router router;
  private final AdmissionControl admission;
  private final CorsPolicy crossOrigin;

  ApiHandler(Router router, AdmissionControl admission, CorsPolicy crossOrigin) {
    this.router = router;
    this.admission = admission;
    this.crossOrigin = crossOrigin;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    CompletableFuture<Void> decidable = crossOrigin.whenDecidable(request);
    if (decidable.isDone()) {
      serve(request, response, callback);
    } else {
      var unused =
          decidable
              .thenRun(() -> serve(request, response, callback))
              .exceptionally(
                  failure -> {
                    callback.failed(failure);
                    return null;
                  });
    }
    return true;
  }

  private void serve(Request request, Response response, Callback callback) {
    long arrivedNanos = admission.nanos();
    RequestMetrics.Route meters = router.unmatched();
    CorsPolicy.RequestOrigin asker = crossOrigin.asker(request);
    CompletableFuture<Reply> answered;

    try {
      if (asker.isPreflight()) {
        answered = CompletableFuture.completedFuture(CorsPolicy.allowed());
      } else {
        Router.Match match = router.match(request.getMethod(), segments(request));
        meters = match.meters();

        answered = answer(request, match);
      }
    } catch (RuntimeException e) {
      answered = CompletableFuture.failedFuture(e);
    }
    RequestMetrics.Route matched = meters;

    String path = request.getHttpURI().getPath();
    Language language = ApiRequest.languageIn(request.getHeaders());
    var unused =
        answered
            .exceptionally(failure -> ExceptionMapper.toProblem(failure).toReply(path, language))
            .thenAccept(
                reply -> {
                  matched.answered(reply, admission.nanos() - arrivedNanos);
                  asker.readable(reply).send(response, callback);
                })
            .exceptionally(
                failure -> {
                  callback.failed(failure);
                  return null;
                });
  }

  private CompletableFuture<Reply> answer(Request request, Router.Match match) {
    Function<byte[], CompletableFuture<Reply>> withBody =
        body -> admit(match, new ApiRequest(request, match, body, new AdmissionPermit(admission)));
    if (match.bodyBytesMax() == 0 || match.bodyBytesMax() == Router.UPLOAD) {
      return withBody.apply(new byte[0]);
    }
    // The body is read first: a client that sends slowly must not use up the limit, and a refusal
    // before the body has arrived would cost the client its connection.
    return BodyReader.read(request, match.bodyBytesMax()).thenCompose(withBody);
  }

  private CompletableFuture<Reply> admit(Router.Match match, ApiRequest request) {
    if (match.isOpen()) {
      return match.endpoint().answer(request);
    }
    if (!request.place().take(router.priorityOf(match, request), request)) {
      throw ProblemCode.OVERLOADED.refused();
    }
    CompletableFuture<Reply> answered;
    try {
      answered = match.endpoint().answer(request);
    } catch (RuntimeException e) {
      answered = CompletableFuture.failedFuture(e);
    }
    return answered.whenComplete((reply, failure) -> request.place().giveBack(reply));
  }

  /** The decoded segments of the path. */
  static List<String> segments(Request request) {
    String path = Request.getPathInContext(request);
    List<String> segments = new ArrayList<>();
    for (String segment : path.substring(Math.min(1, path.length())).split("/", -1)) {
      segments.add(URIUtil.decodePath(segment));
    }
    return segments;
  }
}
