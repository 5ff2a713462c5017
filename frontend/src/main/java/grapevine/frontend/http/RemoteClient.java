package grapevine.frontend.http;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.eclipse.jetty.server.Request;

/**
 * The client that originally sent a request, even if the request passed through trusted proxies.
 *
 * @param isLimited whether rate limits apply to the client's IP address
 * @param isHttps whether the client uses HTTPS, perhaps only as far as the proxy
 * @param mayUseHttp whether plain HTTP is allowed although the front end has a certificate
 * @param isProxied whether the request came through a trusted proxy
 */
record RemoteClient(
    InetAddress address,
    boolean isLimited,
    boolean isHttps,
    boolean mayUseHttp,
    boolean isProxied) {
  private static final String ATTRIBUTE = RemoteClient.class.getName();
  private static final int NETWORK_BYTES = 8;
  private static final int SITE_BYTES = 6;

  /** Called once for each request, before anything else asks for the caller. */
  void attachTo(Request request) {
    request.setAttribute(ATTRIBUTE, this);
  }

  static RemoteClient of(Request request) {
    return request.getAttribute(ATTRIBUTE) instanceof RemoteClient caller
        ? caller
        : new ClientIpResolver(List.of()).callerOf(request);
  }

  /** One customer can have all IPv6 addresses of a /64 network, so those count as one. */
  String network() {
    return prefix(NETWORK_BYTES);
  }

  /** Providers give one home or office up to a /48 network, which has 65,536 of those. */
  String site() {
    return prefix(SITE_BYTES);
  }

  private String prefix(int ipv6Bytes) {
    byte[] bytes = address.getAddress();
    return bytes.length <= Integer.BYTES
        ? address.getHostAddress()
        : HexFormat.of().formatHex(Arrays.copyOf(bytes, ipv6Bytes)) + "/" + ipv6Bytes * Byte.SIZE;
  }
}
