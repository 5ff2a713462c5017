package grapevine.replica.process;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.NullMarked;

/** Writes the answers of a replica manager's HTTP port. */
@NullMarked
public final class HttpAnswers {
  private HttpAnswers() {}

  public static void write(Response response, byte[] body, Callback callback) {
    announceCloseIfUnread(response);
    response.write(true, ByteBuffer.wrap(body), callback);
  }

  /**
   * Jetty closes the connection if some of the request's body is unread. The answer says so,
   * because the client would otherwise send its next request there, and lose it.
   */
  public static void announceCloseIfUnread(Response response) {
    if (!response.getRequest().consumeAvailable()) {
      response.getHeaders().ensureField(HttpFields.CONNECTION_CLOSE);
    }
  }
}
