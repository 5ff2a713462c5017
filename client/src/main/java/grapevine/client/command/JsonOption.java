package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.client.json.ApiResponse;
import grapevine.client.text.Screen;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option --json, which prints the raw JSON response instead of formatted text. */
final class JsonOption {
  /** Formats a response as lines of text. */
  interface TextFormatter {
    List<String> of(Screen screen, ApiResponse answer);
  }

  @Option(names = "--json", description = "Print the raw JSON response, even for an error.")
  private boolean json;

  boolean isOn() {
    return json;
  }

  /** Prints the answer. A failure is thrown again, so that the caller can explain it on stderr. */
  ApiResponse print(Screen screen, Supplier<ApiResponse> ask, TextFormatter text) {
    try {
      ApiResponse answer = ask.get();
      if (json) {
        screen.line(answer.json());
      } else {
        text.of(screen, answer).forEach(screen::line);
      }
      return answer;
    } catch (GrapevineException e) {
      if (json) {
        screen.line(e.json());
      }
      throw e;
    }
  }
}
