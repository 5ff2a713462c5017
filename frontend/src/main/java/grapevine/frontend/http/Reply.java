package grapevine.frontend.http;

import grapevine.common.Json;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * An immutable HTTP response, or the headers of an event stream. A response is built completely
 * before any of it is sent, so it cannot fail half-way through the body.
 */
public final class Reply {
  // Answers contain identities, addresses and tokens, so nothing may cache them.
  private static final HttpField NO_STORE =
      new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-store");
  private static final HttpField NO_SNIFF =
      new PreEncodedHttpField("X-Content-Type-Options", "nosniff");

  // Without it, nginx keeps events back until its buffer is full.
  private static final HttpField NO_BUFFERING = new PreEncodedHttpField("X-Accel-Buffering", "no");

  private final int status;
  private final String contentType;
  private final byte[] body;
  private final List<HttpField> headers;
  private final Optional<ProblemCode> problem;
  private final Optional<Consumer<EventStream>> stream;

  Reply(
      int status,
      String contentType,
      byte[] body,
      List<HttpField> headers,
      Optional<ProblemCode> problem,
      Optional<Consumer<EventStream>> stream) {
    this.status = status;
    this.contentType = contentType;
    this.body = body;
    this.headers = List.copyOf(headers);
    this.problem = problem;
    this.stream = stream;
  }

  /**
   * An event stream.
   *
   * @param opened called with the stream just before the head is sent
   */
  public static Reply stream(Consumer<EventStream> opened) {
    return new Reply(
        200,
        "text/event-stream",
        new byte[0],
        List.of(NO_BUFFERING),
        Optional.empty(),
        Optional.of(opened));
  }

  public static Reply json(int status, Object value) {
    return of(status, "application/json", Json.bytes(value));
  }

  /** A reply without a body. */
  public static Reply empty(int status) {
    return of(status, "", new byte[0]);
  }

  public static Reply of(int status, String contentType, byte[] body) {
    return new Reply(status, contentType, body, List.of(), Optional.empty(), Optional.empty());
  }

  public Reply with(String header, String value) {
    return with(new HttpField(header, value));
  }

  public Reply with(HttpField header) {
    List<HttpField> more = new ArrayList<>(headers);
    more.add(header);
    return new Reply(status, contentType, body, more, problem, stream);
  }

  /**
   * The same with a compressed body, if the client reads that. Only for a body without secrets,
   * which its compressed size could give away.
   */
  public Reply compressedFor(ApiRequest request) {
    return Gzip.isReadBy(request)
        ? new Reply(status, contentType, Gzip.compress(body), headers, problem, stream)
            .with("Content-Encoding", "gzip")
        : this;
  }

  public int status() {
    return status;
  }

  public boolean isSuccess() {
    return status < 300;
  }

  /** The problem's code; empty for a success. */
  Optional<ProblemCode> problem() {
    return problem;
  }

  /** Whether the request was refused because of overload. */
  boolean isOverloaded() {
    return problem.filter(ProblemCode.OVERLOADED::equals).isPresent();
  }

  void send(Response response, Callback callback) {
    response.setStatus(status);
    HttpFields.Mutable fields = response.getHeaders();
    headers.forEach(header -> fields.add(safe(header, response)));
    if (!contentType.isEmpty()) {
      fields.add(HttpHeader.CONTENT_TYPE, contentType);
    }
    if (!fields.contains(HttpHeader.CACHE_CONTROL)) {
      fields.add(NO_STORE);
    }
    fields.add(NO_SNIFF);
    Callback end = UnreadBody.prepare(response, callback);
    if (stream.isPresent()) {
      EventStream.open(response, end, stream.get());
    } else {
      response.write(true, ByteBuffer.wrap(body), end);
    }
  }

  /** Keeps cookies that were set over https from being sent without it. */
  private static HttpField safe(HttpField header, Response response) {
    return header.getHeader() == HttpHeader.SET_COOKIE
            && RemoteClient.of(response.getRequest()).isHttps()
        ? new HttpField(HttpHeader.SET_COOKIE, header.getValue() + "; Secure")
        : header;
  }
}
