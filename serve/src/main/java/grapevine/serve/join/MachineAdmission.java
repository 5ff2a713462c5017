package grapevine.serve.join;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.HostPort;
import grapevine.common.machine.JoinCode;
import grapevine.common.machine.MachineSettings;
import grapevine.common.security.ClusterKey;
import grapevine.common.tls.ClusterTls;
import grapevine.protocol.Member;
import grapevine.replica.endpoint.MachineEndpoint.Refused;
import grapevine.replica.member.MemberClient;
import grapevine.replica.member.MemberListResponse;
import grapevine.serve.host.StoredOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a new machine in. It gets the cluster key only after the members have agreed on its join
 * (R17). They agree on one incarnation for a name, and a name is never invited twice, so a code
 * works once even if it is used at two machines at the same moment.
 */
public record MachineAdmission(
    MachineSettings settings, Path keyFile, ClusterKey key, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(MachineAdmission.class);
  private static final int CONNECT_MILLIS = 5_000;
  private static final String NEW_CODE =
      " Run 'grapevine cluster add-machine' on a machine of the shop to get a new one.";

  /**
   * When the shop was restored, in milliseconds. It is stored like an option. An earlier code may
   * have been used by a machine that the restored shop no longer knows.
   */
  public static final String CODES_FROM = "--codes-from";

  /** The options that must be the same on all machines, and name no file. */
  private static final Set<String> SHARED_OPTIONS =
      Set.of(
          StoredOptions.ACME_DIRECTORY,
          StoredOptions.HTTP_PORT,
          CODES_FROM,
          StoredOptions.OLD_NAMES,
          "--stripe-url",
          "--postcodes-url",
          "--trusted-proxy",
          "--fan-out",
          "--no-expiry");

  /**
   * @param address of the new replica manager; null for a dry run, which does not use the code up
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Request(String code, String incarnation, @Nullable String address) {
    @Override
    public String toString() {
      return "request to join at " + address;
    }
  }

  /**
   * @param members the addresses of the active members
   * @param clusterKey the text of the key file; null after a dry run
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Response(
      String clusterId,
      @Nullable String site,
      Map<String, String> options,
      List<String> members,
      @Nullable String clusterKey) {
    @Override
    public String toString() {
      return "admission to cluster " + clusterId;
    }
  }

  public Response answer(Request request, MemberListResponse members) throws Refused {
    String name = invitedName(request, members);
    String keyText = request.address == null ? null : admit(name, request, request.address);
    Map<String, String> options = new TreeMap<>(settings.options());
    options.keySet().retainAll(SHARED_OPTIONS);
    if (settings.site() != null) {
      settings
          .option(MachineSettings.PORT)
          .ifPresent(port -> options.put(MachineSettings.PORT, port));
    }
    List<String> addresses =
        members.members().stream()
            .filter(member -> member.state() == Member.State.ACTIVE)
            .map(MemberListResponse.Entry::address)
            .toList();
    return new Response(key.clusterId(), settings.site(), options, addresses, keyText);
  }

  private String invitedName(Request request, MemberListResponse members) throws Refused {
    JoinCode code;
    try {
      code = JoinCode.parse(String.valueOf(request.code));
    } catch (IllegalArgumentException e) {
      throw new Refused(String.valueOf(e.getMessage()));
    }
    if (!code.isFrom(key)) {
      throw new Refused("This code is damaged, or belongs to another shop." + NEW_CODE);
    }
    MachineSettings invited = settings.withNumber(code.number());
    for (MemberListResponse.Entry member : members.members()) {
      // A machine that was interrupted may ask again, until it has become active.
      boolean isRetry =
          member.state() == Member.State.JOINING
              && member.incarnation().equals(request.incarnation);
      if (member.name().equals(invited.replicaManager()) && !isRetry) {
        throw new Refused(
            "This code has been used: " + invited.label() + " has already joined." + NEW_CODE);
      }
    }
    if (code.isOlderThan(settings.option(CODES_FROM).map(Long::parseLong).orElse(0L))) {
      throw new Refused("This code was made before the shop was restored." + NEW_CODE);
    }
    if (code.isExpired(clock.millis())) {
      throw new Refused("This code has expired." + NEW_CODE);
    }
    return invited.replicaManager();
  }

  private String admit(String name, Request request, String address) throws Refused {
    requireReachable(address);
    try {
      String keyText = Files.readString(keyFile);
      new MemberClient(ClusterTls.ofOperator(key))
          .join(settings.localReplica().uri("http", "/"), name, request.incarnation, address);
      LOG.info("{} at {} has used its code, and gets the cluster key", name, address);
      return keyText;
    } catch (IOException e) {
      throw new Refused("The shop cannot add a machine now: " + e.getMessage());
    }
  }

  /** A member that nobody can call would never become active, and would hold up erasures. */
  private void requireReachable(String address) throws Refused {
    try (Socket socket = new Socket()) {
      HostPort target = HostPort.parse(address);
      socket.connect(new InetSocketAddress(target.host(), target.port()), CONNECT_MILLIS);
    } catch (IOException | IllegalArgumentException e) {
      throw new Refused(
          "%s cannot reach this machine at %s (%s). Check the DNS record, and open that port in the firewall. Then run this command again; the code is still valid."
              .formatted(settings.label(), address, e));
    }
  }
}
