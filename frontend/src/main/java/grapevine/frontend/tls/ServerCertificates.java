package grapevine.frontend.tls;

import java.util.Optional;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.NullMarked;

/** Where the public port gets its TLS certificates from. */
@NullMarked
public interface ServerCertificates {
  /** For Jetty, which starts and stops it. */
  SslContextFactory.Server contexts();

  /** Called every few seconds, for a source that has to look for new certificates. */
  default void check() {}

  /**
   * For a host that has a certificate only so that links to it work, the origin to which its pages
   * redirect.
   *
   * @param host in lower case
   */
  default Optional<String> movedTo(String host) {
    return Optional.empty();
  }
}
