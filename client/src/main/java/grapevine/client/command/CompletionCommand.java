package grapevine.client.command;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code grapevine completion}: prints a script that completes commands and options in a shell. */
final class CompletionCommand {

  private CompletionCommand() {}

  @Command(
      name = "completion",
      description = "Print a script that completes commands and options in bash or zsh.",
      footer = {
        "  source <(grapevine completion bash)",
        "  grapevine completion zsh > ~/.grapevine/completion.zsh"
      })
  static void completion(
      @Parameters(paramLabel = "SHELL", description = "bash or zsh.") String shell,
      @Mixin CommandContext user) {
    String script = AutoComplete.bash("grapevine", user.root().commandLine());
    String text =
        switch (shell) {
          case "bash" -> script;
          case "zsh" -> "autoload -U +X compinit && compinit\n" + script;
          default -> throw new UsageException("SHELL must be bash or zsh");
        };
    user.screen().line(text);
  }
}
