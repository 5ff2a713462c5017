package grapevine.client.command;

import grapevine.client.dialogue.CommandAdvice;
import grapevine.client.dialogue.LineSource;
import grapevine.client.dialogue.Prompt;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Mixin;

/** The options of an interactive command, which needs a terminal or answers from a pipe. */
final class InteractiveCommandMixin extends CommandContext {
  interface InteractiveCommand {
    ExitCode run(Connection api, Prompt prompt, Screen screen);
  }

  @Mixin private ConnectionOptions connection;

  /**
   * @param inScripts the command that does the same without questions, for the error message
   */
  int talk(String inScripts, InteractiveCommand dialogue) {
    AtomicBoolean isTraceShown = new AtomicBoolean();
    try (Connection api = connection.connect(terminal(), isTraceShown)) {
      LineSource input = terminal().input().get();
      if (!terminal().inputIsTerminal() && input.isAtEnd()) {
        throw new UsageException("needs a terminal or piped answers; in scripts use " + inScripts);
      }
      Prompt prompt = new Prompt(input, screen(), isTraceShown);
      try (Inbox inbox = new Inbox(screen(), lines -> printUnasked(prompt, lines))) {
        inbox.follow(api);
        return connection.withGossip(
            terminal(),
            api,
            input,
            isTraceShown::get,
            () -> dialogue.run(api, prompt, screen()).number());
      }
    }
  }

  CommandAdvice commandAdvice() {
    return connection.commandAdvice(terminal());
  }

  Connection connectWithoutSession() {
    return connection.connectWithoutSession(terminal());
  }

  private void printUnasked(Prompt prompt, String lines) {
    terminal().waitDisplay().outputFollows();
    prompt.print(lines);
  }
}
