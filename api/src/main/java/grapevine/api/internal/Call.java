package grapevine.api.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;
import okhttp3.RequestBody;

/**
 * One call of the public API, which can be sent to any front end. {@code relative} is the encoded
 * path and query, as in {@code /v1/orders?limit=5}. A call with an idempotency key is a write; to
 * retry it safely, send the same key and the same body.
 *
 * @param upload bytes to send instead of {@code body}, or null
 * @param isDownload whether the answer is a file and not JSON
 */
public record Call(
    String method,
    String relative,
    JsonNode body,
    String idempotencyKey,
    String credential,
    RequestBody upload,
    boolean isDownload) {

  private static final Set<String> LOGIN_AND_RENEWAL =
      Set.of("POST /v1/sessions", "PUT /v1/sessions");

  private static final Set<String> REPLACING_THE_SESSION =
      Set.of(
          "PUT /v1/sessions",
          "PUT /v1/password",
          "POST /v1/sessions/others",
          "PUT /v1/second-factor");

  private static final Pattern REPORT =
      Pattern.compile(
          "/v1/(statements|restaurants/[^/]+/"
              + "(takings|ledger|statements|cash-owed|cash-ups|hand-ins|orders/export))([/?].*)?");

  private Call(String method, String relative, JsonNode body, String idempotencyKey) {
    this(method, relative, body, idempotencyKey, null, null, false);
  }

  public static Call get(String relative) {
    return new Call("GET", relative, null, null);
  }

  /** A POST that changes nothing, such as a quote. */
  public static Call ask(String relative, JsonNode body) {
    return new Call("POST", relative, body, null);
  }

  public static Call write(String relative, JsonNode body, String idempotencyKey) {
    return new Call("POST", relative, body, idempotencyKey);
  }

  /**
   * The call's URL at a front end. It is built from parts: a path such as //example.com/ would
   * resolve to another host.
   */
  HttpUrl at(HttpUrl frontEnd) {
    String[] pathAndQuery = relative.split("\\?", 2);
    return frontEnd
        .newBuilder()
        .encodedPath(pathAndQuery[0])
        .encodedQuery(pathAndQuery.length == 2 ? pathAndQuery[1] : null)
        .build();
  }

  public boolean writes() {
    return idempotencyKey != null;
  }

  /**
   * A login or a renewal has a key only so that its retry can repeat a code. If it fails, nothing
   * has happened that the caller must know of.
   */
  boolean isLoginOrRenewal() {
    return LOGIN_AND_RENEWAL.contains(route());
  }

  /** Whether the answer has a new session, with which the caller must go on. */
  boolean replacesSession() {
    return REPLACING_THE_SESSION.contains(route());
  }

  /** Whether the server may have to read all orders of many days before it answers. */
  boolean needsReport() {
    return REPORT.matcher(relative).matches();
  }

  private String route() {
    return method + " " + relative.split("\\?", 2)[0];
  }

  /** Encodes one path segment, so that an id typed by a user cannot become another path. */
  public static String segment(String text) {
    return new HttpUrl.Builder()
        .scheme("http")
        .host("x")
        .addPathSegment(text)
        .build()
        .encodedPath()
        .substring(1);
  }

  /** Returns the path and the encoded query. Parameters with the value null are left out. */
  public static String relative(HttpUrl.Builder url, String... namesAndValues) {
    for (int i = 0; i < namesAndValues.length; i += 2) {
      if (namesAndValues[i + 1] != null) {
        url.addQueryParameter(namesAndValues[i], namesAndValues[i + 1]);
      }
    }
    return relative(url.build());
  }

  public static String relative(HttpUrl url) {
    String query = url.encodedQuery();
    return query == null ? url.encodedPath() : url.encodedPath() + "?" + query;
  }
}
