package grapevine.launcher;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates the JVM class data archives that let replica managers, front ends and clients start
 * faster. Errors are not fatal: without an archive, a process only starts more slowly.
 */
public final class ClassArchives {
  private static final List<String> PARTS = List.of("replica", "frontend", "client");
  private static final int STEP_SECONDS_MAX = 300;
  private static final List<String> SHORT_LIVED =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  private static final Pattern READY =
      Pattern.compile(" (?:ready|listens) at http://([\\d.]+:\\d+)");

  /** A line of the report that serve prints last. */
  private static final Pattern SHOP_READY = Pattern.compile(" {2}orders {2}");

  /** Postcode, restaurant, two of a dish, checkout, name and address, yes. */
  private static final String TYPED =
      "DH1 3LE\n1\n1 2\nc\n\nAda\n1 North Road\n\n0191 496 0000\n\n\n\ny\n";

  private final Path root;
  private final Path work = Files.createTempDirectory("grapevine-archives");
  private final List<Process> processes = new ArrayList<>();

  private ClassArchives(Path root) throws IOException {
    this.root = root;
  }

  /**
   * The arguments are the root of the release, and the archive of each part. That of serve is
   * optional.
   */
  public static void main(String[] arguments) throws IOException {
    ShutdownSignalHandler.defer();
    ClassArchives archives = new ClassArchives(Path.of(arguments[0]));
    try {
      archives.make(Stream.of(arguments).skip(1).map(Path::of).toList());
    } catch (IOException | LauncherException e) {
      System.err.println("no class archives: " + e.getMessage());
    } finally {
      archives.processes.forEach(process -> process.destroyForcibly().onExit().join());
      ExternalCommandRunner.run(ExternalCommandRunner.command("rm", "-rf", archives.work));
    }
    ShutdownSignalHandler.exit(0);
  }

  private void make(List<Path> archives) throws IOException {
    if (Files.exists(root.resolve("release"))) {
      removeOldReleases(archives.get(0).getParent().getParent());
    }
    learnClasses();
    for (int i = 0; i < PARTS.size(); i++) {
      dump(PARTS.get(i), archives.get(i));
    }
    if (archives.size() > PARTS.size()) {
      learnClassesOfServe();
      dump("serve", archives.get(PARTS.size()));
    }
  }

  /** A package keeps the archives of the last release, which runs until it is replaced. */
  private static void removeOldReleases(Path folder) throws IOException {
    File[] releases = folder.toFile().listFiles(file -> file.getName().matches("[0-9]+"));
    if (releases != null && releases.length > 1) {
      Arrays.sort(releases, Comparator.comparing(File::lastModified).reversed());
      ExternalCommandRunner.run(
          ExternalCommandRunner.command(
              "rm", "-rf", List.of(releases).subList(1, releases.length)));
    }
  }

  /** Places a real order, from the terminal to the disk, while each JVM lists what it loads. */
  private void learnClasses() throws IOException {
    Path key = Files.writeString(Files.createTempFile(work, "key", ""), StartCommand.newKey());
    List<Object> common = List.of("--listen", ClusterConfig.HOST + ":0", "--cluster-key", key);
    String replica =
        serve(
            "replica",
            "--name",
            "rm1",
            "--catalogue",
            "demo",
            "--data",
            work.resolve("rm1"),
            common);
    String frontEnd =
        "http://" + serve("frontend", "--name", "fe1", "--replicas", "rm1=" + replica, common);
    await("frontend", () -> LocalHttp.get(frontEnd + "/readyz").isPresent());
    Path typed = Files.writeString(work.resolve("typed"), TYPED);
    // It does not matter whether the order succeeds.
    Process client =
        start(
            "client",
            learning(
                    "client",
                    "order",
                    "--front-end",
                    frontEnd,
                    "--session",
                    work.resolve("session.json"))
                .redirectInput(typed.toFile()));
    await("client", () -> !client.isAlive());
    stopAll("replica");
  }

  private void stopAll(String part) {
    processes.forEach(Process::destroy);
    await(part, () -> processes.stream().noneMatch(Process::isAlive));
  }

  /** Takes a paid order through a shop of one machine. */
  private void learnClassesOfServe() throws IOException {
    Path key =
        Files.writeString(
            work.resolve("stripe.key"), StartCommand.newSecret(ClusterConfig.STAND_IN_KEY_PREFIX));
    Path secret =
        Files.writeString(work.resolve("stripe.secret"), StartCommand.newSecret("whsec_"));
    int port = freePortOfServe();
    String shop = ClusterConfig.HOST + ":" + port;
    String stripe =
        serve(
            "standin",
            List.of("--port", 0, "--key-file", key, "--webhook-secret-file", secret),
            List.of("--webhook", "http://" + shop + "/v1/stripe/events"));
    List<Object> data = List.of("--data", work.resolve("shop"));
    List<Object> options =
        List.of(
            List.of("--port", port, "--country", "GB", "--stripe-url", "http://" + stripe),
            List.of("--stripe-key-file", key, "--stripe-webhook-secret-file", secret));
    startUntil(SHOP_READY, "serve", data, options);
    String link = ExternalCommandRunner.output(java("serve", SHORT_LIVED, "--set-up", data));
    new TrainingOrder(shop, stripe).run(link);
    stopAll("serve");
    addClassesOfLinks();
  }

  /** Serve cannot choose its ports by itself. */
  private static int freePortOfServe() throws IOException {
    while (true) {
      try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        int port = probe.getLocalPort() - ClusterConfig.REPLICA_PORT_OFFSET;
        if (!LocalHttp.isListening(port)) {
          return port;
        }
      }
    }
  }

  /** One machine has no links over the network, but a shop of several machines needs them. */
  private void addClassesOfLinks() throws IOException {
    Set<String> lines = new LinkedHashSet<>();
    for (String part : List.of("serve", "replica", "frontend")) {
      // Java 18 and later number the classes, and the numbers of two lists would clash.
      Files.readAllLines(work.resolve(part + ".classes"))
          .forEach(line -> lines.add(line.replaceFirst(" id: \\d+$", "")));
    }
    Files.write(work.resolve("serve.classes"), lines);
  }

  /** Returns the address at which the process listens. */
  private String serve(String part, Object... options) throws IOException {
    return startUntil(READY, part, options).group(1);
  }

  private MatchResult startUntil(Pattern logged, String part, Object... options)
      throws IOException {
    Process process = start(part, learning(part, options));
    await(part, () -> !process.isAlive() || logged.matcher(log(part)).find());
    return logged.matcher(log(part)).results().findFirst().orElseThrow(() -> failure(part));
  }

  private ProcessBuilder learning(String part, Object... arguments) {
    String list = "-XX:DumpLoadedClassList=" + work.resolve(part + ".classes");
    return java(part, List.of(SHORT_LIVED, list), arguments);
  }

  private void dump(String part, Path archive) throws IOException {
    // An archive counts while it is newer than its jar. So the next build outdates this one, even
    // if that build has begun already.
    Instant built = Files.getLastModifiedTime(jar(part)).toInstant();
    Path dumped = work.resolve(part + ".jsa");
    leaveOutGeneratedClasses(work.resolve(part + ".classes"));
    // Only the G1 collector can also store objects, such as class mirrors, in an archive.
    List<String> flags =
        List.of(
            "-Xshare:dump",
            "-XX:+UseG1GC",
            "-XX:SharedClassListFile=" + work.resolve(part + ".classes"),
            "-XX:SharedArchiveFile=" + dumped);
    Process dump = start(part, java(part, flags));
    await(part, () -> !dump.isAlive());
    if (dump.exitValue() != 0) {
      throw failure(part);
    }
    Path folder = Files.createDirectories(archive.getParent());
    try (DirectoryStream<Path> old =
        Files.newDirectoryStream(folder, "grapevine-" + part + "-*.jsa")) {
      for (Path file : old) {
        Files.deleteIfExists(file);
      }
    }
    // Renamed when complete, because a process may start meanwhile.
    Path next = Files.copy(dumped, Path.of(archive + "." + ProcessHandle.current().pid()));
    Files.setLastModifiedTime(next, FileTime.from(built.plusSeconds(1)));
    Files.move(next, archive, StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Java generates a few small classes for method handles, and these lines of the list would put
   * them into the archive. Once the flight recorder has started, Java 17 looks for the class file
   * of each archived class that it loads, and crashes if there is none. JDK-8280767 mends that in
   * later versions.
   */
  static void leaveOutGeneratedClasses(Path classList) throws IOException {
    Files.write(
        classList,
        Files.readAllLines(classList).stream()
            .filter(line -> !line.startsWith("@lambda-form-invoker [SPECIES_RESOLVE]"))
            .toList());
  }

  private ProcessBuilder java(String part, List<?> flags, Object... arguments) {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    return ExternalCommandRunner.command(java, flags, "-jar", jar(part), List.of(arguments));
  }

  private Path jar(String part) {
    return root.resolve(part + "/target/grapevine-" + part + ".jar");
  }

  private Process start(String part, ProcessBuilder command) throws IOException {
    Process process =
        command
            .redirectErrorStream(true)
            .redirectOutput(work.resolve(part + ".log").toFile())
            .start();
    processes.add(process);
    return process;
  }

  private void await(String part, BooleanSupplier isDone) {
    for (Stopwatch waited = new Stopwatch();
        !isDone.getAsBoolean();
        ShutdownSignalHandler.pause()) {
      if (ShutdownSignalHandler.hasArrived()) {
        throw new LauncherException("stopped before they were finished");
      }
      if (waited.seconds() >= STEP_SECONDS_MAX) {
        throw failure(part);
      }
    }
  }

  private LauncherException failure(String part) {
    return new LauncherException(
        log(part).lines().reduce(part + " failed", (earlier, last) -> last));
  }

  private String log(String part) {
    return Processes.read(work.resolve(part + ".log"));
  }
}
