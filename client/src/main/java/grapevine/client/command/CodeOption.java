package grapevine.client.command;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option --code. Unlike a password, a code can be an argument, because it works only once. */
@NullMarked
final class CodeOption {
  @Option(
      names = "--code",
      paramLabel = "CODE",
      description =
          "The code from your authenticator app, or a recovery code. Default: a prompt, if your account needs one.")
  private @Nullable String code;

  /** Null also for an empty option, as from a script's variable that is not set. */
  @Nullable String given() {
    return code == null || code.isBlank() ? null : code;
  }
}
