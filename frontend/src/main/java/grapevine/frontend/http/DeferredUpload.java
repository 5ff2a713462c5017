package grapevine.frontend.http;

import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;

/** A large request body that is read only if the endpoint asks for it. Thread-safe. */
final class DeferredUpload {
  private static final int DISCARD_BYTES_MAX = 64 << 20;

  private final Request request;
  private volatile boolean isAskedFor;

  DeferredUpload(Request request) {
    this.request = request;
  }

  CompletableFuture<byte[]> read(int bytesMax) {
    isAskedFor = true;
    return BodyReader.readExpected(request, bytesMax);
  }

  /**
   * What to do when the answer is sent. A browser reads a refusal only after it has sent its whole
   * body, so the body is discarded before the request ends. A client that waits for "100 Continue"
   * sends none.
   */
  Callback afterAnswer(Callback end) {
    if (isAskedFor || request.getHeaders().contains(HttpHeader.EXPECT)) {
      return end;
    }
    return Callback.from(
        () -> {
          var unused =
              BodyReader.discard(request, DISCARD_BYTES_MAX)
                  .whenComplete((nothing, failure) -> end.succeeded());
        },
        end::failed);
  }
}
