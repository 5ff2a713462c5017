package grapevine.client.endtoend;

import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;

/** Fills the cluster for {@code scripts/keep-released-data.sh}. */
final class KeepReleasedData {
  private KeepReleasedData() {}

  /**
   * @param arguments a front end's URL, the cluster's key, an empty folder for sessions, and the
   *     output file for the users and the answers that they got
   */
  public static void main(String[] arguments) throws IOException {
    String credential = ClusterKey.read(Path.of(arguments[1])).linkCredential();
    SampleData town =
        new SampleData(arguments[0], Path.of(arguments[2]), credential, InstantSource.system());
    town.live();
    Files.writeString(
        Path.of(arguments[3]),
        Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(town.kept()) + "\n");
  }
}
