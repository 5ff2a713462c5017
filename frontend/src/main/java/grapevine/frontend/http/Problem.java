package grapevine.frontend.http;

import grapevine.common.Json;
import grapevine.common.region.Language;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/**
 * An error response in the format of RFC 9457 (problem details), which the API uses for all errors.
 * An error's detail text never repeats what the client sent, which may be private, and never
 * reveals internals.
 *
 * @param detail is translated if the catalogue has this text
 * @param values for the placeholders of the detail
 * @param members additional JSON fields, in order
 */
public record Problem(
    ProblemCode code,
    String detail,
    Map<String, ?> values,
    Map<String, Object> members,
    List<HttpField> headers) {
  /** The contract allows four digits. */
  public static final long RETRY_AFTER_SECONDS_MAX = 9_999;

  private static final String MEDIA_TYPE = "application/problem+json";
  private static final int INSTANCE_CHARS_MAX = 200;
  private static final String RETRY_AFTER_SECONDS = "1";

  /** RFC 9110 requires a challenge with every 401. */
  private static final String CHALLENGE = "Bearer";

  /** A detail, or the value of a placeholder, that is written once the language is known. */
  @FunctionalInterface
  public interface Wording {
    String in(Language language);
  }

  public Problem {
    members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
    headers = List.copyOf(headers);
  }

  public static Problem of(ProblemCode code) {
    return of(code, code.remedy());
  }

  public static Problem of(ProblemCode code, String detail) {
    return of(code, detail, Map.of());
  }

  public static Problem of(ProblemCode code, String detail, Map<String, ?> values) {
    return new Problem(code, detail, values, Map.of(), List.of());
  }

  /** For a detail that needs more than one text of the catalogue. */
  public static Problem of(ProblemCode code, Wording detail) {
    return of(code, "{{detail}}", Map.of("detail", detail));
  }

  public Problem with(String member, Object value) {
    Map<String, Object> more = new LinkedHashMap<>(members);
    more.put(member, value);
    return new Problem(code, detail, values, more, headers);
  }

  public Problem withHeader(HttpField header) {
    List<HttpField> more = new ArrayList<>(headers);
    more.add(header);
    return new Problem(code, detail, values, members, more);
  }

  public Problem withRetryAfterSeconds(long seconds) {
    return withHeader(new HttpField(HttpHeader.RETRY_AFTER, Long.toString(seconds)));
  }

  /** Rounds up to whole seconds, so that a client that waits this long is not too early again. */
  public Problem withRetryAfterNanos(long nanos) {
    return withRetryAfterSeconds(TimeUnit.NANOSECONDS.toSeconds(nanos - 1) + 1);
  }

  public RequestRefused refused() {
    return new RequestRefused(this);
  }

  /** The detail as a reader of this language gets it. */
  public String detailIn(Language language) {
    Map<String, Object> written = new LinkedHashMap<>(values);
    written.replaceAll((name, value) -> value instanceof Wording part ? part.in(language) : value);
    return language.text(detail, written);
  }

  public Reply toReply(ApiRequest request) {
    return toReply(request.path(), request.language());
  }

  Reply toReply(Request request) {
    return toReply(request.getHttpURI().getPath(), ApiRequest.languageIn(request.getHeaders()));
  }

  /**
   * @param path of the request, as it was sent
   */
  Reply toReply(String path, Language language) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put(
        "type", "urn:grapevine:problem:" + code.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    document.put("title", code.title());
    document.put("status", code.status());
    document.put("code", code.name());
    document.put("detail", detailIn(language));
    document.put(
        "instance",
        path.length() <= INSTANCE_CHARS_MAX ? path : path.substring(0, INSTANCE_CHARS_MAX));
    document.put("retryable", code.isRetryable());
    document.putAll(members);
    byte[] body = Json.bytes(document);
    Reply reply =
        new Reply(code.status(), MEDIA_TYPE, body, headers, Optional.of(code), Optional.empty());
    if (code.status() == 401) {
      return reply.with(HttpHeader.WWW_AUTHENTICATE.asString(), CHALLENGE);
    }
    boolean hasRetryAfter = headers.stream().anyMatch(header -> header.is("Retry-After"));
    return !hasRetryAfter && (code.status() == 503 || code.status() == 429)
        ? reply.with(HttpHeader.RETRY_AFTER.asString(), RETRY_AFTER_SECONDS)
        : reply;
  }
}
