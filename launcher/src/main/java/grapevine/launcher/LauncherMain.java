package grapevine.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Objects;

/** The program behind {@code launch.sh} and {@code grapevine up}. */
public final class LauncherMain {
  private LauncherMain() {}

  public static void main(String[] arguments) {
    Installation installation = Installation.fromProperties();
    int code = 1;
    try {
      code = run(installation, new LauncherOptions(installation.workingDirectory(), arguments));
    } catch (LauncherException failure) {
      code = failure.exitCode;
      if (failure.getMessage() != null) {
        String help =
            code == LauncherException.USAGE ? "; see " + installation.launcher() + " --help" : "";
        installation.complain(failure.getMessage() + help);
      }
    } catch (IOException | InvalidPathException e) {
      installation.complain(e.toString());
    }
    ShutdownSignalHandler.exit(code);
  }

  private static int run(Installation installation, LauncherOptions options) throws IOException {
    if (options.mode.equals("help")) {
      printHelp(installation);
      return 0;
    }
    String data = Objects.requireNonNullElse(options.data, installation.defaultData());
    if (data.isEmpty()) {
      throw new LauncherException(
          "there is no home directory for the data; choose a directory with --data");
    }
    LocalCluster cluster = new LocalCluster(installation, data);
    if (options.isStart()) {
      return new StartCommand(cluster, options).run();
    }
    if (!cluster.exists()) {
      throw new LauncherException(
          data + " is not a Grapevine data directory; choose one with --data");
    }
    switch (options.mode) {
      case "status" -> ProcessStatus.print(cluster, options.isJson);
      case "set-up" -> new SetUpLink(cluster).print();
      case "stop" -> stop(cluster);
      case "upgrade" -> new RollingUpgrade(cluster, options.release).run();
      case "add-replica" -> new MembershipCommands(cluster).addReplica();
      case "add-frontend" -> new MembershipCommands(cluster).addFrontEnd();
      default -> new MembershipCommands(cluster).retire(options.retiring);
    }
    return 0;
  }

  /**
   * Front ends get their signal first, so that they do not see their replica managers disappear.
   */
  private static void stop(LocalCluster cluster) throws IOException {
    List<String> known = cluster.processes.known();
    List<String> running = cluster.processes.running(known);
    cluster.endRun();
    cluster.stop(known);
    System.out.println(
        (running.isEmpty()
                ? "Nothing was running in "
                : "Stopped " + String.join(" ", running) + "; the data stays in ")
            + cluster.data);
  }

  private static void printHelp(Installation installation) throws IOException {
    String data = installation.defaultData().isEmpty() ? "none" : installation.defaultData();
    try (InputStream help = LauncherMain.class.getResourceAsStream("help.txt")) {
      System.out.print(
          new String(help.readAllBytes(), StandardCharsets.UTF_8)
              .replace("$launcher", installation.launcher())
              .replace(
                  "$builds",
                  installation.isPackage() ? "Starts" : "Builds Grapevine if needed, starts")
              .replace("$default", installation.isPackage() ? data : "data beside launch.sh"));
    }
  }
}
