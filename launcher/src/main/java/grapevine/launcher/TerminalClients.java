package grapevine.launcher;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Runs the terminal clients in the current terminal. Several clients share it through tmux: in
 * panes if it is large enough, and otherwise in a window each.
 */
final class TerminalClients {
  /** In a smaller pane, a menu or the trace of one request scrolls away before it can be read. */
  private static final int PANE_COLUMNS_MIN = 80;

  private static final int PANE_LINES_MIN = 22;

  /** Of the launcher's own tmux server. Its status line says how to reach the other clients. */
  private static final Map<String, String> TMUX_OPTIONS =
      Map.of(
          "mouse", "on",
          "status-left", "",
          "status-right", "next client: #{prefix} #{?#{==:#{window_panes},1},n,o}, wheel scrolls",
          "window-status-format", " #W ",
          "window-status-current-format", "[#W]");

  private final LocalCluster cluster;
  private final int count;
  private final boolean isTraced;
  private final boolean stopsCluster;
  private List<Object> tmux = List.of("tmux");

  TerminalClients(LocalCluster cluster, int count, boolean isTraced, boolean stopsCluster) {
    this.cluster = cluster;
    this.count = count;
    this.isTraced = isTraced;
    this.stopsCluster = stopsCluster;
  }

  String commandToType(int number) {
    return cluster.installation.grapevine()
        + " order --front-end "
        + cluster.settings.frontEndUrlsOfClient(number)
        + (isTraced ? " --trace" : "")
        + (number == 1 ? "" : " --session ~/.grapevine/client" + number + ".json");
  }

  /** Returns the exit code of the first client. When that one ends, the others end too. */
  int run() throws IOException {
    boolean canSplit =
        count > 1
            && ExternalCommandRunner.has("tmux")
            && ExternalCommandRunner.run(ExternalCommandRunner.sh("[ -t 0 ] && [ -t 1 ]")) == 0;
    if (!canSplit) {
      IntStream.rangeClosed(2, count).forEach(this::tellHowToOpen);
    }
    System.out.println(
        stopsCluster
            ? "  Leaving the client stops the cluster; start it with --detach to keep it running."
            : "  Leaving the client stops only " + String.join(" ", cluster.started) + ".");
    if (canSplit && System.getenv().getOrDefault("TMUX", "").isEmpty()) {
      return runInOwnSession();
    }
    Collection<String> panes = canSplit ? openOtherClients() : List.of();
    int code = ExternalCommandRunner.run(client(1));
    for (String pane : panes) {
      ExternalCommandRunner.run(tmux("kill-pane", "-t", pane).redirectError(Redirect.DISCARD));
    }
    return code;
  }

  private int runInOwnSession() throws IOException {
    Path socket = cluster.data.resolve("run/tmux");
    Path exitFile = cluster.data.resolve("run/client.exit");
    Files.deleteIfExists(exitFile);
    tmux = List.of("tmux", "-S", socket);
    String[] size = linesAndColumns();
    String first =
        ExternalCommandRunner.output(
            tmux(
                "new-session",
                "-d",
                "-P",
                "-F",
                "#{pane_id}",
                "-n",
                "client 1",
                "-x",
                size[1],
                "-y",
                size[0],
                "cat"));
    try {
      for (Map.Entry<String, String> option : new TreeMap<>(TMUX_OPTIONS).entrySet()) {
        ExternalCommandRunner.run(tmux("set-option", "-g", option.getKey(), option.getValue()));
      }
      openOtherClients();
      startIn(
          first,
          ExternalCommandRunner.sh(
              "\"$@\"; echo $? >" + ExternalCommandRunner.quoted(exitFile) + "; tmux kill-server",
              client(1).command()));
      ExternalCommandRunner.run(tmux("attach-session"));
      String code = Processes.read(exitFile).strip();
      return code.isEmpty() ? 0 : Integer.parseInt(code);
    } finally {
      ExternalCommandRunner.run(tmux("kill-server").redirectError(Redirect.DISCARD));
      Files.deleteIfExists(exitFile);
      Files.deleteIfExists(socket);
    }
  }

  /** Opens all panes first, because a client measures its window only when it starts. */
  private Collection<String> openOtherClients() throws IOException {
    String[] size = linesAndColumns();
    Optional<String> layout =
        paneLayout(count, Integer.parseInt(size[1]), Integer.parseInt(size[0]));
    Map<Integer, String> panes = new TreeMap<>();
    for (int number = count; number >= 2; number--) {
      try {
        List<String> open =
            layout.isPresent()
                ? List.of("split-window", "-h")
                : List.of("new-window", "-a", "-n", "client " + number);
        panes.put(
            number,
            ExternalCommandRunner.output(tmux(open, "-d", "-P", "-F", "#{pane_id}", "cat")));
        if (layout.isPresent()) {
          ExternalCommandRunner.run(tmux("select-layout", layout.get()));
        }
      } catch (LauncherException noRoom) {
        tellHowToOpen(number);
      }
    }
    for (Map.Entry<Integer, String> pane : panes.entrySet()) {
      startIn(pane.getValue(), client(pane.getKey()));
    }
    return panes.values();
  }

  /** The layout of tmux in which each client gets a readable pane; empty if there is none. */
  static Optional<String> paneLayout(int clients, int columns, int lines) {
    // A border takes one column or line.
    int across = (columns + 1) / (PANE_COLUMNS_MIN + 1);
    int down = lines / (PANE_LINES_MIN + 1);
    if (clients <= across) {
      return Optional.of("even-horizontal");
    }
    if (clients <= down) {
      return Optional.of("even-vertical");
    }
    int tileRows = (int) Math.ceil(Math.sqrt(clients));
    int tileColumns = Math.max(2, (clients + tileRows - 1) / tileRows);
    return tileRows <= down && tileColumns <= across ? Optional.of("tiled") : Optional.empty();
  }

  private static String[] linesAndColumns() throws IOException {
    return ExternalCommandRunner.output(ExternalCommandRunner.command("stty", "size"))
        .split(" ", -1);
  }

  private void startIn(String pane, ProcessBuilder program) throws IOException {
    ExternalCommandRunner.run(tmux("respawn-pane", "-k", "-t", pane, program.command()));
  }

  private void tellHowToOpen(int number) {
    System.out.println(
        "  to open client " + number + " in another terminal:  " + commandToType(number));
  }

  private ProcessBuilder client(int number) {
    String session = System.getenv("HOME") + "/.grapevine/client" + number + ".json";
    return cluster.grapevine(
        "order",
        "--front-end",
        cluster.settings.frontEndUrlsOfClient(number),
        isTraced ? List.of("--trace") : List.of(),
        List.of("--cluster-key", cluster.key()),
        number == 1 ? List.of() : List.of("--session", session));
  }

  private ProcessBuilder tmux(Object... arguments) {
    return ExternalCommandRunner.command(tmux, List.of(arguments));
  }
}
