package grapevine.common.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A single IP address, or a CIDR range such as 10.0.0.0/8.
 *
 * @param bits how many bits an address must have in common with the first one
 */
public record AddressRange(InetAddress first, int bits) {
  private static final Pattern IPV4 =
      Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)(?:\\.(?!$)|$)){4}");
  private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*");
  private static final Pattern RANGE = Pattern.compile("([^/]+)(?:/(\\d{1,3}))?");

  /**
   * @throws IllegalArgumentException with a message for people
   */
  public static AddressRange parse(String text) {
    Matcher range = RANGE.matcher(text.strip());
    Optional<InetAddress> first = range.matches() ? address(range.group(1)) : Optional.empty();
    if (first.isPresent()) {
      int most = first.get().getAddress().length * Byte.SIZE;
      int bits = range.group(2) == null ? most : Integer.parseInt(range.group(2));
      if (bits <= most) {
        return new AddressRange(first.get(), bits);
      }
    }
    throw new IllegalArgumentException(
        "write an address such as 10.0.0.5 or a range such as 10.0.0.0/8, not \"" + text + "\"");
  }

  /** Reads an address. Never asks a name server. */
  public static Optional<InetAddress> address(String text) {
    if (!IPV4.matcher(text).matches() && !IPV6.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(InetAddress.getByName(text));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  public boolean contains(InetAddress address) {
    byte[] one = first.getAddress();
    byte[] other = address.getAddress();
    if (one.length != other.length) {
      return false;
    }
    for (int bit = 0; bit < bits; bit++) {
      if (((one[bit / Byte.SIZE] ^ other[bit / Byte.SIZE]) & (0x80 >> (bit % Byte.SIZE))) != 0) {
        return false;
      }
    }
    return true;
  }
}
