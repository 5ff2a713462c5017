package grapevine.client.command;

import grapevine.client.json.Codec;
import grapevine.common.security.ClusterKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code grapevine credential}: prints the bearer token for a replica manager's own endpoints. The
 * token is derived from the cluster key but does not reveal it.
 */
@Command(
    name = "credential",
    description = "Print the bearer token for the replica managers' own endpoints.",
    footerHeading = "%nExample:%n",
    footer = {
      "  curl -X PUT -H 'Content-Type: application/json' -d '{\"status\":\"OFFLINE\"}' \\",
      "    -H \"Authorization: Bearer $(grapevine credential --cluster-key data/cluster.key)\" \\",
      "    http://127.0.0.1:8180/admin/status"
    })
final class CredentialCommand extends BaseCommand {

  @Mixin private ClusterKeyOption clusterKey;

  @Option(
      names = "--metrics",
      description = "Print the token that opens /metrics, also of front ends, and nothing else.")
  private boolean isForMetrics;

  @Option(names = "--json", description = "Print it as {\"credential\": ...}.")
  private boolean json;

  @Override
  public Integer call() {
    ClusterKey key = clusterKey.read();
    String credential = isForMetrics ? key.metricsCredential() : key.linkCredential();
    screen().line(json ? Codec.write("credential", credential) : credential);
    return 0;
  }
}
