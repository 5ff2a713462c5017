package grapevine.client.command;

import grapevine.api.Request;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** The option --cluster-key, which operators can use instead of logging in. */
final class OptionalClusterKeyOption {
  @Option(
      names = "--cluster-key",
      paramLabel = "FILE",
      description = "The cluster's key, instead of logging in as an operator.")
  private Path clusterKey;

  boolean isGiven() {
    return clusterKey != null;
  }

  /** Adds the key's credential, if the option was given. */
  Request authorise(Request request) {
    return read().apply(request);
  }

  /** Reads the key now, and returns what adds its credential. */
  UnaryOperator<Request> read() {
    if (clusterKey == null) {
      return request -> request;
    }
    return credentialOf(clusterKey);
  }

  static UnaryOperator<Request> credentialOf(Path keyFile) {
    String credential = ClusterKeyOption.read(keyFile).linkCredential();
    return request -> request.withCredential(credential);
  }
}
