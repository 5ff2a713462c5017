package grapevine.benchmark.evening;

import grapevine.benchmark.http.FrontEndAddress;
import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The separate processes of launch.sh: three replica managers, and front ends. A later run can use
 * the same data, and also a cluster that already runs there. Thread-safe.
 */
@NullMarked
final class LaunchedCluster extends Cluster {
  private volatile boolean isStartedHere;

  LaunchedCluster(Path clone, @Nullable Path kept) throws IOException {
    super(clone, kept);
  }

  @Override
  boolean isPrepared(DataSetSizes wanted) throws IOException {
    if (!Files.exists(sizesFile())) {
      return false;
    }
    DataSetSizes sizes = Json.read(Files.readAllBytes(sizesFile()), DataSetSizes.class);
    if (!sizes.equals(wanted)) {
      throw new IOException(
          data + " was prepared with " + sizes.asOptions() + ": give the same, or another --data");
    }
    return true;
  }

  @Override
  void restore(Path backup, DataSetSizes sizes, Path work) throws IOException {
    Report.say("restoring that for three replica managers");
    Path restored = work.resolve("restored");
    runRestore(backup, "--data", restored);
    for (String name : List.of("rm1", "rm2", "rm3", "cluster.conf")) {
      Files.move(restored.resolve(name), data.resolve(name));
    }
    Files.write(sizesFile(), Json.bytes(sizes));
  }

  @Override
  List<FrontEndAddress> plannedFrontEnds(int port, int frontEnds) {
    return addresses(port, frontEnds);
  }

  @Override
  void startProcesses(int port, int frontEnds, List<Object> options) throws IOException {
    isStartedHere = true;
    List<Object> arguments = new ArrayList<>(options);
    arguments.addAll(List.of("--detach", "--data", data, "--port", port, frontEnds, 3, 0));
    run(script("launch.sh", arguments.toArray()));
  }

  @Override
  List<ClusterProcess> processes() throws IOException {
    return ClusterProcess.allIn(data.resolve("run"));
  }

  @Override
  List<FrontEndAddress> frontEnds() throws IOException {
    Properties settings = new Properties();
    settings.load(new StringReader(Files.readString(data.resolve("cluster.conf"))));
    return addresses(
        Integer.parseInt(settings.getProperty("port")),
        Integer.parseInt(settings.getProperty("frontends")));
  }

  @Override
  ClusterKey key() throws IOException {
    return ClusterKey.read(data.resolve("cluster.key"));
  }

  @Override
  void stop() throws IOException {
    if (isStartedHere) {
      await(script("launch.sh", "--stop", "--data", data).start(), "launch.sh --stop");
    }
  }
}
