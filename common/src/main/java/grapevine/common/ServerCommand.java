package grapevine.common;

import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The command-line entry point of a server process, which reports wrong arguments as picocli usage
 * errors.
 */
public abstract class ServerCommand implements Callable<Integer> {
  @Spec protected CommandSpec spec;

  /** Reports wrong arguments in one line, with exit code 2. */
  public static CommandLine commandLine(Object command) {
    CommandLine line = new CommandLine(command);
    return line.setParameterExceptionHandler(
        (e, arguments) -> {
          String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
          line.getErr().println(line.getCommandName() + ": " + reason + " (see --help)");
          return CommandLine.ExitCode.USAGE;
        });
  }

  protected final ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** The message of the reader's {@link IllegalArgumentException} must name the option. */
  protected final <T> T checked(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  protected final HostPort address(String option, String text) {
    try {
      return HostPort.parse(text);
    } catch (IllegalArgumentException e) {
      throw wrong(option + ": " + e.getMessage());
    }
  }
}
