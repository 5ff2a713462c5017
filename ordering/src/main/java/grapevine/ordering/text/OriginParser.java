package grapevine.ordering.text;

import grapevine.common.HostNames;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the address of a web site as people type it: "Order.example.org/" is an https address. */
public final class OriginParser {
  private static final Pattern ORIGIN =
      Pattern.compile(
          "(?:(https?)://)?([^/:?#@\\[\\]\\s]+|\\[[0-9a-f:]+\\])(?::([0-9]{1,5}))?/*(?:#/?)?");
  private static final int PORT_MAX = 65_535;
  private static final int HOST_CHARS = 253;

  private OriginParser() {}

  /** Scheme, host and an unusual port. Empty if the text is no address, or has a path. */
  public static Optional<String> parse(String typed) {
    Matcher parts = ORIGIN.matcher(HostNames.toLowerCase(TextCleaner.plain(typed)));
    if (!parts.matches()) {
      return Optional.empty();
    }
    String scheme = Objects.requireNonNullElse(parts.group(1), "https");
    int usual = scheme.equals("https") ? 443 : 80;
    int port = parts.group(3) == null ? usual : Integer.parseInt(parts.group(3));
    // Without a scheme, one word is more likely a name than a host.
    return ascii(parts.group(2))
        .filter(host -> parts.group(1) != null || host.contains("."))
        .filter(host -> host.length() <= HOST_CHARS && port > 0 && port <= PORT_MAX)
        .map(host -> scheme + "://" + host + (port == usual ? "" : ":" + port));
  }

  private static Optional<String> ascii(String host) {
    return host.startsWith("[") ? Optional.of(host) : HostNames.toAscii(host);
  }
}
