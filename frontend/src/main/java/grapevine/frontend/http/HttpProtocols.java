package grapevine.frontend.http;

import grapevine.common.tls.CipherOrder;
import grapevine.frontend.tls.ServerCertificates;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SslConnectionFactory;

/** Configures the HTTP versions and TLS on the public port, and the limits on header size. */
final class HttpProtocols {
  private static final int HEADER_BYTES_MAX = 32 * 1024;

  /** For 30 days, browsers then use https by themselves. */
  private static final HttpField HTTPS_ONLY =
      new PreEncodedHttpField(HttpHeader.STRICT_TRANSPORT_SECURITY, "max-age=2592000");

  /** In small letters, as clients write it. Jetty's own name for it would match none of them. */
  private static final String HTTP_1 = "http/1.1";

  private HttpProtocols() {}

  static HttpConnectionFactory plain() {
    return new HttpConnectionFactory(configuration());
  }

  /**
   * HTTP/1.1 and 2 over TLS, and plain HTTP at the same port. The first byte of a connection tells
   * them apart. Jetty's limits against floods of HTTP/2 frames stay as they are.
   */
  static ConnectionFactory[] withTls(ServerCertificates certificate) {
    HttpConfiguration configuration = configuration();
    configuration.addCustomizer(
        (request, headers) -> {
          if (ClientIpResolver.isTls(request)) {
            headers.add(HTTPS_ONLY);
          }
          return request;
        });
    HttpConnectionFactory http = new HttpConnectionFactory(configuration);
    HTTP2ServerConnectionFactory http2 = new HTTP2ServerConnectionFactory(configuration);
    http2.setConnectProtocolEnabled(false);
    ALPNServerConnectionFactory choice = new ALPNServerConnectionFactory("h2", HTTP_1);
    choice.setDefaultProtocol(HTTP_1);
    CipherOrder.preferFastest(certificate.contexts());
    SslConnectionFactory tls =
        new SslConnectionFactory(certificate.contexts(), choice.getProtocol());
    // Jetty's own would refuse clients that call a front end by its address.
    tls.setEnsureSecureRequestCustomizer(false);
    return new ConnectionFactory[] {new DetectorConnectionFactory(tls), http, choice, http2};
  }

  private static HttpConfiguration configuration() {
    HttpConfiguration configuration = new HttpConfiguration();
    configuration.setSendServerVersion(false);
    // The cache of header fields would take 41 KB for each connection.
    configuration.setHeaderCacheSize(0);
    configuration.setRequestHeaderSize(HEADER_BYTES_MAX);
    configuration.setMaxResponseHeaderSize(HEADER_BYTES_MAX);
    return configuration;
  }
}
