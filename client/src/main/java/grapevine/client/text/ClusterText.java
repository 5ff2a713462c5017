package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.Cluster;
import grapevine.client.json.ClusterMembers;
import grapevine.client.text.Table.Column;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Formats the cluster as a front end or a replica manager sees it. */
public final class ClusterText {
  private record Providers(List<Provider> providers) {}

  private record Provider(
      String provider,
      String state,
      String callsToday,
      Long sinceSuccessMillis,
      String lastError,
      String lastErrorAt,
      String attribution) {}

  private ClusterText() {}

  public static List<String> lines(Screen screen, ApiResponse answer) {
    Cluster cluster = answer.as(Cluster.class);
    if (!cluster.hasDetails()) {
      return outline(screen, cluster);
    }
    List<String> lines = new ArrayList<>();
    boolean isConverged = cluster.converged();
    String headline =
        isConverged
            ? "Converged: all replica managers have the same data"
            : "Not converged: a replica manager is behind or offline";
    for (String line : screen.wrap(headline)) {
      lines.add(isConverged ? screen.good(line) : screen.bad(line));
    }
    upgrade(cluster).ifPresent(line -> lines.addAll(screen.wrap(line)));
    lines.add("");
    Table table =
        new Table(
            Column.left("Name"),
            Column.left("Status"),
            Column.left("Release").optional(),
            Column.right("Level").optional(),
            Column.flexible("Value timestamp"),
            Column.right("Log").optional(),
            Column.right("Held").optional(),
            Column.right("Heard ms").optional(),
            Column.flexible("Digest").optional());
    for (Cluster.Replica replica : cluster.replicaManagers()) {
      long held = replica.heldUpdates() + replica.heldQueries();
      table.row(
          replica.name(),
          replica.status(),
          release(replica.release()),
          Objects.toString(replica.level(), ""),
          timestamp(replica.valueTimestamp()),
          Objects.toString(replica.logLength(), ""),
          Long.toString(held),
          Objects.toString(replica.lastHeardMillis(), ""),
          replica.stateDigest());
    }
    lines.addAll(table.lines(screen));
    lines.add("");
    for (Cluster.FrontEnd frontEnd : cluster.frontEnds()) {
      String line =
          "%s  %s, level %s  %s  %s"
              .formatted(
                  frontEnd.name(),
                  release(frontEnd.release()),
                  Objects.toString(frontEnd.level(), ""),
                  frontEnd.url(),
                  timestamp(frontEnd.timestamp()));
      lines.add(Table.cut(line, screen.width()));
    }
    return lines;
  }

  /** What a real shop tells everybody. */
  private static List<String> outline(Screen screen, Cluster cluster) {
    Table table = new Table(Column.left("Name"), Column.left("Status"));
    cluster.replicaManagers().forEach(replica -> table.row(replica.name(), replica.status()));
    List<String> lines = new ArrayList<>(table.lines(screen));
    lines.add("");
    cluster.frontEnds().forEach(frontEnd -> lines.add(frontEnd.name() + "  " + frontEnd.url()));
    lines.add("");
    lines.addAll(
        screen.wrap(
            "Only operators see more. Log in as one, or give this cluster's key with --cluster-key."));
    return lines;
  }

  /**
   * The table of {@code cluster watch}. It has nothing that changes while the cluster is at rest.
   */
  public static List<String> timestamps(Screen screen, Cluster cluster) {
    Table table =
        new Table(
            Column.left("Name"),
            Column.left("Status"),
            Column.flexible("Replica timestamp"),
            Column.flexible("Value timestamp"));
    for (Cluster.Replica replica : cluster.replicaManagers()) {
      table.row(
          replica.name(),
          replica.status(),
          withEveryMember(cluster, replica.replicaTimestamp()),
          withEveryMember(cluster, replica.valueTimestamp()));
    }
    return table.lines(screen);
  }

  private static String withEveryMember(Cluster cluster, Map<String, Long> timestamp) {
    Map<String, Long> counters = new LinkedHashMap<>();
    cluster.replicaManagers().forEach(replica -> counters.put(replica.name(), 0L));
    counters.putAll(timestamp);
    return timestamp(counters);
  }

  /** The progress of an upgrade; empty if no process has newer features than the cluster uses. */
  private static Optional<String> upgrade(Cluster cluster) {
    List<String> newer = new ArrayList<>();
    List<String> older = new ArrayList<>();
    BiConsumer<String, Integer> sort =
        (name, level) -> (level != null && level > cluster.level() ? newer : older).add(name);
    cluster.replicaManagers().forEach(replica -> sort.accept(replica.name(), replica.level()));
    cluster.frontEnds().forEach(frontEnd -> sort.accept(frontEnd.name(), frontEnd.level()));
    if (newer.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        older.isEmpty()
            ? "The upgrade is nearly done: new features will be enabled within seconds, or for a shop of 'grapevine serve' after a day (see serve --status)"
            : "An upgrade is in progress; still to be upgraded: " + String.join(", ", older));
  }

  private static String release(String release) {
    return release.isEmpty() ? "unknown" : release;
  }

  private static String timestamp(Map<String, Long> timestamp) {
    List<String> parts = new ArrayList<>();
    timestamp.forEach((origin, count) -> parts.add(origin + ":" + count));
    return String.join(" ", parts);
  }

  /** The members as one replica manager knows them. */
  public static List<String> members(Screen screen, ApiResponse answer) {
    ClusterMembers page = answer.as(ClusterMembers.class);
    List<String> lines = new ArrayList<>();
    lines.add(
        page.majority()
            ? screen.good("A majority is available" + ledBy(page) + ": members can be changed")
            : screen.bad("No majority: members cannot be changed, but orders are still taken"));
    lines.add("");
    Table table =
        new Table(
            Column.left("Name"),
            Column.left("State"),
            Column.flexible("Address"),
            Column.left("Incarnation"),
            Column.right("Cut"),
            Column.right("Heard ms"));
    for (ClusterMembers.Member member : page.members()) {
      boolean isAsked = member.name().equals(page.name());
      table.row(
          member.name(),
          member.state(),
          member.address(),
          member.incarnation(),
          Objects.toString(member.cut(), "-"),
          isAsked ? "asked" : Objects.toString(member.lastHeardMillis(), "-"));
    }
    lines.addAll(table.lines(screen));
    return lines;
  }

  private static String ledBy(ClusterMembers page) {
    String leader = page.leader();
    return leader.isEmpty() ? "" : ", led by " + leader;
  }

  /** The state of the external APIs, and the credits that they ask for. */
  public static List<String> providers(Screen screen, ApiResponse answer) {
    Table table =
        new Table(
            Column.left("Provider"),
            Column.left("State"),
            Column.right("Calls today"),
            Column.right("Success ms ago"),
            Column.flexible("Last error"));
    List<String> attributions = new ArrayList<>();
    for (Provider each : answer.as(Providers.class).providers()) {

      table.row(
          each.provider(),
          each.state(),
          each.callsToday(),
          Objects.toString(each.sinceSuccessMillis(), "-"),
          !each.lastError().isEmpty() ? each.lastError() + " at " + each.lastErrorAt() : "-");
      attributions.add(each.attribution());
    }
    List<String> lines = table.lines(screen);
    lines.add("");
    lines.addAll(attributions);
    return lines;
  }
}
