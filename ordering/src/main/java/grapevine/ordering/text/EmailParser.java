package grapevine.ordering.text;

import grapevine.common.HostNames;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an email address as people type or paste it. */
public final class EmailParser {
  /** RFC 5321 allows no longer address. */
  public static final int CHARS_MAX = 254;

  private static final int NAME_CHARS_MAX = 64;
  private static final Pattern NAMED = Pattern.compile("(?:\"[^\"]*\"|[^<>\"])*<([^<>]*)>[.,;]?");

  /** RFC 5321's dot-string, without % and !, by which old servers pass a mail on to another. */
  private static final Pattern NAME =
      Pattern.compile("[a-z0-9#$&'*+/=?^_`{|}~-]+(\\.[a-z0-9#$&'*+/=?^_`{|}~-]+)*");

  private static final Pattern LINK = Pattern.compile("mailto: ?([^?]*).*");
  private static final Pattern DOMAIN = Pattern.compile("([a-z0-9-]+\\.)+[a-z][a-z0-9-]+");

  private EmailParser() {}

  /**
   * The address in lower case, with its domain in ASCII.
   *
   * @throws IllegalArgumentException with words for people, which do not quote the address
   */
  public static String parse(String typed) {
    if (typed.length() > 2 * CHARS_MAX) {
      throw tooLong();
    }
    // A Turkish keyboard's capital i would get a second dot, and a Chinese one has its own stop.
    String text =
        HostNames.toLowerCase(
            TextCleaner.narrow(typed)
                .replace('\u0130', 'i')
                .replace('\u3002', '.')
                .replaceAll("[\u201c-\u201e]", "\""));
    Matcher named = NAMED.matcher(text);
    String[] parts =
        outOfLink((named.matches() ? named.group(1) : text).strip())
            .replaceAll("^\"|[\".,; ]+$", "")
            .replaceAll(" ?([@.]) ?", "$1")
            .split("@", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException(
          parts.length < 2
              ? "An email address has an @, as in name@example.org."
              : "Give only one email address, with one @.");
    }
    if (!NAME.matcher(parts[0]).matches() || parts[0].contains("=?")) {
      throw new IllegalArgumentException(
          "Check the part before the @. It needs the letters a to z or digits, and cannot have spaces, accents, commas or two dots in a row.");
    }
    String address = parts[0] + "@" + domain(parts[1]);
    if (parts[0].length() > NAME_CHARS_MAX || address.length() > CHARS_MAX) {
      throw tooLong();
    }
    return address;
  }

  /** Empty if the text is no address. */
  public static Optional<String> tryParse(String typed) {
    try {
      return Optional.of(parse(typed));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The same text for the spellings that large providers deliver to one mailbox. */
  public static String mailbox(String address) {
    int at = address.lastIndexOf('@');
    String name = address.substring(0, at).replaceFirst("\\+.*", "");
    String domain = address.substring(at);
    return domain.equals("@gmail.com") || domain.equals("@googlemail.com")
        ? name.replace(".", "") + "@gmail.com"
        : name + domain;
  }

  /** The address in a mailto link (RFC 6068), where a plus is no space. Other text stays. */
  private static String outOfLink(String text) {
    Matcher link = LINK.matcher(text);
    if (!link.matches()) {
      return text;
    }
    String escaped = link.group(1).replaceAll("%(?![0-9a-f]{2})", "%25").replace("+", "%2b");
    return HostNames.toLowerCase(URLDecoder.decode(escaped, StandardCharsets.UTF_8));
  }

  private static String domain(String typed) {
    return HostNames.toAscii(typed)
        .filter(DOMAIN.asMatchPredicate())
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "Check the part after the @. It needs a dot and no spaces or commas, as in example.org."));
  }

  private static IllegalArgumentException tooLong() {
    return new IllegalArgumentException("This is too long for an email address.");
  }
}
