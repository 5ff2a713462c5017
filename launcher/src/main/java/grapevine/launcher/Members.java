package grapevine.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds and removes replica managers and front ends while the cluster runs. */
final class Members {
  private final Cluster cluster;
  private final Settings settings;
  private final Processes processes;
  private final Path data;
  private final String detach;

  Members(Cluster cluster) {
    this.cluster = cluster;
    settings = cluster.settings;
    processes = cluster.processes;
    data = cluster.data;
    detach = cluster.command("--detach");
  }

  void addReplica() throws IOException {
    requireReplica("a new one cannot join");
    for (String name : settings.replicas()) {
      if (!processes.isRunning(name)) {
        throw new Failure(
            name
                + " is not running, and no new replica manager can join without its data; "
                + cluster.remedy(name));
      }
    }
    if (processes.running(settings.frontEnds()).isEmpty()) {
      throw new Failure(
          "no front end in %s is running, so nothing would use a new replica manager; start it first: %s"
              .formatted(data, detach));
    }
    int number = settings.nextReplicaNumber();
    if (number > Settings.REPLICAS_MAX) {
      throw new Failure(
          "there is no free name for another replica manager: rm"
              + Settings.REPLICAS_MAX
              + " is the last");
    }
    String name = "rm" + number;
    cluster.lock();
    cluster.refuseBusyPort(name);
    List<Integer> before = settings.numbers("added");
    settings.addNumber("added", number);
    cluster.saveSettings();
    Readiness readiness = start(name);
    if (!readiness.await()) {
      // One that has a database has begun to join, and continues at the next start.
      if (!Files.exists(data.resolve(name + "/replica.db"))) {
        settings.setNumbers("added", before.stream());
        cluster.saveSettings();
      }
      throw readiness.giveUp(false);
    }
    System.out.printf(
        "%s has joined the cluster: listening at %s, data in %s%n",
        name, settings.url(name), data.resolve(name));
  }

  void retire(String name) throws IOException {
    if (name.startsWith("fe")) {
      removeFrontEnd(name);
    } else {
      retireReplica(name);
    }
  }

  private void retireReplica(String name) throws IOException {
    requireOneOf(settings.replicas(), "replica manager", name);
    Optional<String> other = cluster.listeningReplica(Settings.without(name, settings.replicas()));
    if (other.isEmpty()) {
      throw new Failure(
          "no other replica manager in %s is running, so %s cannot be removed; start the others first: %s"
              .formatted(data, name, detach));
    }
    cluster.lock();
    String how = processes.isRunning(name) ? "leave" : "retire";
    Shell.require(
        cluster.grapevine(
            "cluster",
            how,
            name,
            "--url",
            settings.url(other.get()),
            "--cluster-key",
            cluster.key()));
    // One that has left ends by itself.
    processes.awaitEnd(List.of(name));
    processes.stop(List.of(name));
    settings.addNumber("retired", Settings.numberOf(name));
    cluster.saveSettings();
    System.out.println(
        name + " was removed from the cluster; its data stays in " + data.resolve(name));
    System.out.println(
        "Erasures do not affect the personal data in that directory: delete it when you no longer need it.");
  }

  void addFrontEnd() throws IOException {
    requireReplica("a new front end could not serve anybody");
    cluster.lock();
    String name = freeFrontEnd();
    Readiness readiness = start(name);
    if (!readiness.await()) {
      readiness.printFailures();
      processes.stop(List.of(name));
      throw new Failure(name + " was not added; the cluster keeps running without it");
    }
    // Only now, so that a front end that cannot start is not part of the cluster.
    settings.setFrontEnds(Stream.concat(settings.frontEnds().stream(), Stream.of(name)).toList());
    cluster.saveSettings();
    System.out.println(name + " is part of the cluster: listening at " + settings.url(name));
  }

  private void removeFrontEnd(String name) throws IOException {
    requireOneOf(settings.frontEnds(), "front end", name);
    List<String> left = Settings.without(name, settings.frontEnds());
    if (left.isEmpty()) {
      throw new Failure(
          name
              + " is the only front end, and nobody could order without one; add another first: "
              + cluster.command("--add-frontend"));
    }
    cluster.lock();
    if (processes.isRunning(name) && left.stream().noneMatch(cluster::isServing)) {
      throw new Failure(
          "no other front end serves customers, so %s was not removed; start the others first: %s"
              .formatted(name, detach));
    }
    System.err.println("Stopping " + name + " ...");
    processes.stop(List.of(name));
    settings.setFrontEnds(left);
    cluster.saveSettings();
    System.out.println(
        name
            + " was removed from the cluster; clients and pages continue at "
            + settings.frontEndUrls());
  }

  /**
   * A front end stores nothing, so a new one may have the name and port of a removed one. A port
   * that another program uses is left out, because a running cluster cannot move.
   */
  private String freeFrontEnd() {
    for (int number = 1; number <= Settings.FRONT_ENDS_MAX; number++) {
      String name = "fe" + number;
      if (!settings.frontEnds().contains(name) && !cluster.isListening(name)) {
        return name;
      }
    }
    throw new Failure(
        "there is no free name and port for another front end: a cluster has at most %s, at the ports %s to %s"
            .formatted(
                Settings.FRONT_ENDS_MAX,
                settings.port("fe1"),
                settings.port("fe" + Settings.FRONT_ENDS_MAX)));
  }

  private Readiness start(String name) throws IOException {
    Signals.defer();
    System.err.println("Starting " + name + " ...");
    cluster.start(name);
    return new Readiness(cluster, List.of(name), false);
  }

  private void requireReplica(String otherwise) {
    if (cluster.listeningReplica(settings.replicas()).isEmpty()) {
      throw new Failure(
          "no replica manager in %s is running, so %s; start them first: %s"
              .formatted(data, otherwise, detach));
    }
  }

  private void requireOneOf(List<String> names, String kind, String name) {
    if (!names.contains(name)) {
      throw new Failure(
          "there is no %s %s in %s; choose one of: %s"
              .formatted(kind, name, data, String.join(" ", names)));
    }
  }
}
