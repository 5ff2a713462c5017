package grapevine.serve.join;

import grapevine.common.HostPort;
import grapevine.common.machine.JoinCode;
import grapevine.common.machine.MachineSettings;
import grapevine.common.tls.ReplicaCaller;
import grapevine.replica.endpoint.MachineEndpoint;
import grapevine.replica.member.MemberClient;
import grapevine.replica.start.ClusterJoin;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.host.StoredOptions;
import grapevine.serve.https.StartChecks;
import grapevine.serve.join.MachineAdmission.Request;
import grapevine.serve.join.MachineAdmission.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Exchanges a code for the cluster key, on the new machine. All checks come before the step that
 * uses the code up. The replica manager copies the data when it starts.
 */
public record MachineJoin(ShopDirectory directory, JoinCode code) {
  /** Longer than the members take to agree, or to give up. */
  private static final Duration PATIENCE = Duration.ofSeconds(45);

  private static final int CONNECT_MILLIS = 5_000;

  private record DryRun(HostPort member, Response response) {}

  /** Saves the key, and returns this machine's settings. */
  public MachineSettings run(Map<String, String> givenOptions) throws IOException {
    Path data = directory.replica(new MachineSettings(code.number(), null, Map.of()));
    String incarnation =
        ClusterJoin.wantedIncarnation(
            Files.createDirectories(data), ClusterJoin::randomIncarnation);
    DryRun dryRun = dryRun(incarnation);
    Response shop = dryRun.response;
    String members =
        shop.members().stream().map(each -> "http://" + each).collect(Collectors.joining(","));
    MachineSettings settings =
        new MachineSettings(code.number(), shop.site(), shop.options())
            .with(givenOptions)
            .with(Map.of(StoredOptions.JOIN, members));
    StartChecks.requireFreePorts(settings, Set.of());
    Optional<String> ownHost = settings.ownHost();
    if (ownHost.isPresent()) {
      StartChecks.requireNameLeadsHere(ownHost.get(), settings, shop.clusterId(), false);
    }
    shop.members().forEach(member -> requireReachable(HostPort.parse(member)));
    // The member calls back at this port before it agrees.
    try (ServerSocket port = new ServerSocket()) {
      HostPort listen = settings.replicaListen();
      port.setReuseAddress(true);
      port.bind(new InetSocketAddress(listen.host(), listen.port()));
      Request request = new Request(code.text(), incarnation, settings.replicaAddress().toString());
      directory.saveKey(Objects.requireNonNull(ask(dryRun.member, request).clusterKey()));
    } catch (ReplicaCaller.Refused e) {
      throw new ServeFailure(String.valueOf(e.getMessage()));
    }
    return settings;
  }

  /** The shared name can also lead to a dead machine, or to this one. */
  private DryRun dryRun(String incarnation) {
    List<String> problems = new ArrayList<>();
    for (URI url : MemberClient.everyAddressOf(code.cluster().uri("http", "/"))) {
      HostPort member = HostPort.of(url);
      try {
        return new DryRun(member, ask(member, new Request(code.text(), incarnation, null)));
      } catch (ReplicaCaller.Refused e) {
        throw new ServeFailure(String.valueOf(e.getMessage()));
      } catch (IOException e) {
        problems.add(member + ": " + e.getMessage());
      }
    }
    throw new ServeFailure(
        "The shop does not answer at %s (%s). Check that it runs, and that its firewall lets this machine reach that port."
            .formatted(code.cluster(), String.join("; ", problems)));
  }

  private Response ask(HostPort member, Request request) throws IOException {
    return ReplicaCaller.invited(code.invitation(), PATIENCE)
        .post(member, MachineEndpoint.JOIN, request, Response.class);
  }

  private static void requireReachable(HostPort member) {
    InetSocketAddress address = new InetSocketAddress(member.host(), member.port());
    String again = " Then run this command again; the code is still valid.";
    if (address.isUnresolved()) {
      throw new ServeFailure(
          member.host()
              + " has no DNS record. Add an A record for it with that machine's address."
              + again);
    }
    try (Socket socket = new Socket()) {
      socket.connect(address, CONNECT_MILLIS);
    } catch (IOException e) {
      throw new ServeFailure(
          "%s does not answer at %s (%s). Check its DNS record, that it runs, and that its firewall allows port %d.%s"
              .formatted(
                  member.host(),
                  address.getAddress().getHostAddress(),
                  e.getMessage(),
                  member.port(),
                  again));
    }
  }
}
