package grapevine.common.net;

import grapevine.common.region.Phrase;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The destination of a user-supplied URL, such as a webhook's. This class never does a DNS lookup,
 * so the caller must supply the IP addresses of the host.
 *
 * @param host in lower case; an address has one spelling, without brackets
 */
public record OutboundDestination(boolean isHttps, String host, int port) {
  private static final int PORT_MAX = 65_535;
  private static final int HOST_CHARS_MAX = 253;
  private static final int LABEL_CHARS_MAX = 63;

  /** Resolvers read such a name as an address, each in its own way: 0x7f000001, 2130706433. */
  private static final Pattern ENDS_IN_NUMBER = Pattern.compile("(.*\\.)?([0-9]+|0x[0-9a-f]*)\\.?");

  private static final Pattern LEADING_ZERO = Pattern.compile("(.*\\.)?0[0-9].*");

  /**
   * @throws IllegalArgumentException with a message for people, which does not repeat the URL
   */
  public static OutboundDestination ofUrl(String url) {
    URI uri = parse(url);
    String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
    if (!scheme.equals("https") && !scheme.equals("http")) {
      throw new IllegalArgumentException("Begin the address with https://.");
    }
    if (uri.getRawAuthority() != null && uri.getRawAuthority().contains("@")) {
      throw new IllegalArgumentException("Leave the name and password out of the address.");
    }
    if (uri.getRawFragment() != null) {
      throw new IllegalArgumentException("Leave out the # and what follows it. It is never sent.");
    }
    boolean isHttps = scheme.equals("https");
    int port = uri.getPort() >= 0 ? uri.getPort() : isHttps ? 443 : 80;
    if (port < 1 || port > PORT_MAX) {
      throw new IllegalArgumentException("A port is a number from 1 to 65535.");
    }
    return new OutboundDestination(isHttps, hostOf(uri), port);
  }

  /** The one spelling of an operator's exception, which is a host and a port. */
  public static String exception(String typed) {
    String text = typed.strip();
    if (!text.matches("[^/?#@]+:[0-9]{1,5}")) {
      throw new IllegalArgumentException("Write a host and a port, such as till.lan:8080.");
    }
    return ofUrl("http://" + text).hostAndPort();
  }

  public String hostAndPort() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** Empty if the host is a name. */
  public Optional<InetAddress> address() {
    return AddressRange.address(host);
  }

  /**
   * For an address that somebody has just typed.
   *
   * @throws Phrase.Refusal if its text shows that the cluster may not call it
   */
  public void requireAllowed(List<String> exceptions) {
    Optional<Phrase> objection = objection(exceptions);
    if (objection.isPresent()) {
      throw new Phrase.Refusal(objection.get());
    }
  }

  /** Why the cluster may not call it, as a note in English. Empty if its text shows no reason. */
  public Optional<String> refusal(List<String> exceptions) {
    return objection(exceptions).map(Phrase::toString);
  }

  /** The same when its name is resolved. One address that is not public is enough to refuse it. */
  public Optional<String> refusal(List<String> exceptions, List<InetAddress> addresses) {
    return exceptions.contains(hostAndPort())
            || addresses.stream().allMatch(PublicAddresses::isPublic)
        ? refusal(exceptions)
        : Optional.of(notPublic().toString());
  }

  private Optional<Phrase> objection(List<String> exceptions) {
    if (exceptions.contains(hostAndPort())) {
      return Optional.empty();
    }
    boolean isLocalhost = ("." + host).matches(".*\\.localhost\\.?");
    if (isLocalhost || !address().map(PublicAddresses::isPublic).orElse(true)) {
      return Optional.of(notPublic());
    }
    return isHttps
        ? Optional.empty()
        : Optional.of(named("Use https, or ask an operator to allow {{address}}."));
  }

  private Phrase notPublic() {
    return named(
        "The address is not public. Use another, or ask an operator to allow {{address}}.");
  }

  private Phrase named(String text) {
    return Phrase.of(text, Map.of("address", hostAndPort()));
  }

  private static URI parse(String url) {
    try {
      return new URI(url);
    } catch (URISyntaxException e) {
      throw unreadable();
    }
  }

  private static String hostOf(URI uri) {
    if (uri.getHost() == null || uri.getHost().length() > HOST_CHARS_MAX) {
      throw unreadable();
    }
    String host = uri.getHost().toLowerCase(Locale.ROOT);
    if (host.startsWith("[")) {
      return AddressRange.address(host.substring(1, host.length() - 1))
          .orElseThrow(OutboundDestination::unreadable)
          .getHostAddress();
    }
    if (ENDS_IN_NUMBER.matcher(host).matches()
        && (LEADING_ZERO.matcher(host).matches() || AddressRange.address(host).isEmpty())) {
      throw new IllegalArgumentException(
          "Write a name, or an IP address as four numbers without leading zeros.");
    }
    if (Arrays.stream(host.split("\\.", -1)).anyMatch(label -> label.length() > LABEL_CHARS_MAX)) {
      throw unreadable();
    }
    return host;
  }

  private static IllegalArgumentException unreadable() {
    return new IllegalArgumentException(
        "Write an address such as https://till.example.com/orders, without spaces or accents.");
  }
}
