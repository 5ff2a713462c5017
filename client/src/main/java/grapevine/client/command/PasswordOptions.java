package grapevine.client.command;

import grapevine.client.dialogue.LineSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
      return fromFile();
    }
    if (!fromEnvironment.isEmpty()) {
      return fromEnvironment;
    }
    LineSource input = terminal.input().get();
    String password = asked(input, "Password: ");
    if (isNew && input.isEditor() && !password.equals(asked(input, "Password again: "))) {
      throw new UsageException("the two passwords differ");
    }
    return password;
  }

  private static String asked(LineSource input, String question) {
    return input
        .secret(question)
        .orElseThrow(
            () -> new UsageException("no password: give --password-file or set " + VARIABLE));
  }

  private String fromFile() {
    try {
      if (Files.size(file) > FILE_BYTES_MAX) {
        throw new IOException("it has more than " + FILE_BYTES_MAX + " bytes");
      }
      return Files.readString(file, StandardCharsets.UTF_8).lines().findFirst().orElse("");
    } catch (IOException e) {
      throw new UsageException("cannot read the password from " + file + ": " + e.getMessage());
    }
  }
}
