package grapevine.replica.process;

import grapevine.common.Json;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/**
 * An error response in the format {@code application/problem+json} (RFC 9457). The error code is
 * for programs, and the detail text tells a person what to do.
 */
public record HttpProblemDetails(
    String type, String title, int status, String code, String detail) {
  public static HttpProblemDetails of(int status, String code, String detail) {
    return new HttpProblemDetails(
        "about:blank", HttpStatus.getMessage(status), status, code, detail);
  }

  public void write(Response response, Callback callback) {
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/problem+json");
    HttpAnswers.write(response, Json.bytes(this), callback);
  }

  /** Replaces Jetty's own error pages. */
  public static boolean writeForJetty(Request request, Response response, Callback callback) {
    int status =
        response.getStatus() == 0 ? HttpStatus.INTERNAL_SERVER_ERROR_500 : response.getStatus();
    Object given = request.getAttribute(ErrorHandler.ERROR_STATUS);
    int known = given instanceof Integer number ? number : status;
    String code = known >= HttpStatus.INTERNAL_SERVER_ERROR_500 ? "INTERNAL_ERROR" : "BAD_REQUEST";
    of(known, code, "the request could not be served; the log of this replica manager says why")
        .write(response, callback);
    return true;
  }
}
