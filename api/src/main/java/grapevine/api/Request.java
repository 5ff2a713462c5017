package grapevine.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import grapevine.api.internal.Call;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.RequestBody;

/**
 * A request to the HTTP API, for endpoints that {@link Grapevine} has no method for. Every front
 * end lists the endpoints at {@code /openapi.json}. Immutable: each {@code with} method returns a
 * new request.
 *
 * <pre>{@code
 * grapevine.send(Request.get("/v1/notices").withParameter("limit", "10"));
 * grapevine.send(
 *     Request.post("/v1/orders/{orderId}/messages", order.id())
 *         .withJson("{\"text\": \"I am at the back door.\"}"));
 * }</pre>
 *
 * <p>A write request is applied at most once, however often it is sent. To repeat the action,
 * create a new request.
 */
public final class Request {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{[^{}/]*\\}");
  private static final MediaType BYTES = MediaType.get("application/octet-stream");
  private static final HttpUrl ANY_FRONT_END = HttpUrl.get("http://front-end.invalid/");

  private final String method;
  private final HttpUrl url;
  private final JsonNode body;
  private final RequestBody upload;
  private final String key;
  private final String credential;

  private Request(
      String method,
      HttpUrl url,
      JsonNode body,
      RequestBody upload,
      String key,
      String credential) {
    this.method = method;
    this.url = url;
    this.body = body;
    this.upload = upload;
    this.key = key;
    this.credential = credential;
  }

  /**
   * A request that changes nothing.
   *
   * @param path a path of the API, in which braces stand for values
   * @param values the values, in the order of the path. They may contain any character.
   */
  public static Request get(String path, String... values) {
    return new Request("GET", url(path, values), null, null, null, null);
  }

  /** A POST with an empty JSON object. The parameters are those of {@link #get}. */
  public static Request post(String path, String... values) {
    return write("POST", path, values);
  }

  /** A PUT with an empty JSON object. The parameters are those of {@link #get}. */
  public static Request put(String path, String... values) {
    return write("PUT", path, values);
  }

  /** A DELETE. The parameters are those of {@link #get}. */
  public static Request delete(String path, String... values) {
    return new Request("DELETE", url(path, values), null, null, newKey(), null);
  }

  private static Request write(String method, String path, String... values) {
    JsonNode empty = JsonNodeFactory.instance.objectNode();
    return new Request(method, url(path, values), empty, null, newKey(), null);
  }

  private static String newKey() {
    return UUID.randomUUID().toString();
  }

  private static HttpUrl url(String path, String... values) {
    Matcher placeholders = PLACEHOLDER.matcher(path);
    StringBuilder filled = new StringBuilder();
    int count = 0;
    while (placeholders.find()) {
      String value = count < values.length ? Call.segment(values[count]) : "";
      placeholders.appendReplacement(filled, Matcher.quoteReplacement(value));
      count++;
    }
    placeholders.appendTail(filled);
    if (count != values.length) {
      throw new IllegalArgumentException(
          path + " has " + count + " values in braces, but " + values.length + " were given");
    }
    HttpUrl url = ANY_FRONT_END.resolve(filled.toString());
    // A path such as //example.com/ names a different host, which must never get the session.
    if (!path.startsWith("/") || url == null || !url.host().equals(ANY_FRONT_END.host())) {
      throw new IllegalArgumentException(path + " is not a path such as /v1/notices");
    }
    return url;
  }

  /** Adds a query parameter. The value may contain any character. */
  public Request withParameter(String name, String value) {
    HttpUrl next = url.newBuilder().addQueryParameter(name, Objects.requireNonNull(value)).build();
    return new Request(method, next, body, upload, key, credential);
  }

  /** The same, but adds nothing if the value is null. A number or a boolean becomes its text. */
  public Request withOptionalParameter(String name, Object value) {
    return value == null ? this : withParameter(name, value.toString());
  }

  /**
   * Sets the body.
   *
   * @throws IllegalArgumentException if it is not JSON, or if the request is a GET or a DELETE
   */
  public Request withJson(String json) {
    requireBody();
    return new Request(method, url, parse(json), null, key, credential);
  }

  static JsonNode parse(String json) {
    try {
      return MAPPER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("the body is not JSON: " + e.getOriginalMessage(), e);
    }
  }

  /**
   * Sends a file as the body, such as a menu to import.
   *
   * @throws IllegalArgumentException if the request is a GET or a DELETE
   */
  public Request withFile(Path newFile) {
    requireBody();
    return new Request(
        method, url, null, RequestBody.create(newFile.toFile(), BYTES), key, credential);
  }

  /**
   * Sends these bytes as the body, exactly as they are.
   *
   * @param contentType such as {@code application/json}
   * @throws IllegalArgumentException if the request is a GET or a DELETE
   */
  public Request withBytes(byte[] bytes, String contentType) {
    requireBody();
    return new Request(
        method,
        url,
        null,
        RequestBody.create(bytes.clone(), MediaType.get(contentType)),
        key,
        credential);
  }

  private void requireBody() {
    if (body == null && upload == null) {
      throw new IllegalArgumentException("a " + method + " has no body");
    }
  }

  /**
   * Sets the idempotency key, which is random otherwise. A program that stores the key before it
   * sends the request can repeat it even after it was restarted.
   *
   * @param newKey 1 to 128 visible ASCII characters that no other request has
   * @throws IllegalArgumentException if the request is a GET
   */
  public Request withKey(String newKey) {
    if (method.equals("GET")) {
      throw new IllegalArgumentException("a GET changes nothing, so it has no key");
    }
    return new Request(method, url, body, upload, Objects.requireNonNull(newKey), credential);
  }

  /**
   * Marks a POST that changes nothing, such as a quote. If its answer is lost, it is simply sent
   * again.
   */
  public Request withoutKey() {
    return new Request(method, url, body, upload, null, credential);
  }

  /** Adds the cluster's credential, for requests that only operators may send. */
  public Request withCredential(String newCredential) {
    return new Request(method, url, body, upload, key, Objects.requireNonNull(newCredential));
  }

  /** The idempotency key; empty if the request changes nothing. */
  public Optional<String> key() {
    return Optional.ofNullable(key);
  }

  /** The body; empty if there is none, or if it is a file or bytes. */
  public Optional<String> json() {
    return Optional.ofNullable(body).map(JsonNode::toString);
  }

  Call toCall(boolean isDownload) {
    return new Call(method, Call.relative(url), body, key, credential, upload, isDownload);
  }

  /** The method and the path. */
  @Override
  public String toString() {
    return method + " " + Call.relative(url);
  }
}
