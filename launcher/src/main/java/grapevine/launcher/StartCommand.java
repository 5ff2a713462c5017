package grapevine.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Starts the cluster's processes that are not running. Without {@code --detach}, the command stays
 * in the foreground until the user quits.
 */
final class StartCommand {
  /** Long enough to see that the others go on without a killed process. */
  private static final int PLAYGROUND_SECONDS = 10;

  private static final String OWN_FILES =
      "rm[1-9][0-9]?|run|logs|archives|standin|before-upgrade|cluster\\.key|cluster\\.(key|conf)\\.new";

  private final LocalCluster cluster;
  private final LauncherOptions options;
  private final Path data;

  /** Whether nothing ran before this command. Otherwise the cluster outlives it. */
  private boolean ownsCluster;

  /** The run of the cluster that this command has begun or joined. It leaves later runs alone. */
  private String runId = "";

  StartCommand(LocalCluster cluster, LauncherOptions options) {
    this.cluster = cluster;
    this.options = options;
    data = cluster.data;
  }

  /** Returns the exit code. */
  int run() throws IOException {
    refuseForeignDirectory();
    String before = cluster.settings.text();
    chooseSettings();
    ClusterConfig settings = cluster.settings;
    boolean hasNewOptions = !settings.text().equals(before);
    List<String> missing =
        settings.processesAndStandIn().stream()
            .filter(name -> !cluster.processes.isRunning(name))
            .toList();
    if (missing.isEmpty() && hasNewOptions) {
      throw new LauncherException(
          "the cluster in %s is already running with different options, so nothing was changed; stop it first, then repeat this command: %s"
              .formatted(data, cluster.command("--stop")));
    }
    if (hasNewOptions && missing.size() < settings.processesAndStandIn().size()) {
      System.err.println(
          "Running processes keep their old options until they are restarted; to stop all: "
              + cluster.command("--stop"));
    }
    if (missing.isEmpty()) {
      throw new LauncherException(
          "the cluster in %s is already running at %s; to stop it: %s"
              .formatted(data, settings.frontEndUrls(), cluster.command("--stop")));
    }
    // A process that starts again gets the same program as those that still run.
    Path root = cluster.installation.root();
    if (!cluster.installation.isPackage() && cluster.runningFrom(root).isEmpty()) {
      String[] more = settings.hasStandIn() ? new String[] {ClusterConfig.STAND_IN} : new String[0];
      cluster.installation.build(root.resolve("scripts/build.sh"), more);
    }
    prepareData();
    cluster.lock();
    ownsCluster = cluster.processes.running(cluster.processes.known()).isEmpty();
    for (String name : missing) {
      cluster.refuseBusyPort(name);
    }
    if (ownsCluster || cluster.runId().isEmpty()) {
      cluster.beginRun();
    }
    runId = cluster.runId();
    ShutdownSignalHandler.defer();
    System.err.println("Starting " + String.join(" ", missing) + " ...");
    for (String name : missing) {
      cluster.start(name);
    }
    boolean isForeground = options.mode.equals("foreground");
    ReadinessWaiter readiness = new ReadinessWaiter(cluster, settings.processesAndStandIn(), false);
    if (!readiness.await()) {
      settings.resetRegion(new ClusterConfig(options.isFresh ? "" : before));
      cluster.saveSettings();
      throw readiness.giveUp(isForeground);
    }
    announce();
    new SetUpLink(cluster).announce();
    cluster.startArchiver();
    // Another launcher may now restart, add or replace processes, while this one stays.
    cluster.unlock();
    if (isForeground) {
      return serveThisTerminal();
    }
    System.out.println("  order   " + clients(1).commandToType(1));
    System.out.println("  stop    " + cluster.command("--stop"));
    return 0;
  }

  private void refuseForeignDirectory() {
    if (Files.exists(data) && !Files.isDirectory(data)) {
      throw new LauncherException(data + " is not a directory");
    }
    if (!cluster.exists() && !files().isEmpty()) {
      throw new LauncherException(
          data + " is neither empty nor a Grapevine data directory; choose another with --data");
    }
  }

  private void chooseSettings() throws IOException {
    boolean isRunning = !cluster.processes.running(cluster.processes.known()).isEmpty();
    String stopFirst = "; stop it first: " + cluster.command("--stop");
    if (options.isFresh && isRunning) {
      throw new LauncherException("the cluster in " + data + " is running" + stopFirst);
    }
    ClusterConfig stored = options.isFresh ? new ClusterConfig("") : cluster.settings;
    ClusterConfig wanted = stored.with(options.settings);
    wanted.chooseStandIn(isRunning);
    if (options.isFresh && cluster.exists()) {
      List<Path> own =
          files().stream().filter(file -> file.matches(OWN_FILES)).map(data::resolve).toList();
      // The settings go last: without them, a second try would refuse the directory.
      ExternalCommandRunner.require(
          ExternalCommandRunner.command("rm", "-rf", own, data.resolve("cluster.conf")));
    }
    if (isRunning && !wanted.shape().equals(stored.shape())) {
      throw new LauncherException(
          "the cluster in %s is running with different settings (port, front ends, replica managers, fan-out: %s)%s"
              .formatted(data, stored.shape(), stopFirst));
    }
    if (wanted.number("replicas") != stored.number("replicas")
        && Files.exists(data.resolve("rm1/replica.db"))) {
      throw new LauncherException(
          "the cluster in %s was created with %s replica managers; use --add-replica or --retire to change that, or --fresh to delete it and start again"
              .formatted(data, stored.number("replicas")));
    }
    if (wanted.number("port") != stored.number("port") && !stored.numbers("added").isEmpty()) {
      throw new LauncherException(
          "replica managers have joined the cluster in %s on ports based on %2$s, so it cannot move: use --port %2$s"
              .formatted(data, stored.number("port")));
    }
    cluster.settings = wanted;
  }

  private List<String> files() {
    String[] files = data.toFile().list();
    return files == null ? List.of() : List.of(files);
  }

  private void prepareData() {
    try {
      Files.createDirectories(data.resolve("run"));
      Files.createDirectories(data.resolve("logs"));
      if (cluster.settings.hasStandIn()) {
        Files.createDirectories(data.resolve(ClusterConfig.STAND_IN));
      }
    } catch (IOException e) {
      throw new LauncherException(
          "cannot write to " + data + "; choose another directory with --data");
    }
    cluster.saveSettings();
    writeOnce(cluster.key(), newKey());
    if (cluster.settings.hasStandIn()) {
      prepareStandInKey(data.resolve(ClusterConfig.STAND_IN_KEY));
      writeOnce(data.resolve(ClusterConfig.STAND_IN_SECRET), newSecret("whsec_"));
    }
  }

  /**
   * An older playground has a test key, with which its orders would stay out of the takings. That
   * key is replaced only while nothing runs, because a running process would go on using it.
   */
  private void prepareStandInKey(Path file) {
    String key = Processes.read(file);
    boolean isStopped = cluster.processes.running(cluster.processes.known()).isEmpty();
    if (key.isEmpty() || (isStopped && !key.startsWith(ClusterConfig.STAND_IN_KEY_PREFIX))) {
      LocalCluster.writeWhole(file, newSecret(ClusterConfig.STAND_IN_KEY_PREFIX));
    }
  }

  private static void writeOnce(Path file, String text) {
    if (file.toFile().length() == 0) {
      LocalCluster.writeWhole(file, text);
    }
  }

  /** The word in front rules plain text out between the processes of a new cluster. */
  static String newKey() {
    return newSecret("encrypted-");
  }

  static String newSecret(String prefix) {
    byte[] secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    return prefix + HexFormat.of().formatHex(secret) + "\n";
  }

  private void announce() {
    ClusterConfig settings = cluster.settings;
    String first = settings.frontEnds().get(0);
    int replicas = settings.replicas().size();
    System.out.printf(
        """
        Grapevine is ready: listening at %s
          data    replica managers: %s, data and logs in %s
          browse  %s/ to order; /kitchen for restaurants,
                  /courier for couriers, /cluster to watch the cluster
          try     curl '%s'
          status  %s
        """,
        settings.frontEndUrls(),
        replicas,
        data,
        settings.publicUrl(first),
        settings.url(first)
            + (settings.hasDemo() ? "/v1/restaurants?postcode=DH1%203LE" : "/v1/settings"),
        cluster.command("--status"));
    if (settings.hasStandIn()) {
      System.out.println(
          "  pay     via a stand-in for Stripe at "
              + settings.url(ClusterConfig.STAND_IN)
              + "; no money moves");
    }
    // Users should know what their cluster cannot guarantee before they rely on it.
    System.out.println(
        "  note    all orders are on one disk, and are lost if it fails; make backups");
    if (replicas == 1) {
      System.out.printf(
          """
            note    with one replica manager, no orders are taken while it is down;
                    add another: %s
          """,
          cluster.command("--add-replica"));
    } else if (replicas == 2) {
      System.out.print(
          """
            note    with two replica managers, if one is down, orders are still taken,
                    but selling limited portions, claiming deliveries and registering
                    names have to wait
          """);
    }
  }

  private int serveThisTerminal() throws IOException {
    int clients =
        Objects.requireNonNullElse(
            options.clients, cluster.settings.isPlayground() && !options.isTraced ? 0 : 1);
    try {
      // A client handles Ctrl-C itself.
      return clients > 0 ? clients(clients).run() : watchUntilSignal();
    } finally {
      stopOwnedProcesses();
    }
  }

  /** Takes the lock first, so that it interrupts no upgrade and misses no process that is added. */
  private void stopOwnedProcesses() throws IOException {
    if (isSameRun() && !cluster.tryLock()) {
      System.err.println(
          "Waiting for another "
              + cluster.installation.name()
              + " that is changing the cluster ...");
      while (isSameRun() && !cluster.tryLock()) {
        ShutdownSignalHandler.pause();
      }
    }
    if (isSameRun()) {
      Set<String> owned = ownedProcesses();
      System.err.println("Stopping " + String.join(" ", owned) + " ...");
      if (ownsCluster) {
        cluster.endRun();
      }
      cluster.stop(owned);
    } else {
      System.err.println("This launcher's cluster was stopped elsewhere, so it stops nothing.");
    }
  }

  private boolean isSameRun() {
    return cluster.runId().equals(runId);
  }

  /** What this command has started, and what other commands have added to its cluster since. */
  private Set<String> ownedProcesses() {
    Set<String> owned = new LinkedHashSet<>(cluster.started);
    if (ownsCluster) {
      owned.addAll(cluster.processes.known());
    }
    return owned;
  }

  private TerminalClients clients(int count) {
    return new TerminalClients(cluster, count, options.isTraced, ownsCluster);
  }

  private int watchUntilSignal() throws IOException {
    System.out.println("  stop    Ctrl-C");
    Map<String, Stopwatch> stopped = new TreeMap<>();
    while (!ShutdownSignalHandler.hasArrived() && isSameRun()) {
      for (String name : ownedProcesses()) {
        if (cluster.processes.isRunning(name)) {
          stopped.remove(name);
        } else if (stopped.putIfAbsent(name, new Stopwatch()) == null
            && !cluster.settings.isPlayground()) {
          System.err.printf(
              "%s has stopped (log: %s); to restart it: %s%n",
              name, cluster.processes.log(name), cluster.command("--detach"));
        } else if (cluster.settings.isPlayground()
            && stopped.get(name).seconds() >= PLAYGROUND_SECONDS) {
          stopped.remove(name);
          startAgain(name);
        }
      }
      ShutdownSignalHandler.pause();
    }
    return 0;
  }

  /** Another launcher may be replacing the process, or may have removed it for good. */
  private void startAgain(String name) throws IOException {
    if (cluster.tryLock()) {
      try {
        cluster.readSettings();
        if (isSameRun()
            && cluster.settings.processesAndStandIn().contains(name)
            && !cluster.processes.isRunning(name)) {
          System.err.println(name + " has stopped and is being restarted");
          cluster.start(name);
        }
      } finally {
        cluster.unlock();
      }
    }
  }
}
