package grapevine.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Waits until newly started processes can serve customers, however slow the machine is.
 *
 * <p>A process that merely responds may not be ready, because each order must be stored on two
 * disks. A replica manager is ready when every front end sends it calls. A front end is ready when
 * it has answered a customer's request.
 */
final class ReadinessWaiter {
  static final int REPORT_SECONDS = 5;
  static final int SECONDS_MAX = 1_800;
  private static final int IDLE_SECONDS_MAX = 60;
  private static final long BUSY_NANOS_A_SECOND = 200_000_000;

  /** The state of a process that cannot have served anybody begins with this. */
  private static final String UNUSED = "starting";

  private final LocalCluster cluster;
  private final boolean isUpgrade;

  /** The processes that are not ready yet, each with the reason. */
  private final Map<String, String> awaited = new LinkedHashMap<>();

  private final List<String> ended = new ArrayList<>();
  private final Stopwatch waited = new Stopwatch();
  private final Stopwatch sinceReport = new Stopwatch();
  private final Stopwatch sinceProgress = new Stopwatch();
  private long busyNanos;

  /** An upgrade finishes its wait after Ctrl-C, and needs drained replica managers too. */
  ReadinessWaiter(LocalCluster cluster, List<String> names, boolean isUpgrade) {
    this.cluster = cluster;
    this.isUpgrade = isUpgrade;
    names.forEach(name -> awaited.put(name, UNUSED));
  }

  /** Returns false if a process ends, or if there is no more progress. */
  boolean await() throws IOException {
    while (true) {
      // Without a replica manager, no front end can become ready. This comes before the look, so
      // that the look notes the end of the last one.
      boolean isHopeless = cluster.processes.running(cluster.settings.replicas()).isEmpty();
      look();
      if (ShutdownSignalHandler.hasArrived() && !isUpgrade) {
        cluster.stop(cluster.started);
        throw new LauncherException(LauncherException.INTERRUPTED, null);
      }
      if (awaited.isEmpty()) {
        return ended.isEmpty();
      }
      if (isHopeless
          || sinceProgress.seconds() >= IDLE_SECONDS_MAX
          || waited.seconds() >= SECONDS_MAX) {
        return false;
      }
      ShutdownSignalHandler.pause();
    }
  }

  /** In the background, processes that are ready go on: customers may already use them. */
  LauncherException giveUp(boolean isForeground) throws IOException {
    printFailures();
    if (isForeground) {
      cluster.processes.stop(List.copyOf(cluster.started));
      return new LauncherException(1, null);
    }
    cluster.processes.stop(
        cluster.started.stream()
            .filter(name -> awaited.getOrDefault(name, "").startsWith(UNUSED))
            .toList());
    return new LauncherException(
        "the other processes keep running; to start the missing ones: %s; to stop all: %s"
            .formatted(cluster.command("--detach"), cluster.command("--stop")));
  }

  void printFailures() {
    ended.forEach(name -> printFailure(name, "exited while starting"));
    awaited.forEach((name, state) -> printFailure(name, "is not ready: " + state));
  }

  private void printFailure(String name, String reason) {
    Path log = cluster.processes.log(name);
    cluster.installation.complain(name + " " + reason);
    System.err.println("--- the last lines of " + log);
    List<String> lines = Processes.read(log).lines().toList();
    lines.stream().skip(Math.max(0, lines.size() - 5)).forEach(System.err::println);
  }

  /** A process that was ready once is not asked again, which leaves the processor to the others. */
  private void look() {
    boolean isReplicaAwaited = awaited.keySet().stream().anyMatch(ClusterConfig::isReplica);
    Map<String, ClusterView> views = isReplicaAwaited ? cluster.views() : Map.of();
    for (String name : List.copyOf(awaited.keySet())) {
      Optional<String> state = Optional.empty();
      if (cluster.processes.isRunning(name)) {
        state = state(name, views);
      } else {
        ended.add(name);
      }
      if (state.isPresent()) {
        awaited.put(name, state.get());
      } else {
        awaited.remove(name);
        sinceProgress.restart();
      }
      if (sinceReport.seconds() >= REPORT_SECONDS && !awaited.isEmpty()) {
        report();
      }
    }
  }

  private Optional<String> state(String name, Map<String, ClusterView> views) {
    if (name.equals(ClusterConfig.STAND_IN)) {
      return LocalHttp.get(cluster.settings.url(name)).isPresent()
          ? Optional.empty()
          : Optional.of(UNUSED);
    }
    return ClusterConfig.isReplica(name) ? replicaState(name, views) : frontEndState(name);
  }

  private Optional<String> replicaState(String name, Map<String, ClusterView> views) {
    if (LocalHttp.get(cluster.settings.url(name) + "/healthz").isEmpty()) {
      return Optional.of(UNUSED);
    }
    // An operator may have drained one that already ran. That does not delay the others' start.
    boolean mayBeDrained = !isUpgrade && !cluster.started.contains(name);
    return views.entrySet().stream()
        .filter(view -> !view.getValue().isUsed(name))
        .filter(view -> !mayBeDrained || !isDrained(name, view.getKey(), view.getValue()))
        .map(view -> "not used by " + view.getKey() + " yet")
        .findFirst();
  }

  /**
   * The credential takes a program to work out, so it is used only if the public view cannot tell.
   */
  private boolean isDrained(String name, String frontEnd, ClusterView view) {
    if (!view.hidesWhyOffline(name)) {
      return view.isDrained(name);
    }
    return cluster
        .credential()
        .filter(
            credential ->
                ClusterView.at(cluster.settings.url(frontEnd), credential).isDrained(name))
        .isPresent();
  }

  private Optional<String> frontEndState(String name) {
    if (!cluster.isListening(name)) {
      return Optional.of(UNUSED);
    }
    if (!cluster.isServing(name)) {
      return Optional.of(UNUSED + ", not connected to a replica manager");
    }
    // The first call loads classes and is slow, so the launcher makes it instead of a customer.
    String search = cluster.settings.url(name) + "/v1/restaurants?postcode=DH1%203LE&limit=1";
    // In another country the postcode is refused, which is an answer too.
    return LocalHttp.isAnswered(search) ? Optional.empty() : Optional.of("slow to answer");
  }

  /** Processes that keep the processor busy make progress. */
  private void report() {
    long before = busyNanos;
    busyNanos =
        awaited.keySet().stream()
            .flatMap(name -> cluster.processes.find(name).stream())
            .mapToLong(cluster.processes::busyNanos)
            .sum();
    if (busyNanos - before > sinceReport.seconds() * BUSY_NANOS_A_SECOND) {
      sinceProgress.restart();
    }
    sinceReport.restart();
    StringJoiner states = new StringJoiner(", ");
    awaited.forEach((name, state) -> states.add(name + " (" + state + ")"));
    System.err.println("Waiting for " + states + ", " + waited.seconds() + " s so far");
  }
}
