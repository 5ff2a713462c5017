package grapevine.client.command;

import grapevine.client.dialogue.LineSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/**
 * Reads the password from a file, the environment or a prompt. The password is never a command-line
 * argument, because other users can see arguments and the shell saves them in its history.
 */
final class PasswordOptions {
  private static final String VARIABLE = "GRAPEVINE_PASSWORD";
  private static final long FILE_BYTES_MAX = 4096;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "Read the password from the first line of FILE. Default: $"
              + VARIABLE
              + ", else a prompt.")
  private Path file;

  boolean hasFile() {
    return file != null;
  }

  /**
   * @param isNew a new password, which has to be typed twice
   */
  String read(UserTerminal terminal, boolean isNew) {
    String fromEnvironment = terminal.environment().getOrDefault(VARIABLE, "");
    if (file != null) {
      return fromFile(file, "password");
    }
    if (!fromEnvironment.isEmpty()) {
      return fromEnvironment;
    }
    return asked(terminal, "Password", isNew, "give --password-file or set " + VARIABLE);
  }

  /**
   * @param label begins the question
   * @param remedy says what a script must do instead
   */
  static String asked(UserTerminal terminal, String label, boolean isNew, String remedy) {
    LineSource input = terminal.questions().get();
    UnaryOperator<String> answer =
        question ->
            input.secret(question).orElseThrow(() -> new UsageException("no password: " + remedy));
    String password = answer.apply(label + ": ");
    if (isNew && input.isEditor() && !password.equals(answer.apply(label + " again: "))) {
      throw new UsageException("the two passwords differ");
    }
    return password;
  }

  /** The file's first line. {@code what} names it for the error message. */
  static String fromFile(Path file, String what) {
    try {
      if (Files.size(file) > FILE_BYTES_MAX) {
        throw new IOException("it has more than " + FILE_BYTES_MAX + " bytes");
      }
      return Files.readString(file, StandardCharsets.UTF_8).lines().findFirst().orElse("");
    } catch (IOException e) {
      throw new UsageException("cannot read the " + what + " from " + file + ": " + e.getMessage());
    }
  }
}
