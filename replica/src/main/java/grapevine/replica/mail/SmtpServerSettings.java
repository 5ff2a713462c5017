package grapevine.replica.mail;

import grapevine.common.HostPort;
import grapevine.ordering.connections.MailServer.Encryption;
import java.net.URI;
import java.net.URISyntaxException;

/**
 * The SMTP server that sends the cluster's mail, and the login for it. The password never appears
 * in this record's output or exceptions.
 *
 * @param user null if the server wants no login; so is {@code password}
 */
public record SmtpServerSettings(
    Encryption security, String host, int port, String user, String password) {
  public SmtpServerSettings {
    if (!security.isAllowedFor(host)) {
      throw new IllegalArgumentException(
          "--mail-server: smtp+plain is only for a server on this machine (127.0.0.1). Use smtp:// or smtps://");
    }
    if (security == Encryption.STARTTLS && port == Encryption.TLS.usualPort()) {
      throw new IllegalArgumentException("--mail-server: port 465 uses implicit TLS. Use smtps://");
    }
    if ((user == null) != (password == null)) {
      throw new IllegalArgumentException(
          "--mail-user and --mail-password-file must be given together");
    }
    user = asTyped(user);
    password = asTyped(password);
  }

  /** A login that is copied from a web page brings its special spaces and invisible characters. */
  private static String asTyped(String copied) {
    return copied == null ? null : copied.replaceAll("\\p{Cf}", "").replaceAll("\\h", " ").strip();
  }

  /** Throws an {@link IllegalArgumentException} whose message is for people. */
  public static SmtpServerSettings at(String url, String user, String password) {
    if (url.contains("@")) {
      throw new IllegalArgumentException(
          "--mail-server takes no login: give --mail-user and --mail-password-file");
    }
    try {
      URI parts = new URI(url.strip());
      for (Encryption security : Encryption.values()) {
        if (security.scheme().equalsIgnoreCase(parts.getScheme())
            && parts.getHost() != null
            && parts.getPort() <= HostPort.PORT_MAX) {
          int port = parts.getPort() > 0 ? parts.getPort() : security.usualPort();
          return new SmtpServerSettings(security, parts.getHost(), port, user, password);
        }
      }
    } catch (URISyntaxException e) {
      // Reported below, like any other text that is not such a URL.
    }
    throw new IllegalArgumentException(
        "--mail-server takes smtp://HOST (STARTTLS, port 587), smtps://HOST (TLS, port 465) or smtp+plain://127.0.0.1, each with an optional :PORT");
  }

  @Override
  public String toString() {
    return security.scheme() + "://" + host + ":" + port;
  }
}
