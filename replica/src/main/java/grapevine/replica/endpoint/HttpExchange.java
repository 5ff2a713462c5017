package grapevine.replica.endpoint;

import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.replica.process.HttpAnswers;
import grapevine.replica.process.HttpProblemDetails;
import java.io.IOException;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * One HTTP request, and the methods that send its single response. Any thread may send the
 * response.
 */
record HttpExchange(Request request, Response response, Callback callback) {
  private static final int BODY_BYTES_MAX = 64 << 10;

  /**
   * Hands the body to the reader. Refuses the request if the body is not the JSON that is wanted.
   */
  void readJson(Consumer<byte[]> reader) throws IOException {
    String type = request.getHeaders().get(HttpHeader.CONTENT_TYPE);
    if (type == null || !type.split(";", 2)[0].trim().equalsIgnoreCase("application/json")) {
      refuse(415, "JSON_REQUIRED", "send application/json");
      return;
    }
    byte[] body = Content.Source.asInputStream(request).readNBytes(BODY_BYTES_MAX + 1);
    if (body.length > BODY_BYTES_MAX) {
      refuse(
          413, "BODY_TOO_LARGE", "the request body can have at most " + BODY_BYTES_MAX + " bytes");
      return;
    }
    try {
      reader.accept(body);
    } catch (InvalidJsonException e) {
      refuse(400, e.code(), (e.pointer() + " " + e.getMessage()).strip());
    }
  }

  void header(HttpHeader name, Object value) {
    response.getHeaders().put(name, value.toString());
  }

  /** Runs this when the answer is sent, or has failed. */
  HttpExchange afterwards(Runnable action) {
    return new HttpExchange(request, response, Callback.from(callback, action));
  }

  void give(Object page) {
    give("application/json", Json.bytes(page));
  }

  void give(String contentType, byte[] body) {
    response.setStatus(200);
    header(HttpHeader.CONTENT_TYPE, contentType);
    HttpAnswers.write(response, body, callback);
  }

  void refuse(int status, String code, String detail) {
    HttpProblemDetails.of(status, code, detail).write(response, callback);
  }
}
