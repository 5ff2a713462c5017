package grapevine.serve;

import grapevine.common.ServerCommand;
import grapevine.common.ShellWord;
import grapevine.common.machine.MachineSettings;
import grapevine.replica.process.ExitCode;
import grapevine.serve.StandingOptions.Obstacle;
import grapevine.serve.backup.EmergencyKit;
import grapevine.serve.backup.KitReader;
import grapevine.serve.backup.Standing;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** What the commands for a shop's directory share: finding it, and reporting failures. */
abstract class ShopCommand extends ServerCommand {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "where the shop keeps everything (default: /var/lib/grapevine for root, else ~/.local/share/grapevine-shop)")
  @Nullable Path data;

  @SuppressWarnings("UnusedVariable") // that the option exists is enough for picocli
  @Option(names = "--help", usageHelp = true, description = "show this help")
  private boolean isHelpWanted;

  final CommandLine commandLine() {
    return commandLine(this).setExpandAtFiles(false);
  }

  /** Returns the exit code. */
  abstract int run() throws IOException, InterruptedException;

  @Override
  public final Integer call() throws InterruptedException {
    try {
      return run();
    } catch (ServeFailure e) {
      return fail(e.getMessage());
    } catch (AccessDeniedException e) {
      return fail("This user may not use " + e.getFile() + ". Run the command with sudo.");
    } catch (IOException e) {
      return fail(e.toString());
    } catch (LinkageError e) {
      return fail("This program is damaged (" + e + "). Install a package that works.");
    }
  }

  ShopDirectory directory() {
    String usual = Objects.requireNonNullElse(System.getenv(MachineSettings.DEFAULT_DIRECTORY), "");
    if (data == null && usual.isEmpty()) {
      throw wrong("choose a directory with --data");
    }
    return new ShopDirectory(data == null ? Path.of(usual) : data);
  }

  static MachineSettings settingsIn(ShopDirectory directory) throws IOException {
    return directory
        .settings()
        .orElseThrow(
            () ->
                new ServeFailure(
                    directory
                        + " holds no shop. If you have just started one there, try again in a moment. Otherwise name its directory with --data."));
  }

  final EmergencyKit kitIn(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw wrong(file + " is not a file. Copy the emergency kit there.");
    }
    try {
      return KitReader.readAndTry(file);
    } catch (IllegalArgumentException e) {
      throw wrong(file + ": " + e.getMessage());
    }
  }

  /** What other commands need to find the directory; empty for the usual one. */
  final String dataOption() {
    return data == null || data.equals(SystemdService.USUAL_DIRECTORY)
        ? ""
        : " --data " + ShellWord.of(data);
  }

  /** Why the shop must not run, if it must not. */
  final Optional<Obstacle> obstacle() throws IOException {
    return Obstacle.of(Standing.of(directory().path()), directory().path(), dataOption());
  }

  final String howToStart() throws IOException {
    Optional<Obstacle> obstacle = obstacle();
    if (obstacle.isPresent()) {
      return obstacle.get().text();
    }
    return "Start it with 'grapevine serve%s'; if it is the service, 'journalctl -u grapevine' says why it has stopped."
        .formatted(dataOption());
  }

  final int fail(@Nullable String message) {
    spec.commandLine().getErr().println(spec.name() + ": " + message);
    return ExitCode.FAILED.number();
  }
}
