package grapevine.benchmark.evening;

import grapevine.benchmark.http.FrontEndAddress;
import grapevine.common.security.ClusterKey;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster in a data directory, run by the scripts of one git clone. Closing this object, or
 * exiting this program, stops the processes that it started and deletes the directory if it is
 * temporary. Thread-safe.
 */
abstract class Cluster implements AutoCloseable {
  static final Path PROJECT = Path.of(System.getProperty("grapevine.project", "."));
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
  private static final int STAND_IN_PORT_OFFSET = 50;
  private static final long COMMAND_MINUTES_MAX = 60;

  final Path clone;
  final Path data;
  private final boolean isKept;
  private Process command;
  private StripeStandInProcess standIn;
  private boolean isEnded;
  private volatile String restoreHelp;

  Cluster(Path clone, Path kept) throws IOException {
    this.clone = clone.toAbsolutePath();
    isKept = kept != null;
    data = isKept ? kept.toAbsolutePath() : Files.createTempDirectory("grapevine-evening");
  }

  /**
   * @param kept null for a temporary directory
   * @param machineCount 0 for launch.sh
   * @param prefix as in {@link ServeMachines}
   */
  static Cluster of(Path clone, Path kept, int machineCount, List<String> prefix)
      throws IOException {
    Cluster cluster =
        machineCount > 0
            ? new ServeMachines(clone, kept, machineCount, prefix)
            : new LaunchedCluster(clone, kept);
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
    return cluster;
  }

  /** Whether an earlier run has filled the directory. Fails if it did so with other sizes. */
  abstract boolean isPrepared(DataSetSizes sizes) throws IOException;

  /** Fills the directory from a backup of these sizes. The folder {@code work} is for scratch. */
  abstract void restore(Path backup, DataSetSizes sizes, Path work) throws IOException;

  /** Where the front ends will listen after a {@link #start} with the same arguments. */
  abstract List<FrontEndAddress> plannedFrontEnds(int port, int frontEnds);

  /** Returns when the cluster takes orders. */
  abstract void startProcesses(int port, int frontEnds, List<Object> options) throws IOException;

  /** The processes that run now, by name. */
  abstract List<ClusterProcess> processes() throws IOException;

  abstract List<FrontEndAddress> frontEnds() throws IOException;

  abstract ClusterKey key() throws IOException;

  /** Stops only the processes that this object has started. */
  abstract void stop() throws IOException;

  /** Fills the directory, unless an earlier run has done that. */
  void prepare(SyntheticCountry country) throws IOException {
    if (isPrepared(country.sizes)) {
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
    restore(backup, country.sizes, work);
    delete(work);
  }

  /** Call it before {@link #start}. Webhooks would slow later runs, so none can use this data. */
  synchronized StripeStandInProcess startStandIn(int port, int frontEnds) throws IOException {
    if (!processes().isEmpty()) {
      throw new IOException("a cluster runs in " + data + ": stop it, or choose another --data");
    }
    useUp();
    standIn =
        new StripeStandInProcess(
            isPreviousRelease() ? "sk_test_" : "sk_live_standin_",
            data,
            port + STAND_IN_PORT_OFFSET,
            plannedFrontEnds(port, frontEnds));
    return standIn;
  }

  /** No later run can use this data. */
  void useUp() throws IOException {
    Files.deleteIfExists(sizesFile());
  }

  /** It marks data that a later run can use. */
  Path sizesFile() {
    return data.resolve("evening.json");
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
    long began = System.nanoTime();
    List<Object> arguments = new ArrayList<>(List.of("--no-demo"));
    if (standIn != null) {
      arguments.addAll(standIn.launchOptions());
    }
    startProcesses(port, frontEnds, arguments);
    return (System.nanoTime() - began) / 1e9;
  }

  /** Empties all caches. The front ends may refuse the first requests afterwards. */
  void restart(int port, int frontEnds) throws IOException {
    stop();
    start(port, frontEnds);
  }

  static List<FrontEndAddress> addresses(int port, int frontEnds) {
    return IntStream.range(0, frontEnds)
        .mapToObj(i -> FrontEndAddress.parse("http://127.0.0.1:" + (port + i)))
        .toList();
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
    new OrderHistoryGenerator(country, writer.getOutputStream()).write(System.currentTimeMillis());
    await(writer, source.toString());
    delete(database);
  }

  /** Restores a backup that has no list of erasures, and keeps the prepared logins valid. */
  void runRestore(Path backup, Object... options) throws IOException {
    List<Object> arguments = new ArrayList<>(List.of("restore", backup));
    arguments.addAll(List.of(options));
    if (!isPreviousRelease()) {
      arguments.addAll(List.of("--no-erasure-list", "--restore-id", StreamSubscribers.RESTORE_ID));
    }
    run(script("grapevine", arguments.toArray()));
  }

  /** That release knows fewer options of a restore, and sends a live key only to Stripe itself. */
  private boolean isPreviousRelease() throws IOException {
    if (restoreHelp == null) {
      restoreHelp = readRestoreHelp();
    }
    return !restoreHelp.contains("--no-erasure-list");
  }

  /** The output goes to a file, because reading a pipe would wait without a time limit. */
  private String readRestoreHelp() throws IOException {
    Path output = Files.createTempFile("grapevine-restore-help", ".txt");
    try {
      run(script("grapevine", "restore", "--help").redirectOutput(output.toFile()));
      return Files.readString(output);
    } finally {
      Files.delete(output);
    }
  }

  ProcessBuilder script(String name, Object... arguments) {
    ProcessBuilder script = command(clone.resolve(name), arguments);
    // The demo would give up its speed under load for a quicker start.
    script.environment().put("GRAPEVINE_JIT", "full");
    return script.redirectOutput(Redirect.DISCARD);
  }

  static ProcessBuilder command(Path program, Object... arguments) {
    Stream<Object> words = Stream.concat(Stream.of(program), Stream.of(arguments));
    return new ProcessBuilder(words.map(Object::toString).toList()).redirectError(Redirect.INHERIT);
  }

  void run(ProcessBuilder builder) throws IOException {
    await(begin(builder), String.join(" ", builder.command()));
  }

  private synchronized Process begin(ProcessBuilder builder) throws IOException {
    if (isEnded) {
      throw new IOException("interrupted");
    }
    command = builder.start();
    return command;
  }

  static void await(Process process, String what) throws IOException {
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
      stop();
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
