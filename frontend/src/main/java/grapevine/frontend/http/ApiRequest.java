package grapevine.frontend.http;

import grapevine.common.net.AddressRange;
import grapevine.common.region.Language;
import grapevine.ordering.accounts.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Request;

/**
 * An HTTP request as endpoints see it: fully read, with a body of limited size and the path
 * variables extracted. Safe to use on any thread.
 */
public final class ApiRequest {
  /** The name of both a header and a cookie. */
  public static final String GUEST = "Grapevine-Guest";

  public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

  private final List<String> captures;
  private final OpenApiRoute route;
  private final HttpFields headers;
  private final List<HttpCookie> cookies;
  private final QueryParameters parameters;
  private final RemoteClient caller;
  private final HttpURI uri;
  private final byte[] body;

  /** Present if the endpoint reads the body itself. */
  private final Optional<Request> upload;

  private final AdmissionPermit place;
  private volatile Optional<Session> session = Optional.empty();

  ApiRequest(Request request, Router.Match match, byte[] body, AdmissionPermit place) {
    this.captures = List.copyOf(match.captures());
    this.route = match.declared();
    this.headers = request.getHeaders().asImmutable();
    this.cookies =
        headers.contains(HttpHeader.COOKIE) ? List.copyOf(Request.getCookies(request)) : List.of();
    this.parameters = QueryParameters.of(request);
    this.caller = RemoteClient.of(request);
    this.uri = request.getHttpURI();
    this.body = body;
    this.upload = match.bodyBytesMax() == Router.UPLOAD ? Optional.of(request) : Optional.empty();
    this.place = place;
  }

  AdmissionPermit place() {
    return place;
  }

  /**
   * Both the admission and the endpoint need the session, so a valid one is verified only once.
   *
   * @param verify gets the Authorization header, and throws if it is not valid
   */
  public Optional<Session> session(Function<String, Session> verify) {
    if (session.isEmpty()) {
      session = header("Authorization").map(verify);
    }
    return session;
  }

  /**
   * Call this before work that has a queue of its own. From then on, the request takes no room from
   * others, and its time is not taken for the cluster's.
   */
  public void giveUpPlace() {
    place.giveBack(null);
  }

  /**
   * Whether the front end is too busy for a new order, and may only find that of an earlier try.
   */
  public boolean isForLookUpOnly() {
    return place.isForLookUpOnly();
  }

  /** The language of {@code Content-Language}. English without it, or if it has no catalogue. */
  public Language language() {
    return languageIn(headers);
  }

  static Language languageIn(HttpFields headers) {
    return Language.ofFullTag(headers.get(HttpHeader.CONTENT_LANGUAGE));
  }

  /** As it was sent, still encoded. */
  public String path() {
    return uri.getPath();
  }

  /** The path segment that matched the route's n-th variable, counted from 0. */
  public String capture(int n) {
    return captures.get(n);
  }

  /** What the contract declares for this operation. */
  public OpenApiRoute route() {
    return route;
  }

  public QueryParameters parameters() {
    return parameters;
  }

  /** The client's address; behind a proxy that is not trusted, the proxy's. */
  public String remoteAddress() {
    return caller.network();
  }

  /** The guest's credential, as the client has sent it. It is not verified yet. */
  public Optional<String> guestCredential() {
    return header(GUEST).or(() -> cookie(GUEST)).filter(text -> !text.isEmpty());
  }

  /** Empty for an address that can stand for all customers, such as a proxy's. */
  public Optional<String> publicAddress() {
    return caller.isLimited() ? Optional.of(caller.network()) : Optional.empty();
  }

  /** Like {@link #publicAddress}, but the same for all IPv6 networks that one home can have. */
  public Optional<String> publicSite() {
    return caller.isLimited() ? Optional.of(caller.site()) : Optional.empty();
  }

  /** The scheme, host and port that the client says it has called. */
  public String origin() {
    boolean isUsual = uri.getPort() <= 0 || uri.getPort() == (caller.isHttps() ? 443 : 80);
    return (caller.isHttps() ? "https://" : "http://")
        + host()
        + (isUsual ? "" : ":" + uri.getPort());
  }

  /**
   * Whether that host can be believed. One of this machine or a private network is no foreign site.
   * And a front end without a public address of its own has only the word of its trusted proxy.
   */
  public boolean namesOwnHost(String ownUrl) {
    return isNear(host()) || (caller.isProxied() && isNear(HttpURI.from(ownUrl).getHost()));
  }

  private static boolean isNear(String host) {
    return host.equals("localhost")
        || AddressRange.address(host.replaceAll("^\\[|\\]$", ""))
            .filter(ClientIpResolver::isNear)
            .isPresent();
  }

  private String host() {
    return Objects.requireNonNullElse(uri.getHost(), "").toLowerCase(Locale.ROOT);
  }

  /** Not a copy: callers must not change it. */
  public byte[] body() {
    return body;
  }

  /** The length of the body; empty if it comes in chunks. */
  public OptionalLong declaredBodyBytes() {
    long bytes = headers.getLongField(HttpHeader.CONTENT_LENGTH);
    return bytes < 0 ? OptionalLong.empty() : OptionalLong.of(bytes);
  }

  /** Reads the body of a {@link Router#postUpload}, which {@link #body} does not have. */
  public CompletableFuture<byte[]> readBody(int bytesMax) {
    return BodyReader.readExpected(upload.orElseThrow(), bytesMax);
  }

  /** One entry for each line of this header, in order. */
  public List<String> headerLines(String name) {
    List<String> lines = new ArrayList<>(1);
    for (HttpField field : headers) {
      if (field.is(name)) {
        lines.add(Objects.requireNonNullElse(field.getValue(), ""));
      }
    }
    return lines;
  }

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  public Optional<String> cookie(String name) {
    return cookies.stream()
        .filter(cookie -> cookie.getName().equals(name))
        .map(HttpCookie::getValue)
        .findFirst();
  }
}
