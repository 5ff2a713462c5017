package grapevine.launcher;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Runs the terminal clients in the current terminal. Several clients are shown side by side with
 * tmux.
 */
final class TerminalClients {
  private final LocalCluster cluster;
  private final int count;
  private final boolean isTraced;
  private List<Object> tmux = List.of("tmux");

  TerminalClients(LocalCluster cluster, int count, boolean isTraced) {
    this.cluster = cluster;
    this.count = count;
    this.isTraced = isTraced;
  }

  String commandToType(int number) {
    return cluster.installation.grapevine()
        + " order --front-end "
        + cluster.settings.frontEndUrls()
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
        "  Leaving the client stops the cluster; start it with --detach to keep it running.");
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
    String[] size =
        ExternalCommandRunner.output(ExternalCommandRunner.command("stty", "size")).split(" ", -1);
    String first =
        ExternalCommandRunner.output(
            tmux(
                "new-session",
                "-d",
                "-P",
                "-F",
                "#{pane_id}",
                "-x",
                size[1],
                "-y",
                size[0],
                "cat"));
    try {
      ExternalCommandRunner.run(tmux("set-option", "-g", "mouse", "on"));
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
    Map<Integer, String> panes = new TreeMap<>();
    for (int number = count; number >= 2; number--) {
      try {
        panes.put(
            number,
            ExternalCommandRunner.output(
                tmux("split-window", "-d", "-P", "-F", "#{pane_id}", "cat")));
        ExternalCommandRunner.run(tmux("select-layout", "tiled"));
      } catch (LauncherException noRoom) {
        tellHowToOpen(number);
      }
    }
    for (Map.Entry<Integer, String> pane : panes.entrySet()) {
      startIn(pane.getValue(), client(pane.getKey()));
    }
    return panes.values();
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
        cluster.settings.frontEndUrls(),
        isTraced ? List.of("--trace") : List.of(),
        List.of("--cluster-key", cluster.key()),
        number == 1 ? List.of() : List.of("--session", session));
  }

  private ProcessBuilder tmux(Object... arguments) {
    return ExternalCommandRunner.command(tmux, List.of(arguments));
  }
}
