package grapevine.serve.https;

import grapevine.common.HostPort;
import grapevine.common.net.PublicAddresses;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether a host name leads here, by calling port 80 at each of its addresses as the
 * authority will. This costs nothing, whereas the authority limits failed orders.
 *
 * @param isReachable whether at least one address leads here, or may do so
 * @param leadsToOtherShop whether a Grapevine with another cluster key answers at an address
 * @param advice says which DNS records are wrong; empty if none is
 */
public record NameCheck(boolean isReachable, boolean leadsToOtherShop, String advice) {
  private static final int PATIENCE_MILLIS = 3_000;
  private static final int ADDRESSES_MAX = 16;

  /**
   * @param shop the cluster's id
   * @param machine the label of the machine that must answer; empty if any of the shop's will do
   */
  public static NameCheck of(String host, int port, String shop, String machine) {
    List<InetAddress> own = ownAddresses();
    List<InetAddress> addresses;
    try {
      addresses =
          Stream.of(InetAddress.getAllByName(host))
              .sorted(Comparator.comparing(InetAddress::getHostAddress))
              .limit(ADDRESSES_MAX)
              .toList();
    } catch (UnknownHostException e) {
      return new NameCheck(
          false,
          false,
          "%s has no DNS record. Add an A record for it with %s. A new record can take some minutes to work."
              .formatted(host, describe(own)));
    }
    boolean isReachable = false;
    boolean leadsToOtherShop = false;
    List<String> wrong = new ArrayList<>();
    for (InetAddress address : addresses) {
      String place = address.getHostAddress();
      Optional<String> answer = whoAnswers(new HostPort(place, port));
      if (answer.isEmpty()) {
        // Some routers forward the port from outside, but not from their own network.
        isReachable |=
            PublicAddresses.isPublic(address) && own.stream().noneMatch(PublicAddresses::isPublic);
        wrong.add(place + ", where nothing answers on port " + port);
      } else if (answer.get().isEmpty()) {
        wrong.add(place + ", where another web server answers");
      } else if (!answer.get().startsWith(HttpPort.identity(shop, ""))) {
        leadsToOtherShop = true;
        wrong.add(place + ", where another Grapevine shop answers");
      } else if (!machine.isEmpty() && !answer.get().equals(HttpPort.identity(shop, machine))) {
        wrong.add(place + ", which is another machine of this shop");
      } else {
        isReachable = true;
      }
    }
    String remedy =
        wrong.size() < addresses.size()
            ? "Start the machine there, or delete that DNS record."
            : "Change its DNS record to " + describe(own) + ".";
    String advice = "%s points to %s. %s".formatted(host, String.join(", and to ", wrong), remedy);
    return new NameCheck(isReachable, leadsToOtherShop, wrong.isEmpty() ? "" : advice);
  }

  /** Whether a machine of this shop answers at any address of the name. */
  public static boolean isAnswering(String host, int port, String shop) {
    try {
      return Stream.of(InetAddress.getAllByName(host))
          .limit(ADDRESSES_MAX)
          .flatMap(address -> whoAnswers(new HostPort(address.getHostAddress(), port)).stream())
          .anyMatch(identity -> identity.startsWith(HttpPort.identity(shop, "")));
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /** Empty if nothing answers, and an empty text if it is not Grapevine. */
  private static Optional<String> whoAnswers(HostPort address) {
    try {
      HttpURLConnection connection =
          (HttpURLConnection) address.uri("http", "/").toURL().openConnection(Proxy.NO_PROXY);
      try {
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(PATIENCE_MILLIS);
        connection.setReadTimeout(PATIENCE_MILLIS);
        connection.getResponseCode();
        String identity = connection.getHeaderField(HttpPort.IDENTITY);
        return Optional.of(identity == null ? "" : identity);
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static String describe(List<InetAddress> own) {
    List<InetAddress> open = own.stream().filter(PublicAddresses::isPublic).toList();
    String list =
        (open.isEmpty() ? own : open)
            .stream().map(InetAddress::getHostAddress).collect(Collectors.joining(" or "));
    if (!open.isEmpty()) {
      return "this machine's address, " + list;
    }
    return "this machine's public address"
        + (own.isEmpty() ? "" : " (its address in the local network is " + list + ")");
  }

  private static List<InetAddress> ownAddresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
          .toList();
    } catch (SocketException e) {
      return List.of();
    }
  }
}
