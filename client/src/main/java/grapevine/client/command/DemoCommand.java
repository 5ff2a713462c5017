package grapevine.client.command;

import grapevine.client.demo.DemoFailed;
import grapevine.client.demo.DemoScenario;
import grapevine.client.demo.LaunchedCluster;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grapevine demo}: starts a cluster and plays a whole evening of orders on it. */
@Command(
    name = "demo",
    description = {
      "Watch a customer, a kitchen and two couriers for an evening, while one of three replica"
          + " managers is killed and restarted.",
      "The demo starts a new cluster on this machine and removes it afterwards."
    },
    footer = {"  grapevine demo", "  grapevine demo --pace 0", "  grapevine demo --port 28080"})
final class DemoCommand extends CommandContext implements Callable<Integer> {
  private static final int PACE_MAX = 60_000;
  private static final int PORT_MAX = 65_000;

  @Option(
      names = "--pace",
      paramLabel = "MS",
      defaultValue = "1500",
      description = "Pause after each line, in ms (default: ${DEFAULT-VALUE}).")
  private int paceMillis;

  @Option(
      names = "--port",
      paramLabel = "BASE",
      defaultValue = "28080",
      description = "First port of the cluster (default: ${DEFAULT-VALUE}).")
  private int port;

  @Override
  public Integer call() throws IOException {
    if (paceMillis < 0 || paceMillis > PACE_MAX) {
      throw new UsageException("--pace must be from 0 to " + PACE_MAX);
    }
    if (port < 1024 || port > PORT_MAX) {
      throw new UsageException("--port must be from 1024 to " + PORT_MAX);
    }
    String project = terminal().environment().get("GRAPEVINE_PROJECT");
    if (project == null) {
      throw new UsageException(
          "start the demo with ./grapevine demo, which sets GRAPEVINE_PROJECT");
    }
    Path folder = Files.createTempDirectory("grapevine-demo");
    LaunchedCluster stage = new LaunchedCluster(Path.of(project, "launch.sh"), folder, port);
    Thread cleanUp = new Thread(() -> leave(stage, folder));
    Runtime.getRuntime().addShutdownHook(cleanUp);
    return play(stage);
  }

  private int play(LaunchedCluster stage) {
    Screen screen = screen();
    screen.line("Starting two front ends and three replica managers ...");
    try {
      stage.start();
      new DemoScenario(stage, screen, Duration.ofMillis(paceMillis)).tell();
      return ExitCode.DONE.number();
    } catch (DemoFailed e) {
      screen.notice(screen.bad("The demo stopped: " + e.getMessage()));
      return ExitCode.FAILED.number();
    }
  }

  /** Stops all processes and deletes all files of the demo, however it ended. */
  private static void leave(LaunchedCluster stage, Path folder) {
    stage.close();
    try (Stream<Path> files = Files.walk(folder)) {
      List<Path> inner = files.sorted(Comparator.reverseOrder()).toList();
      for (Path file : inner) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
