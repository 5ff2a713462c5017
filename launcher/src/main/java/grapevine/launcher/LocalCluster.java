package grapevine.launcher;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cluster on this machine: its data directory and the processes that use it. */
final class LocalCluster {
  private static final Path PROC = Path.of("/proc");
  private static final String ARCHIVER = "archives";
  private static final Pattern JAR =
      Pattern.compile(" -jar (.*?)/(replica|frontend)/target/grapevine-\\2\\.jar");

  final Installation installation;
  final Path data;
  final Processes processes;

  /** The processes that this run has started, and so may stop. */
  final Set<String> started = new LinkedHashSet<>();

  ClusterConfig settings;

  private final String dataOption;
  private final Processes archivers;
  private FileChannel lock;
  private Optional<String> credential = Optional.empty();

  LocalCluster(Installation installation, String given) {
    this.installation = installation;
    data = installation.workingDirectory().resolve(given).normalize();
    boolean isDefault =
        installation.isPackage()
            ? given.equals(installation.defaultData())
            : given.equals(installation.workingDirectory() + "/data");
    dataOption = isDefault ? "" : " --data " + ExternalCommandRunner.quoted(given);
    processes = new Processes(data, PROC, installation::complain);
    // A checkout keeps its archives beside its jars. A package may be read-only.
    Path archives = installation.isPackage() ? data : installation.root().resolve("target");
    archivers = new Processes(archives, PROC, installation::complain);
    readSettings();
  }

  void readSettings() {
    settings = new ClusterConfig(Processes.read(data.resolve("cluster.conf")));
  }

  boolean exists() {
    return Processes.read(data.resolve("cluster.conf")).lines().anyMatch("format=1"::equals);
  }

  /** What the user has to type to run the launcher with this option on this cluster. */
  String command(String option) {
    return installation.launcher() + " " + option + dataOption;
  }

  /** What to do about a process that does not run. */
  String remedy(String name) {
    return "restart it (%s) or remove it permanently (%s)"
        .formatted(command("--detach"), command("--retire " + name));
  }

  Path key() {
    return data.resolve("cluster.key");
  }

  void saveSettings() {
    writeWhole(data.resolve("cluster.conf"), settings.text());
  }

  /** Writes a new file and renames it, so that an interrupted write never leaves half a file. */
  static void writeWhole(Path file, String text) {
    Path next = Path.of(file + ".new");
    try {
      Files.writeString(next, text, CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new LauncherException("cannot write " + file + ": is the disk full?");
    }
  }

  /**
   * Keeps other launchers from starting or replacing processes, until {@link #unlock} or the end.
   */
  void lock() throws IOException {
    if (!tryLock()) {
      throw new LauncherException(
          "another " + installation.name() + " is changing the cluster in " + data);
    }
  }

  boolean tryLock() throws IOException {
    lock = FileChannel.open(data.resolve("run/lock"), CREATE, WRITE);
    if (lock.tryLock() == null) {
      lock.close();
    }
    return lock.isOpen();
  }

  void unlock() throws IOException {
    lock.close();
  }

  /**
   * Names the cluster's present run, which lasts from a start with no process running until it is
   * stopped. Empty if there is none.
   */
  String runId() {
    return Processes.read(runIdFile());
  }

  void beginRun() {
    writeWhole(runIdFile(), UUID.randomUUID() + "\n");
  }

  void endRun() throws IOException {
    Files.deleteIfExists(runIdFile());
  }

  private Path runIdFile() {
    return data.resolve("run/id");
  }

  void refuseBusyPort(String name) throws IOException {
    if (isListening(name)) {
      String reason =
          "port %s, needed by %s, is used by another program; choose other ports with --port"
              .formatted(settings.port(name), name);
      Files.writeString(processes.log(name), reason + "\n", CREATE, APPEND);
      throw new LauncherException(reason + " (log: " + processes.log(name) + ")");
    }
  }

  void start(String name) throws IOException {
    start(name, installation.root());
  }

  void start(String name, Path release) throws IOException {
    // For tests: further options of the replica managers.
    String more =
        ClusterConfig.isReplica(name)
            ? System.getenv().getOrDefault("GRAPEVINE_REPLICA_OPTIONS", "")
            : "";
    List<String> options = more.isBlank() ? List.of() : List.of(more.strip().split("\\s+"));
    started.add(name);
    processes.start(
        name,
        withCompiler(),
        withArchives(),
        release.resolve("grapevine"),
        settings.arguments(name, data),
        options);
  }

  /** The command that runs {@code ./grapevine} with these arguments. */
  ProcessBuilder grapevine(Object... arguments) {
    return ExternalCommandRunner.command(
        withArchives(), installation.root().resolve("grapevine"), List.of(arguments));
  }

  /** Makes the class archives in the background, unless they would be of no use. */
  void startArchiver() throws IOException {
    boolean isUsed = System.getenv("GRAPEVINE_JAVA_OPTS") == null;
    if ((installation.isPackage() ? hasOwnArchives() : isUsed) && !archivers.isRunning(ARCHIVER)) {
      List<String> nice =
          ExternalCommandRunner.has("nice") ? List.of("nice", "-n", "19") : List.of();
      archivers.start(
          ARCHIVER, withArchives(), nice, installation.root().resolve("scripts/class-archives.sh"));
    }
  }

  void stop(Collection<String> names) throws IOException {
    archivers.stop(List.of(ARCHIVER));
    processes.stop(List.copyOf(names));
  }

  boolean isListening(String name) {
    return LocalHttp.isListening(settings.port(name));
  }

  /** With full disks a front end is not ready, but it shows the orders, so it has started. */
  boolean isServing(String frontEnd) {
    String url = settings.url(frontEnd);
    return processes.isRunning(frontEnd)
        && (LocalHttp.get(url + "/readyz").isPresent() || ClusterView.at(url).isAnyOverloaded());
  }

  Optional<String> listeningReplica(List<String> names) {
    return processes.running(names).stream().filter(this::isListening).findFirst();
  }

  /** Empty if the command that prints it has failed. */
  Optional<String> credential() {
    if (credential.isEmpty()) {
      try {
        credential =
            Optional.of(
                ExternalCommandRunner.output(grapevine("credential", "--cluster-key", key())));
      } catch (LauncherException | IOException failed) {
        return Optional.empty();
      }
    }
    return credential;
  }

  /** The view of each front end that listens. */
  Map<String, ClusterView> views() {
    Map<String, ClusterView> views = new TreeMap<>();
    for (String name : processes.running(settings.frontEnds())) {
      if (isListening(name)) {
        views.put(name, ClusterView.at(settings.url(name)));
      }
    }
    return views;
  }

  /** The directory of the release that a running process was started from. */
  Optional<Path> releaseOf(String name) {
    return processes
        .find(name)
        .flatMap(process -> process.info().commandLine())
        .map(JAR::matcher)
        .filter(Matcher::find)
        .map(jar -> Path.of(jar.group(1)));
  }

  List<String> runningFrom(Path release) {
    return processes.known().stream()
        .filter(name -> releaseOf(name).equals(Optional.of(release)))
        .toList();
  }

  /** The variable is set when somebody else makes the archives, as a system service does. */
  private boolean hasOwnArchives() {
    return installation.isPackage()
        && System.getenv().getOrDefault("GRAPEVINE_ARCHIVES", "").isEmpty();
  }

  /**
   * Java's second compiler, and the profiling for it, take over a third of the processor time of a
   * start. A demo whose processes wait for the cores never earns that back.
   */
  private List<String> withCompiler() {
    boolean isCrowded = settings.processes().size() > Runtime.getRuntime().availableProcessors();
    return settings.hasDemo() && isCrowded
        ? List.of("sh", "-c", "export GRAPEVINE_JIT=\"${GRAPEVINE_JIT:-$0}\"; exec \"$@\"", "quick")
        : List.of();
  }

  private List<String> withArchives() {
    return hasOwnArchives()
        ? List.of("sh", "-c", "export GRAPEVINE_ARCHIVES=\"$0\"; exec \"$@\"", data + "/archives")
        : List.of();
  }
}
