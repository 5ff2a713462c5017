package grapevine.common.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Distinguishes public internet addresses from those that IANA reserves for special purposes. */
public final class PublicAddresses {
  private static final int IPV4_BYTES = 4;
  private static final AddressRange GLOBAL_UNICAST = AddressRange.parse("2000::/3");

  /** Its last four bytes are the IPv4 address that a gateway calls (RFC 6052). */
  private static final AddressRange TRANSLATED = AddressRange.parse("64:ff9b::/96");

  private static final List<AddressRange> SPECIAL =
      Stream.of(
              "0.0.0.0/8", // this network
              "10.0.0.0/8", // private
              "100.64.0.0/10", // shared by a carrier
              "127.0.0.0/8", // loopback
              "168.63.129.16", // Azure's services for its machines, although it looks public
              "169.254.0.0/16", // link-local
              "172.16.0.0/12", // private
              "192.0.0.0/24", // protocols
              "192.0.2.0/24", // documentation
              "192.88.99.0/24", // 6to4 relays
              "192.168.0.0/16", // private
              "198.18.0.0/15", // benchmarks
              "198.51.100.0/24", // documentation
              "203.0.113.0/24", // documentation
              "224.0.0.0/3", // multicast, reserved, broadcast
              "2001::/23", // protocols, such as Teredo
              "2001:db8::/32", // documentation
              "2002::/16", // 6to4
              "3fff::/20") // documentation
          .map(AddressRange::parse)
          .toList();

  private PublicAddresses() {}

  public static boolean isPublic(InetAddress address) {
    if (TRANSLATED.contains(address)) {
      return isPublic(lastFourBytesOf(address));
    }
    // The rest of IPv6 holds loopback, local, multicast and mapped addresses.
    return (address.getAddress().length == IPV4_BYTES || GLOBAL_UNICAST.contains(address))
        && SPECIAL.stream().noneMatch(range -> range.contains(address));
  }

  private static InetAddress lastFourBytesOf(InetAddress address) {
    byte[] bytes = address.getAddress();
    try {
      return InetAddress.getByAddress(
          Arrays.copyOfRange(bytes, bytes.length - IPV4_BYTES, bytes.length));
    } catch (UnknownHostException e) {
      throw new IllegalStateException("any four bytes are an address", e);
    }
  }
}
