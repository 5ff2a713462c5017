package grapevine.faults.storm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The three machines that {@code faults/storm.sh} has made. They are numbered from 1, and a new
 * machine takes the number of the one that it replaces.
 *
 * @param world the directory with their disks and addresses
 * @param script {@code faults/machine.sh}
 */
public record Machines(Path world, Path script) {

  /** The script could not do what it was asked. The message is what it printed. */
  public static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    Failure(String message) {
      super(message);
    }
  }

  public String url(int machine) {
    try {
      return "https://" + Files.readString(host(machine).resolve("name")).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path disk(int machine) {
    return host(machine).resolve("disk");
  }

  /** Runs a function of the script, and returns what it printed. */
  public String run(String function, Object... arguments) throws InterruptedException {
    List<String> command = new ArrayList<>(List.of(script.toString(), function));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (process.waitFor() != 0) {
        throw new Failure(String.join(" ", command.subList(1, command.size())) + ": " + output);
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path host(int machine) {
    return world.resolve("host" + machine);
  }
}
