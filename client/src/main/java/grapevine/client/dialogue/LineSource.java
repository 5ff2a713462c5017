package grapevine.client.dialogue;

import java.io.InputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Reads the user's input from a terminal with a line editor, or from a pipe. Not thread-safe. */
public interface LineSource {

  static LineSource of(InputStream input) {
    return new PipedInput(input);
  }

  /** Waits for a line without reading it. True at the end of the input, never for a terminal. */
  boolean isAtEnd();

  /**
   * Returns the next line, or empty at the end of the input and from then on.
   *
   * @throws PromptInterrupted after Ctrl-C
   */
  Optional<String> next(Question question);

  /** Reads a line that is neither shown nor kept in the history. */
  Optional<String> secret(String question);

  /** Whether this source itself prints the question and the typed text. */
  boolean isEditor();

  /** The result of checking for user input while the client is showing live updates. */
  enum PendingInput {
    NOTHING,
    HELP,
    TRACE_ON,
    TRACE_OFF,
    QUIT,
    /** Enter, something else, or the end of the input. */
    ANYTHING;

    /** What a line means, also at a prompt. */
    public static PendingInput of(String line) {
      return switch (line.strip().toLowerCase(Locale.ROOT)) {
        case "?", "help" -> HELP;
        case "trace on" -> TRACE_ON;
        case "trace off" -> TRACE_OFF;
        case "q", "quit" -> QUIT;
        default -> ANYTHING;
      };
    }
  }

  /** How many lines the user sees at once. There is no limit without a terminal. */
  default int rows() {
    return Integer.MAX_VALUE;
  }

  /** Waits up to this time. */
  PendingInput typedWithin(Duration duration);

  /** Prints a line above the one being edited. False if none is. Any thread may call it. */
  boolean showsAbove(String line);

  /** Whether a question waits that output would split from its answer. Any thread may call it. */
  default boolean isQuestionOpen() {
    return false;
  }
}
