package grapevine.client.command;

import grapevine.client.request.ExitCode;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code grapevine completion}: prints a script that completes commands and options in a shell. */
@Command(
    name = "completion",
    description = "Print a script that completes commands and options in bash or zsh.",
    footer = {
      "  source <(grapevine completion bash)",
      "  grapevine completion zsh > ~/.grapevine/completion.zsh"
    })
final class CompletionCommand extends BaseCommand {
  @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
  private String shell;

  @Override
  public Integer call() {
    String script = AutoComplete.bash("grapevine", spec.root().commandLine());
    String text =
        switch (shell) {
          case "bash" -> script;
          case "zsh" -> "autoload -U +X compinit && compinit\n" + script;
          default -> throw new UsageException("SHELL must be bash or zsh");
        };
    screen().line(text);
    return ExitCode.DONE.number();
  }
}
