package grapevine.serve.https;

import grapevine.common.HostPort;
import grapevine.common.machine.MachineSettings;
import grapevine.serve.host.ServeFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks ports and DNS before anything is changed, and says what to mend. */
public final class StartChecks {
  private StartChecks() {}

  /**
   * @param released ports that are not checked, such as those of processes that will be stopped
   */
  public static void requireFreePorts(MachineSettings settings, Set<Integer> released)
      throws IOException {
    String otherPort = "choose another port with --port";
    if (settings.site() == null) {
      requireFree(settings.frontEndListen(), released, otherPort);
    } else {
      String proxy =
          "run 'grapevine serve' without a name behind it, as docs/operations/https.md shows";
      requireFree(settings.frontEndListen(), released, proxy);
      requireFree(new HostPort("0.0.0.0", SiteHttps.httpPort(settings)), released, proxy);
    }
    boolean followsPort =
        settings.site() == null && settings.option(MachineSettings.ADVERTISE).isEmpty();
    requireFree(
        settings.replicaListen(),
        released,
        followsPort ? otherPort : "choose another port with --advertise HOST:PORT");
  }

  private static void requireFree(HostPort address, Set<Integer> released, String otherwise)
      throws IOException {
    if (released.contains(address.port())) {
      return;
    }
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(address.host(), address.port()));
    } catch (IOException e) {
      throw new ServeFailure(
          String.valueOf(e.getMessage()).contains("Permission denied")
              ? "This user may not listen on port %d. Run the command with sudo and --install, which sets up a service that may."
                  .formatted(address.port())
              : "Port %d is in use by another program; 'ss -ltnp sport = :%1$d' names it. Stop that program, or %s."
                  .formatted(address.port(), otherwise));
    }
  }

  /** The ports that a machine with these settings listens on. */
  public static Set<Integer> portsOf(MachineSettings settings) {
    Set<Integer> ports =
        new TreeSet<>(List.of(settings.frontEndListen().port(), settings.replicaListen().port()));
    if (settings.site() != null) {
      ports.add(SiteHttps.httpPort(settings));
    }
    return ports;
  }

  /**
   * Calls port 80 of this machine by this name.
   *
   * @param shop the cluster's id
   * @param isListening whether the machine runs already; if not, this listens for a moment
   */
  public static void requireNameLeadsHere(
      String host, MachineSettings settings, String shop, boolean isListening) throws IOException {
    int number = SiteHttps.httpPort(settings);
    NameCheck check;
    try (HttpPort port = new HttpPort(settings, shop, "")) {
      if (!isListening) {
        port.start(number);
      }
      check =
          NameCheck.of(host, number, shop, host.equals(settings.site()) ? "" : settings.label());
    }
    if (check.leadsToOtherShop()) {
      throw new ServeFailure(
          check.advice()
              + " To add this machine to that shop instead, run 'grapevine cluster add-machine' there.");
    }
    if (!check.isReachable()) {
      throw new ServeFailure(check.advice() + " Then run this command again.");
    }
    if (!check.advice().isEmpty()) {
      System.out.println("Check your DNS records: " + check.advice());
    }
  }
}
