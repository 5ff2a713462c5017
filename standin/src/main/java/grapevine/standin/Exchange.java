package grapevine.standin;

import grapevine.common.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Objects;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * One HTTP request, and the methods that respond to it. Any thread may send the response, but only
 * once.
 */
record Exchange(Request request, Response response, Callback done) {
  private static final int BODY_BYTES_MAX = 16_384;

  String method() {
    return request.getMethod();
  }

  String path() {
    return request.getHttpURI().getPath();
  }

  int callerPort() {
    return Request.getRemotePort(request);
  }

  /** Null if it is absent. */
  String header(String name) {
    return request.getHeaders().get(name);
  }

  /** The query of a GET, or else the body. */
  FormParameters form() throws IOException {
    String query = Objects.requireNonNullElse(request.getHttpURI().getQuery(), "");
    if (method().equals("GET")) {
      return new FormParameters(query);
    }
    byte[] body = Content.Source.asInputStream(request).readNBytes(BODY_BYTES_MAX + 1);
    String type = Objects.requireNonNullElse(header("Content-Type"), "");
    if (body.length > BODY_BYTES_MAX
        || !query.isEmpty()
        || (body.length > 0 && !type.startsWith("application/x-www-form-urlencoded"))) {
      throw StripeApiException.invalid(
          null, "Send the parameters in the body, as a form of at most 16 KiB.");
    }
    return new FormParameters(new String(body, StandardCharsets.UTF_8));
  }

  void requireKey(String key) {
    String given = Objects.requireNonNullElse(header("Authorization"), "");
    if (!MessageDigest.isEqual(utf8(given), utf8("Bearer " + key))) {
      throw StripeApiException.of(401, null, "Invalid API Key provided: " + shownKey());
    }
  }

  /** Stripe's errors show both ends of the caller's key. Clients have to cope with that. */
  String shownKey() {
    return Objects.requireNonNullElse(header("Authorization"), "")
        .replaceFirst("^Bearer (.{8}).*(.{4})$", "$1********$2");
  }

  void send(StandInResponse answer) {
    if (answer.isReplayed()) {
      response.getHeaders().put("Idempotent-Replayed", "true");
    }
    send(answer.status(), "application/json", Json.bytes(answer.body().get()));
  }

  void send(int status, String type, byte[] body) {
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
    response.write(true, ByteBuffer.wrap(body), done);
  }

  /** Clients repeat a call in silence if nothing at all comes back. So half of it does. */
  void sendHalf(StandInResponse answer) {
    byte[] body = Json.bytes(answer.body().get());
    response.setStatus(answer.status());
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, body.length);
    response.write(false, ByteBuffer.wrap(body, 0, body.length / 2), Callback.from(this::hangUp));
  }

  void hangUp() {
    request.getConnectionMetaData().getConnection().getEndPoint().close();
    done.failed(new EofException("closed on purpose"));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
