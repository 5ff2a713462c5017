package grapevine.serve.https;

import grapevine.common.LruMaps;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/**
 * Gives each TLS connection the certificate of the host that it asks for (SNI), or else that of the
 * shared name. While there is none, handshakes fail. Thread-safe.
 */
public final class SiteKeyManager extends X509ExtendedKeyManager {
  private static final int ALIASES_MAX = 64;

  private final CertificateStore store;
  private final String site;

  /**
   * Java asks for key and chain separately, and a renewal in between must not mix two. So the alias
   * is the serial number, and earlier certificates are kept for a while.
   */
  private final Map<String, SiteCertificate> byAlias =
      Collections.synchronizedMap(LruMaps.map(ALIASES_MAX));

  private SiteKeyManager(CertificateStore store, String site) {
    this.store = store;
    this.site = site;
  }

  static SslContextFactory.Server serving(CertificateStore store, String site) {
    SslContextFactory.Server contexts = new SslContextFactory.Server();
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {new SiteKeyManager(store, site)}, null, null);
      contexts.setSslContext(context);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has TLS", e);
    }
    contexts.setIncludeProtocols("TLSv1.3", "TLSv1.2");
    return contexts;
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
    SiteCertificate certificate =
        store.find(askedHost(engine)).or(() -> store.find(site)).orElse(null);
    if (certificate == null || !keyType.equals("EC")) {
      return null;
    }
    String alias = certificate.chain().get(0).getSerialNumber().toString();
    byAlias.put(alias, certificate);
    return alias;
  }

  private String askedHost(SSLEngine engine) {
    List<SNIServerName> names =
        engine.getHandshakeSession() instanceof ExtendedSSLSession session
            ? session.getRequestedServerNames()
            : List.of();
    return !names.isEmpty() && names.get(0) instanceof SNIHostName host
        ? host.getAsciiName().toLowerCase(Locale.ROOT)
        : site;
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    SiteCertificate certificate = byAlias.get(alias);
    return certificate == null ? null : certificate.chain().toArray(X509Certificate[]::new);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    SiteCertificate certificate = byAlias.get(alias);
    return certificate == null ? null : certificate.key();
  }

  // Jetty uses only engines, and this is no client.

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return null;
  }

  @Override
  public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return new String[0];
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return null;
  }

  @Override
  public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return new String[0];
  }
}
