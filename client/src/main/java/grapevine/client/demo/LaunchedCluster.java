package grapevine.client.demo;

import grapevine.api.GrapevineException;
import grapevine.client.json.JsonCodec;
import grapevine.common.security.ClusterKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A cluster of processes on this machine, started by {@code launch.sh} in a folder of its own. */
public final class LaunchedCluster implements DemoCluster, AutoCloseable {
  private static final long LAUNCH_SECONDS_MAX = 600;
  private static final long END_SECONDS_MAX = 10;

  /** A process as {@code launch.sh --status --json} lists it. */
  private record ListedProcess(String name, String kind, String url, long pid) {}

  private final Path launcher;
  private final Path data;
  private final String port;
  private final List<String> frontEnds = new ArrayList<>();

  /**
   * @param launcher the path of {@code launch.sh}
   * @param data the cluster's directory; everything in it is deleted
   * @param port the first port of the front ends
   */
  public LaunchedCluster(Path launcher, Path data, int port) {
    this.launcher = launcher;
    this.data = data;
    this.port = Integer.toString(port);
  }

  /** Starts the cluster and waits until all processes are ready. */
  public void start() {
    run("--detach", "--fresh", "--port", port, "2", "3", "0");
    for (ListedProcess process : processes()) {
      if (process.kind().equals("frontend")) {
        frontEnds.add(process.url());
      }
    }
  }

  @Override
  public List<String> frontEnds() {
    return List.copyOf(frontEnds);
  }

  @Override
  public String credential() {
    try {
      return ClusterKey.read(data.resolve("cluster.key")).linkCredential();
    } catch (IOException e) {
      throw new DemoFailed("The cluster's key cannot be read: " + e.getMessage());
    }
  }

  @Override
  public Path folder() {
    return data.resolve("people");
  }

  @Override
  public void kill(String replicaManager) {
    for (ListedProcess process : processes()) {
      if (process.name().equals(replicaManager)) {
        end(process.pid());
        return;
      }
    }
    throw new DemoFailed(replicaManager + " is not running");
  }

  private static void end(long pid) {
    ProcessHandle process =
        ProcessHandle.of(pid)
            .orElseThrow(() -> new DemoFailed("Process " + pid + " is not running"));
    process.destroyForcibly();
    try {
      process.onExit().get(END_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      throw DemoFailed.interrupted();
    } catch (java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException e) {
      throw new DemoFailed("Process " + pid + " did not end");
    }
  }

  @Override
  public void bringBack(String replicaManager) {
    // launch.sh only starts the missing processes.
    run("--detach");
  }

  @Override
  public void close() {
    if (Files.exists(data.resolve("cluster.conf"))) {
      run("--stop");
    }
  }

  private ListedProcess[] processes() {
    String status = run("--status", "--json");
    try {
      return JsonCodec.read(status, ListedProcess[].class);
    } catch (GrapevineException e) {
      throw new DemoFailed("launch.sh --status --json said: " + status);
    }
  }

  private String run(String... arguments) {
    List<String> command = new ArrayList<>(List.of(launcher.toString(), "--data", data.toString()));
    command.addAll(List.of(arguments));
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!process.waitFor(LAUNCH_SECONDS_MAX, TimeUnit.SECONDS) || process.exitValue() != 0) {
        process.destroy();
        throw new DemoFailed(String.join(" ", command) + " failed: " + out.strip());
      }
      return out;
    } catch (IOException e) {
      throw new DemoFailed(launcher + " cannot be run: " + e.getMessage());
    } catch (InterruptedException e) {
      throw DemoFailed.interrupted();
    }
  }
}
