package grapevine.launcher;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** One process in the output of {@code --status}. The pid is null if the process is not running. */
record ProcessStatus(String name, Long pid, String url, String status) {
  private static final String LINE = "%-7s %-9s %-8s %-10s %s%n";

  static void print(LocalCluster cluster, boolean isJson) {
    List<ProcessStatus> all = of(cluster);
    if (isJson) {
      System.out.println(
          all.stream().map(ProcessStatus::json).collect(Collectors.joining(",", "[", "]")));
      return;
    }
    System.out.printf(LINE, "NAME", "KIND", "PID", "STATUS", "URL");
    StringJoiner gone = new StringJoiner(" ");
    for (ProcessStatus each : all) {
      System.out.printf(
          LINE,
          each.name,
          ClusterConfig.partOf(each.name),
          Objects.toString(each.pid, "-"),
          each.status,
          each.url);
      if (each.pid == null) {
        gone.add(each.name);
      }
    }
    if (gone.length() > 0) {
      System.out.printf(
          "Not running: %s (logs: %s/logs); to start the missing processes: %s%n",
          gone, cluster.data, cluster.command("--detach"));
    }
  }

  private static List<ProcessStatus> of(LocalCluster cluster) {
    ClusterConfig settings = cluster.settings;
    ClusterView view =
        cluster.processes.running(settings.frontEnds()).stream()
            .map(name -> ClusterView.at(settings.url(name)))
            .filter(answer -> !answer.names().isEmpty())
            .findFirst()
            .orElse(new ClusterView(""));
    List<ProcessStatus> all = new ArrayList<>();
    for (String name : settings.processesAndStandIn()) {
      Long pid = cluster.processes.find(name).map(ProcessHandle::pid).orElse(null);
      String status = "OFFLINE";
      if (pid != null && ClusterConfig.isReplica(name)) {
        status = view.status(name);
      } else if (pid != null && name.equals(ClusterConfig.STAND_IN)) {
        status = cluster.isListening(name) ? "ACTIVE" : "NOT_READY";
      } else if (pid != null) {
        status = cluster.isServing(name) ? "ACTIVE" : "NOT_READY";
      }
      all.add(new ProcessStatus(name, pid, settings.url(name), status));
    }
    return all;
  }

  private String json() {
    return "{\"name\":\"%s\",\"kind\":\"%s\",\"pid\":%s,\"url\":\"%s\",\"status\":\"%s\"}"
        .formatted(name, ClusterConfig.partOf(name), pid, url, status);
  }
}
