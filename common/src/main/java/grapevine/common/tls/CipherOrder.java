package grapevine.common.tls;

import java.util.Comparator;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a TLS server choose the cipher that costs this JVM least. Only Java's second compiler uses
 * the processor's instructions for AES. Without it, AES takes three times as long as ChaCha20,
 * which is as strong. No cipher is added or taken away, so every client can connect as before.
 */
@NullMarked
public final class CipherOrder {
  private static final String CHACHA20 = "TLS_CHACHA20_POLY1305_SHA256";

  private CipherOrder() {}

  /** Call this before the server starts. */
  public static void preferFastest(SslContextFactory.Server server) {
    preferFastest(server, System.getProperty("java.vm.info", ""));
  }

  /**
   * @param vmInfo how the JVM describes itself. "emulated-client" is its word for running with the
   *     first compiler only
   */
  static void preferFastest(SslContextFactory.Server server, String vmInfo) {
    if (vmInfo.contains("emulated-client")) {
      server.setCipherComparator(Comparator.comparing(suite -> !suite.equals(CHACHA20)));
    }
  }
}
