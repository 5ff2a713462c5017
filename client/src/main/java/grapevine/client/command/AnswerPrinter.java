package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.client.json.Answer;
import grapevine.client.text.Screen;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Prints the answer of a command as text or, with --json, unchanged. */
abstract class AnswerPrinter extends Invocation {
  /** The lines of an answer, for people. */
  interface Text {
    List<String> of(Screen screen, Answer answer);
  }

  @Option(
      names = "--json",
      order = 1,
      description = "Print the answer as unchanged JSON, even an error.")
  private boolean json;

  final boolean isJson() {
    return json;
  }

  /** A failure is thrown again, so that the caller can explain it on stderr. */
  final Answer print(Supplier<Answer> ask, Text text) {
    Screen screen = screen();
    try {
      Answer answer = ask.get();
      (json ? List.of(answer.json()) : text.of(screen, answer)).forEach(screen::line);
      return answer;
    } catch (GrapevineException e) {
      if (json) {
        screen.line(e.json());
      }
      throw e;
    }
  }
}
