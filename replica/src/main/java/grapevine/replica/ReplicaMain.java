package grapevine.replica;

import grapevine.common.ServerCommand;
import grapevine.common.link.NameLookups;
import grapevine.common.security.ClusterKey;
import grapevine.common.tls.ProcessIdentity;
import grapevine.replica.process.CatalogueFlags;
import grapevine.replica.process.ExitCode;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.process.ReplicaFailure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine replica}: runs one replica manager until it is told to stop or cannot go on. */
@Command(
    name = "replica",
    description = "Runs one replica manager.",
    sortOptions = false,
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "1:cannot listen on the port or read the key, or an internal error",
      "2:wrong arguments",
      "3:the disk is not the one that the peers know under this name",
      "4:storage failed: a sync did not succeed",
      "5:the database is damaged, belongs to another replica manager, or is too new",
      "6:the database is damaged, and a peer's snapshot cannot repair it",
      "7:this disk lacks records that the peers have discarded: restart it",
      "8:the other members have removed it: restart it to rejoin as a new member",
      "9:the request to join was refused or timed out: restart it to continue",
      "10:its log of forced updates is damaged: retire it, then restart it",
      "0:it was asked to leave, and has left",
      "137:killed on purpose (--chaos)",
      "143:stopped by SIGTERM, cleanly"
    })
public final class ReplicaMain extends ServerCommand {
  @Option(
      names = "--name",
      required = true,
      paramLabel = "NAME",
      description = "the name of this replica manager, such as rm1")
  private String name;

  @Option(
      names = "--listen",
      required = true,
      paramLabel = "HOST:PORT",
      description = "the address to listen on")
  private String listen;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "the data directory; only this replica manager may use it")
  private Path data;

  @Option(
      names = "--join",
      split = ",",
      paramLabel = "URL",
      description =
          "members of a running cluster to join through, such as http://10.0.0.1:7100; "
              + "ignored once the data directory has a database")
  private List<String> join = List.of();

  @Option(
      names = "--advertise",
      paramLabel = "HOST:PORT",
      description =
          "the address at which other members reach this one (default: the --listen address)")
  private String advertise;

  @Option(
      names = "--cluster-key",
      required = true,
      paramLabel = "FILE",
      description = "the key that all members share")
  private Path clusterKey;

  @Mixin private ReplicaOptions options;

  @Option(
      names = "--simulate-status",
      paramLabel = "P",
      description =
          "teaching aid: each second, report OVERLOADED or OFFLINE with this probability (0 to 1)")
  private double simulateStatus;

  @Option(
      names = "--chaos",
      description =
          "teaching aid: operators may kill this process, pause its gossip, and cut or delay its"
              + " links")
  private boolean isChaosAllowed;

  @Option(
      names = "--catalogue",
      paramLabel = "WHICH",
      description =
          "demo (invented restaurants and vouchers are shown) or none. The cluster stores it "
              + "for all members (default: what is stored; none for a new cluster)")
  private String catalogue;

  @SuppressWarnings("UnusedVariable") // that the option exists is enough for picocli
  @Option(names = "--help", usageHelp = true, description = "show this help")
  private boolean isHelpWanted;

  public static void main(String[] arguments) {
    NameLookups.forgetFailures();
    CommandLine other =
        switch (arguments.length == 0 ? "" : arguments[0]) {
          case "restore" -> commandLine(new RestoreMain());
          case "providers" -> commandLine(new ExternalApiCheckMain());
          default -> null;
        };
    System.exit(
        other == null
            ? commandLine(new ReplicaMain()).execute(arguments)
            : other.execute(Arrays.copyOfRange(arguments, 1, arguments.length)));
  }

  @Override
  public Integer call() {
    try {
      ReplicaProcess process = prepare();
      Runtime.getRuntime().addShutdownHook(new Thread(process::close, name + "-stop"));
      process.start();
      return process.awaitEnd().report(name);
    } catch (ReplicaFailure e) {
      return e.report(name);
    }
  }

  private ReplicaProcess prepare() {
    if (!ReplicaConfiguration.NAME.matcher(name).matches()) {
      throw wrong("--name must have 1 to 32 letters, digits, '-' and '_'");
    }
    if (!(simulateStatus >= 0 && simulateStatus <= 1)) {
      throw wrong("--simulate-status must be a probability from 0 to 1");
    }
    ReplicaOptions.Place place =
        new ReplicaOptions.Place(
            name,
            address("--listen", listen),
            Optional.ofNullable(advertise).map(text -> address("--advertise", text)),
            data,
            join.stream().map(this::memberUrl).toList());
    ReplicaOptions.Teaching teaching =
        new ReplicaOptions.Teaching(
            checked(() -> Optional.ofNullable(catalogue).map(CatalogueFlags::isDemo)),
            simulateStatus,
            isChaosAllowed ? Optional.of(ReplicaMain::halt) : Optional.empty());
    return checked(() -> options.process(place, teaching, this::key));
  }

  /** Ends the process like kill -9: nothing is written, and the others are not informed. */
  private static void halt() {
    Runtime.getRuntime().halt(ExitCode.KILLED.number());
  }

  private URI memberUrl(String text) {
    try {
      URI url = URI.create(text.strip());
      if ("http".equals(url.getScheme()) && url.getHost() != null && url.getPort() > 0) {
        return url;
      }
    } catch (IllegalArgumentException e) {
      // Reported below, like any other text that is not a URL.
    }
    throw wrong("--join takes URLs such as http://10.0.0.1:7100, not '" + text + "'");
  }

  private ClusterKey key() {
    try {
      return ClusterKey.read(clusterKey)
          .requireFor(ProcessIdentity.replicaManager(name).toString());
    } catch (IOException e) {
      throw new ReplicaFailure(
          ExitCode.FAILED, "cannot read the cluster key " + clusterKey + ": " + e, null);
    } catch (IllegalArgumentException e) {
      throw new ReplicaFailure(ExitCode.FAILED, e.getMessage(), null);
    }
  }
}
