package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;

import grapevine.common.ShortLivedJvm;
import grapevine.frontend.FrontEndMain;
import grapevine.replica.ReplicaMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Replica managers and a front end, each in a process of its own. */
public final class ProcessCluster implements AutoCloseable {
  private static final Duration READY_MAX = Duration.ofMinutes(2);
  private static final String FRONT_END = "fe1";

  private final List<String> replicas;
  private final Path folder;
  private final Path key;
  private final TreeMap<String, Integer> ports = new TreeMap<>();
  private final TreeMap<String, Process> processes = new TreeMap<>();

  /** With three replica managers. */
  public ProcessCluster(Path folder) throws IOException {
    this(folder, 3);
  }

  /** Returns when the cluster is ready. */
  ProcessCluster(Path folder, int replicaCount) throws IOException {
    this.replicas = IntStream.rangeClosed(1, replicaCount).mapToObj(n -> "rm" + n).toList();
    this.folder = folder;
    this.key = Files.writeString(folder.resolve("cluster.key"), "ffeeddccbbaa99887766554433221100");
    findPorts();
    try {
      replicas.forEach(this::startReplica);
      startFrontEnd();
      await()
          .atMost(READY_MAX)
          .ignoreExceptions()
          .until(() -> RunningCluster.view(frontEnd()), RunningCluster::isReady);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Processes must know each other's ports before they start, so nobody can choose its own. */
  private void findPorts() {
    int base = FreePorts.base(IntStream.rangeClosed(0, replicas.size()).toArray());
    ports.put(FRONT_END, base);
    replicas.forEach(name -> ports.put(name, base + ports.size()));
  }

  private String address(String name) {
    return "127.0.0.1:" + ports.get(name);
  }

  private String addresses(Stream<String> names) {
    return names.map(name -> name + "=" + address(name)).collect(Collectors.joining(","));
  }

  private void startReplica(String name) {
    String peers = addresses(replicas.stream().filter(other -> !other.equals(name)));
    String data = folder.resolve(name).toString();
    start(name, ReplicaMain.class, "--data", data, "--peers", peers, "--catalogue", "demo");
  }

  private void startFrontEnd() {
    start(FRONT_END, FrontEndMain.class, "--replicas", addresses(replicas.stream()));
  }

  private void start(String name, Class<?> main, String... more) {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(ShortLivedJvm.FLAGS);
    command.addAll(List.of("-Xmx256m", "-cp", System.getProperty("java.class.path")));
    command.add(main.getName());
    command.addAll(List.of("--name", name, "--listen", address(name), "--cluster-key", "" + key));
    command.addAll(Arrays.asList(more));
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve(name + ".log").toFile())
              .start();
      processes.put(name, process);
    } catch (IOException e) {
      throw new IllegalStateException(name + " cannot be started", e);
    }
  }

  /** The base URL of the front end. */
  public String frontEnd() {
    return "http://" + address(FRONT_END);
  }

  /** Kills the process without warning. Returns when it has ended. */
  public void kill(String name) {
    processes.remove(name).destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    List.copyOf(processes.keySet()).forEach(this::kill);
  }
}
