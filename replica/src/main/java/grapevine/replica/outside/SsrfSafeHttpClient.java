package grapevine.replica.outside;

import grapevine.common.RecentResults;
import grapevine.common.net.OutboundDestination;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.CookieJar;
import okhttp3.Dns;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * Calls a URL that a user has given. The client calls only public addresses over HTTPS, unless an
 * operator has configured an exception. The client never follows redirects, and of a response body
 * it returns only the first bytes of a GET. Thread-safe.
 */
public final class SsrfSafeHttpClient implements AutoCloseable {
  private static final Duration CONNECT_MAX = Duration.ofSeconds(5);
  private static final Duration CALL_MAX = Duration.ofSeconds(15);

  /** One for each restaurant of a large town, because a TLS handshake costs more than a call. */
  private static final int IDLE_CONNECTIONS_MAX = 1_024;

  private static final long IDLE_MINUTES = 2;

  /** A shorter body is read, and dropped, so that its connection can be used again. */
  private static final int BODY_BYTES_MAX = 8 << 10;

  private static final int BODY_START_BYTES = 64;

  /** A webhook gets a call for each step of each order. Its address is still checked each time. */
  private final RecentResults<String, Target> targets =
      new RecentResults<>(IDLE_CONNECTIONS_MAX, Target::of);

  private final Dns resolver;
  private final OkHttpClient.Builder settings;
  private OkHttpClient http;

  public sealed interface Outcome {}

  /**
   * @param bodyStart empty unless the request was a GET. It is only for comparing: never show it
   */
  public record Answered(int status, Headers headers, String bodyStart) implements Outcome {}

  /**
   * @param reason in words for people. It holds nothing that the receiver has sent
   */
  public record Unanswered(String reason) implements Outcome {}

  /** No connection was opened. */
  public record Refused(String reason) implements Outcome {}

  private record Target(OutboundDestination to, HttpUrl url) {
    static Target of(String url) {
      OutboundDestination to = OutboundDestination.ofUrl(url);
      // Two parsers have read the URL. Only the host and port that are checked may count.
      return new Target(to, HttpUrl.get(url).newBuilder().host(to.host()).port(to.port()).build());
    }
  }

  /**
   * The addresses that were checked for one call. OkHttp dials only these, and takes a kept
   * connection only if it was opened with an equal set.
   */
  private record PinnedDns(Set<InetAddress> addresses) implements Dns {
    @Override
    public List<InetAddress> lookup(String host) {
      return List.copyOf(addresses);
    }
  }

  /**
   * @param network gives the sockets, and the authorities to trust
   */
  public SsrfSafeHttpClient(Dns resolver, OkHttpClient.Builder network) {
    this.resolver = resolver;
    this.settings =
        network
            .proxy(Proxy.NO_PROXY)
            .cookieJar(CookieJar.NO_COOKIES)
            .followRedirects(false)
            .followSslRedirects(false)
            // HTTP/2 needs a thread for each connection.
            .protocols(List.of(Protocol.HTTP_1_1))
            .connectionPool(
                new ConnectionPool(IDLE_CONNECTIONS_MAX, IDLE_MINUTES, TimeUnit.MINUTES))
            .connectTimeout(CONNECT_MAX)
            .readTimeout(CALL_MAX)
            .callTimeout(CALL_MAX);
  }

  public static SsrfSafeHttpClient ofSystem() {
    return new SsrfSafeHttpClient(Dns.SYSTEM, new OkHttpClient.Builder());
  }

  /**
   * @param exceptions as {@link OutboundDestination#exception} spells them
   */
  public Outcome post(String url, List<String> exceptions, Headers headers, RequestBody body) {
    return send(url, exceptions, new Request.Builder().headers(headers).post(body));
  }

  public Outcome get(String url, List<String> exceptions) {
    return send(url, exceptions, new Request.Builder());
  }

  private Outcome send(String url, List<String> exceptions, Request.Builder request) {
    Target target;
    try {
      target = targets.of(url);
    } catch (IllegalArgumentException e) {
      return new Refused("The address cannot be read. Register another.");
    }
    OutboundDestination to = target.to;
    Optional<String> refusal = to.refusal(exceptions);
    if (refusal.isPresent()) {
      return new Refused(refusal.get());
    }
    try {
      List<InetAddress> addresses =
          to.address().isPresent() ? List.of(to.address().get()) : resolver.lookup(to.host());
      refusal = to.refusal(exceptions, addresses);
      if (refusal.isPresent()) {
        return new Refused(refusal.get());
      }
      return call(request.url(target.url).header("Accept-Encoding", "identity").build(), addresses);
    } catch (IOException e) {
      return new Unanswered(reason(e));
    }
  }

  @Override
  public synchronized void close() {
    if (http != null) {
      http.dispatcher().cancelAll();
      http.connectionPool().evictAll();
    }
  }

  /** Reading the trusted authorities is slow, and many clusters never need them. */
  private synchronized OkHttpClient http() {
    if (http == null) {
      http = settings.build();
    }
    return http;
  }

  private Answered call(Request request, List<InetAddress> addresses) throws IOException {
    Call call =
        http()
            .newBuilder()
            .dns(new PinnedDns(new LinkedHashSet<>(addresses)))
            .build()
            .newCall(request);
    try (Response response = call.execute()) {
      String bodyStart = request.method().equals("GET") ? bodyStart(response) : "";
      if (!endsSoon(response)) {
        call.cancel();
      }
      return new Answered(response.code(), response.headers(), bodyStart);
    }
  }

  private static String bodyStart(Response response) {
    try {
      return response.peekBody(BODY_START_BYTES).string();
    } catch (IOException e) {
      return "";
    }
  }

  /** The status counts even if the body breaks off. */
  private static boolean endsSoon(Response response) {
    try {
      return response.body().contentLength() <= BODY_BYTES_MAX
          && !response.body().source().request(BODY_BYTES_MAX + 1L);
    } catch (IOException e) {
      return false;
    }
  }

  /** An exception's message can quote the answer, so only its kind is told. */
  private static String reason(IOException failure) {
    if (failure instanceof UnknownHostException) {
      return "The name was not found.";
    }
    if (failure instanceof InterruptedIOException) {
      return "The receiver did not answer in time.";
    }
    return failure instanceof SSLException
        ? "No secure connection was made. Check the receiver's certificate."
        : "The connection failed.";
  }
}
