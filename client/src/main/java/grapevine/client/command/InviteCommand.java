package grapevine.client.command;

import grapevine.client.json.Codec;
import grapevine.common.security.ClusterKey;
import grapevine.common.tls.Invitation;
import grapevine.common.tls.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine cluster invite}: makes the code by which one process gets a key of its own. */
@Command(
    name = "invite",
    sortOptions = false,
    description = {
      "Print a code that lets one new process into the cluster.",
      "With it, 'grapevine cluster accept' on the new machine gets a key that is for this process"
          + " only. So the cluster's own key need not leave this machine."
    },
    footerHeading = "%nExample:%n",
    footer = "  grapevine cluster invite fe3 --cluster-key data/cluster.key")
final class InviteCommand extends BaseCommand {

  @Parameters(paramLabel = "NAME", description = "The name of the new process.")
  private String name;

  @Option(names = "--replica-manager", description = "It is a replica manager, not a front end.")
  private boolean isReplicaManager;

  @Option(
      names = "--minutes",
      defaultValue = "60",
      paramLabel = "N",
      description = "How long the code can be used (default: ${DEFAULT-VALUE}).")
  private int minutes;

  @Option(
      names = "--cluster-key",
      required = true,
      paramLabel = "FILE",
      description = "The cluster's key.")
  private Path clusterKey;

  @Option(names = "--json", description = "Print it as {\"code\": ...}.")
  private boolean json;

  @Override
  public Integer call() {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,31}")) {
      throw new UsageException("a name has 1 to 32 letters, digits, '-' and '_'");
    }
    if (minutes < 1 || minutes > Invitation.LIFETIME_MAX.toMinutes()) {
      throw new UsageException(
          "--minutes must be from 1 to " + Invitation.LIFETIME_MAX.toMinutes());
    }
    ProcessIdentity process =
        isReplicaManager ? ProcessIdentity.replicaManager(name) : ProcessIdentity.frontEnd(name);
    try {
      String code =
          Invitation.code(
              ClusterKey.read(clusterKey),
              process,
              Duration.ofMinutes(minutes),
              System.currentTimeMillis());
      String document = Codec.write("code", code);
      screen().line(json ? document : code);
      return 0;
    } catch (IOException | IllegalArgumentException e) {
      throw new UsageException("cannot use " + clusterKey + ": " + e.getMessage());
    }
  }
}
