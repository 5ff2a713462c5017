package grapevine.client.command;

import grapevine.client.dialogue.LineSource;
import grapevine.client.dialogue.Prompt;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import picocli.CommandLine.Mixin;

/** A command that asks questions. It needs a terminal or piped answers. */
abstract class DialogueCommand extends BaseCommand {
  @Mixin private ConnectionOptions connection;

  abstract ExitCode talk(Connection api, Prompt prompt, Screen screen);

  /** The command that does the same without questions, for the error message. */
  abstract String inScripts();

  @Override
  public final Integer call() {
    UserTerminal terminal = terminal();
    try (Connection api = connection.connect(terminal)) {
      LineSource input = terminal.input().get();
      if (!terminal.inputIsTerminal() && input.isAtEnd()) {
        throw new UsageException(
            "needs a terminal or piped answers; in scripts use " + inScripts());
      }
      return talk(api, new Prompt(input, terminal.screen()), terminal.screen()).number();
    }
  }
}
