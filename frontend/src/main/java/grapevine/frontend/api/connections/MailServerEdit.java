package grapevine.frontend.api.connections;

import grapevine.common.HostPort;
import grapevine.common.security.SecretBox;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.connections.MailServer;
import grapevine.ordering.connections.MailServer.Encryption;
import grapevine.ordering.text.OriginParser;
import grapevine.ordering.text.TextCleaner;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A mail server as an operator types it. Providers write the host also as "smtp://host:587", and
 * port and encryption follow from each other if one is left out.
 *
 * @param password null or blank to keep the stored one
 */
record MailServerEdit(
    @Nullable String host,
    @Nullable Integer port,
    @Nullable Encryption encryption,
    @Nullable String user,
    @Nullable String password) {
  private static final Pattern ADDRESS =
      Pattern.compile("(?i)(?:([a-z+]+)://)?([^/:@]+|\\[[0-9a-f:]+])(?::([0-9]{1,5}))?/?");

  /** Refuses the request, and names the field, if something is wrong. */
  MailServer sealedWith(SecretBox box) {
    Matcher address = ADDRESS.matcher(TextCleaner.plain(Objects.requireNonNullElse(host, "")));
    String name =
        OriginParser.parse(address.matches() ? "https://" + address.group(2) : "")
            .map(origin -> origin.substring("https://".length()))
            .orElseThrow(
                () ->
                    wrong("/host", "Enter the name of the mail server, such as smtp.example.org."));
    Integer chosenPort = port(address.group(3));
    Encryption chosen = encryption(name, chosenPort, address.group(1));
    String login = text("/user", user);
    String secret = text("/password", password);
    if (login == null && secret != null) {
      throw wrong("/user", "Enter the user name that belongs to the password.");
    }
    return new MailServer(
        name,
        chosenPort == null ? chosen.usualPort() : chosenPort,
        chosen,
        login,
        secret == null ? null : box.seal(MailServer.passwordPurpose(name), secret));
  }

  @Override
  public String toString() {
    return "a mail server";
  }

  private @Nullable Integer port(@Nullable String afterHost) {
    Integer chosen = afterHost == null ? port : Integer.valueOf(afterHost);
    if (port != null && !port.equals(chosen)) {
      throw wrong("/port", "The server's name ends with another port. Remove one of the two.");
    }
    if (chosen != null && (chosen < 1 || chosen > HostPort.PORT_MAX)) {
      throw wrong("/port", "Enter a port from 1 to 65535. Most servers use 587 or 465.");
    }
    return chosen;
  }

  private Encryption encryption(
      String name, @Nullable Integer chosenPort, @Nullable String scheme) {
    boolean isTlsPort = Objects.equals(chosenPort, Encryption.TLS.usualPort());
    Encryption usual =
        isTlsPort || Encryption.TLS.scheme().equalsIgnoreCase(scheme)
            ? Encryption.TLS
            : Encryption.STARTTLS;
    Encryption chosen = encryption == null ? usual : encryption;
    if (!chosen.isAllowedFor(name)) {
      throw wrong(
          "/encryption",
          "Only a server on the same machine (127.0.0.1) can be used without encryption. Choose STARTTLS or TLS.");
    }
    if (chosen == Encryption.STARTTLS && isTlsPort) {
      throw wrong("/encryption", "Port 465 uses TLS. Choose TLS, or use port 587.");
    }
    if (chosen == Encryption.TLS && Objects.equals(chosenPort, Encryption.STARTTLS.usualPort())) {
      throw wrong("/encryption", "Port 587 uses STARTTLS. Choose STARTTLS, or use port 465.");
    }
    return chosen;
  }

  private static @Nullable String text(String pointer, @Nullable String typed) {
    if (typed != null && typed.length() > MailServer.TEXT_CHARS) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          pointer, "Enter at most {{max}} characters.", Map.of("max", MailServer.TEXT_CHARS));
    }
    String bare = typed == null ? "" : typed.replaceAll("^[\\h\\p{Cf}]+|[\\h\\p{Cf}]+$", "");
    return bare.isEmpty() ? null : bare;
  }

  private static RequestRefused wrong(String pointer, String detail) {
    return ProblemCode.FIELD_INVALID.refusedAt(pointer, detail);
  }
}
