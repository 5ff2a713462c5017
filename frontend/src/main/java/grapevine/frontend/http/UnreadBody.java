package grapevine.frontend.http;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.NullMarked;

/**
 * Deals with the body of a request that is answered before it was read. Many clients read a refusal
 * only when they have sent their whole body, so it is discarded after the answer. If that cannot be
 * promised, Jetty closes the connection. The answer has to announce that (RFC 9112, section 9.6),
 * or the client sends its next request there, and loses it.
 */
@NullMarked
final class UnreadBody {
  private static final int DISCARD_BYTES_MAX = 64 << 20;

  private UnreadBody() {}

  /** Call this before the answer is written. Returns the callback to write it with. */
  static Callback prepare(Response response, Callback end) {
    Request request = response.getRequest();
    boolean isChunked = request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
    BodyReader.Progress progress = BodyReader.progressOf(request);
    if (progress == BodyReader.Progress.FINISHED || (request.getLength() <= 0 && !isChunked)) {
      return end;
    }
    // A client that waits for "100 Continue" sends no body.
    boolean discards =
        progress == BodyReader.Progress.NOT_BEGUN
            && !request.getHeaders().contains(HttpHeader.EXPECT)
            && request.getLength() <= DISCARD_BYTES_MAX;
    // A chunked body may turn out to be too long.
    if ((!discards || isChunked)
        && request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
      response.getHeaders().ensureField(HttpFields.CONNECTION_CLOSE);
    }
    return discards ? Callback.from(() -> discard(request, end), end::failed) : end;
  }

  private static void discard(Request request, Callback end) {
    var unused =
        BodyReader.discard(request, DISCARD_BYTES_MAX)
            .whenComplete((nothing, failure) -> end.succeeded());
  }
}
