package grapevine.benchmark.evening;

import grapevine.benchmark.http.FrontEndAddress;
import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import java.io.IOException;
import java.io.StringReader;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster in a data directory, run by the scripts of one git clone. Closing this object, or
 * exiting this program, stops the processes that it started and deletes the directory if it is
 * temporary. Thread-safe.
 */
final class Cluster implements AutoCloseable {
  static final Path PROJECT = Path.of(System.getProperty("grapevine.project", "."));
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
  private static final String SIZES_FILE = "evening.json";
  private static final int STAND_IN_PORT_OFFSET = 50;
  private static final long COMMAND_MINUTES_MAX = 60;

  private final Path clone;
  private final Path data;
  private final boolean isKept;

  /** Null for the separate processes of launch.sh. */
  final ServeMachines machines;

  private List<FrontEndAddress> machineAddresses;
  private Process command;
  private StripeStandInProcess standIn;
  private boolean isStartedHere;
  private boolean isEnded;

  /**
   * @param kept null for a temporary directory
   * @param machineCount 0 for launch.sh, which a release without {@code serve} uses in any case
   * @param prefix as in {@link ServeMachines}
   */
  Cluster(Path clone, Path kept, int machineCount, List<String> prefix) throws IOException {
    this.clone = clone.toAbsolutePath();
    isKept = kept != null;
    data = isKept ? kept.toAbsolutePath() : Files.createTempDirectory("grapevine-evening");
    boolean isServed = machineCount > 0 && Files.isDirectory(clone.resolve("serve"));
    machines = isServed ? new ServeMachines(this.clone, data, machineCount, prefix) : null;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  /** Fills the directory, unless an earlier run has done that. */
  void prepare(SyntheticCountry country) throws IOException {
    Path sizesFile = data.resolve(SIZES_FILE);
    if (machines == null && Files.exists(sizesFile)) {
      DataSetSizes sizes = Json.read(Files.readAllBytes(sizesFile), DataSetSizes.class);
      if (!sizes.equals(country.sizes)) {
        throw new IOException(
            data
                + " was prepared with "
                + sizes.asOptions()
                + ": give the same, or another --data");
      }
      return;
    }
    try (Stream<Path> files = Files.list(Files.createDirectories(data))) {
      if (files.findAny().isPresent()) {
        throw new IOException(
            data + " is neither empty nor prepared for this run: choose another --data");
      }
    }
    run(script("grapevine", "build"));
    Path work = Files.createDirectory(data.resolve("preparing"));
    Path backup = work.resolve("backup.db");
    Report.say("writing " + country.sizes.asOptions());
    writeBackup(country, work.resolve("database"), backup);
    if (machines == null) {
      restoreForLauncher(backup, work);
      Files.write(sizesFile, Json.bytes(country.sizes));
    } else {
      restoreForMachines(backup, work);
    }
    delete(work);
  }

  private void restoreForLauncher(Path backup, Path work) throws IOException {
    Report.say("restoring that for three replica managers");
    Path restored = work.resolve("restored");
    run(script("grapevine", "restore", backup, "--data", restored));
    for (String name : List.of("rm1", "rm2", "rm3", "cluster.conf")) {
      Files.move(restored.resolve(name), data.resolve(name));
    }
  }

  private void restoreForMachines(Path backup, Path work) throws IOException {
    Report.say("restoring that for the first machine");
    run(script("grapevine", "serve", "--help")); // builds it, which is no part of the start
    // Only its owner can read a temporary file.
    Path key = Files.createTempFile(work, "cluster", ".key");
    Files.writeString(key, UUID.randomUUID() + "-" + UUID.randomUUID());
    Path first = machines.first();
    run(
        script(
            "grapevine",
            "restore",
            backup,
            "--data",
            first,
            "--replicas",
            1,
            "--cluster-key",
            key));
  }

  /** Call it before {@link #start}. Webhooks would slow later runs, so none can use this data. */
  synchronized StripeStandInProcess startStandIn(int port, int frontEnds) throws IOException {
    if (!processes().isEmpty()) {
      throw new IOException("a cluster runs in " + data + ": stop it, or choose another --data");
    }
    useUp();
    standIn =
        new StripeStandInProcess(
            data,
            port + STAND_IN_PORT_OFFSET,
            machines == null ? addresses(port, frontEnds) : machines.frontEnds(port));
    return standIn;
  }

  /** No later run can use this data. */
  void useUp() throws IOException {
    Files.deleteIfExists(data.resolve(SIZES_FILE));
  }

  /** The size of each member's database, with its write-ahead log. */
  Map<String, Long> databaseBytes() {
    Map<String, Long> bytes = new TreeMap<>();
    for (String member : List.of("rm1", "rm2", "rm3")) {
      for (String file : List.of("replica.db", "replica.db-wal")) {
        bytes.merge(member, data.resolve(member).resolve(file).toFile().length(), Long::sum);
      }
    }
    return bytes;
  }

  /** Returns how many seconds the start took; null if the cluster runs already. */
  Double start(int port, int frontEnds) throws IOException {
    if (!processes().isEmpty()) {
      Report.say("using the cluster that runs in " + data);
      return null;
    }
    Report.say("starting the cluster");
    synchronized (this) {
      isStartedHere = true;
    }
    long began = System.nanoTime();
    List<Object> arguments = new ArrayList<>(List.of("--no-demo"));
    if (standIn != null) {
      arguments.addAll(standIn.launchOptions());
    }
    if (machines == null) {
      arguments.addAll(List.of("--detach", "--data", data, "--port", port, frontEnds, 3, 0));
      run(script("launch.sh", arguments.toArray()));
    } else {
      machineAddresses = machines.frontEnds(port);
      machines.start(port, arguments);
    }
    return (System.nanoTime() - began) / 1e9;
  }

  /** The processes that run now, by name. */
  List<ClusterProcess> processes() throws IOException {
    return machines == null ? ClusterProcess.allIn(data.resolve("run")) : machines.processes();
  }

  List<FrontEndAddress> frontEnds() throws IOException {
    if (machines != null) {
      return machineAddresses;
    }
    Properties settings = new Properties();
    settings.load(new StringReader(Files.readString(data.resolve("cluster.conf"))));
    return addresses(
        Integer.parseInt(settings.getProperty("port")),
        Integer.parseInt(settings.getProperty("frontends")));
  }

  static List<FrontEndAddress> addresses(int port, int frontEnds) {
    return IntStream.range(0, frontEnds)
        .mapToObj(i -> FrontEndAddress.parse("http://127.0.0.1:" + (port + i)))
        .toList();
  }

  ClusterKey key() throws IOException {
    return ClusterKey.read((machines == null ? data : machines.first()).resolve("cluster.key"));
  }

  private void writeBackup(SyntheticCountry country, Path database, Path backup)
      throws IOException {
    Path jar = clone.resolve("replica/target/grapevine-replica.jar");
    Path source = PROJECT.resolve("benchmark/evening/WriteBackup.java");
    Process writer =
        begin(
            command(
                JAVA,
                "-Xms2g",
                "-Xmx2g",
                "-XX:+UseParallelGC",
                "-cp",
                jar,
                source,
                database,
                backup));
    String level = writer.inputReader(StandardCharsets.UTF_8).readLine();
    if (level != null) {
      new OrderHistoryGenerator(country, Integer.parseInt(level), writer.getOutputStream())
          .write(System.currentTimeMillis());
    }
    await(writer, source.toString());
    delete(database);
  }

  private ProcessBuilder script(String name, Object... arguments) {
    return command(clone.resolve(name), arguments).redirectOutput(Redirect.DISCARD);
  }

  static ProcessBuilder command(Path program, Object... arguments) {
    Stream<Object> words = Stream.concat(Stream.of(program), Stream.of(arguments));
    return new ProcessBuilder(words.map(Object::toString).toList()).redirectError(Redirect.INHERIT);
  }

  private void run(ProcessBuilder builder) throws IOException {
    await(begin(builder), String.join(" ", builder.command()));
  }

  private synchronized Process begin(ProcessBuilder builder) throws IOException {
    if (isEnded) {
      throw new IOException("interrupted");
    }
    command = builder.start();
    return command;
  }

  private static void await(Process process, String what) throws IOException {
    if (!hasEnded(process) || process.exitValue() != 0) {
      throw new IOException(what + " has failed");
    }
  }

  private static boolean hasEnded(Process process) {
    try {
      return process.waitFor(COMMAND_MINUTES_MAX, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public synchronized void close() {
    if (isEnded) {
      return;
    }
    isEnded = true;
    try {
      if (command != null) {
        command.destroy();
        hasEnded(command);
      }
      if (standIn != null) {
        standIn.close();
      }
      if (machines != null) {
        machines.stop();
      } else if (isStartedHere) {
        await(script("launch.sh", "--stop", "--data", data).start(), "launch.sh --stop");
      }
      if (!isKept) {
        delete(data);
      }
    } catch (IOException e) {
      Report.say("cannot clean up " + data + ": " + e.getMessage());
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
