package grapevine.client.dialogue;

import grapevine.client.json.TextSanitizer;
import grapevine.client.text.Screen;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Asks the user one question at a time. The inputs {@code b}, {@code q} and {@code ?} always mean
 * back, quit and help. This class prints the help itself, and turns the trace on and off. Piped
 * input is echoed, to keep the transcript readable.
 */
public record Prompt(LineSource input, Screen screen, AtomicBoolean isTraceShown) {
  private static final int ANSWER_WIDTH = 16;
  private static final String TRACE_HELP =
      "trace on shows which replica managers each call asks, with their statuses, the vector"
          + " timestamps and the gossip. trace off hides that.";

  public PromptReply ask(Question question) {
    Question fitting = fitting(question);
    while (true) {
      if (!input.isEditor()) {
        screen.out().print(fitting.text());
        screen.out().flush();
      }
      Optional<String> line = input.next(fitting);
      if (line.isEmpty()) {
        screen.line("");
        // Ctrl-D means quit; a pipe that ends early is an error.
        return new PromptReply(input.isEditor() ? PromptReply.Kind.QUIT : PromptReply.Kind.END, "");
      }
      String text = TextSanitizer.clean(line.get());
      if (!input.isEditor()) {
        screen.line(text);
      }
      if (text.equalsIgnoreCase("b") || text.equalsIgnoreCase("back")) {
        return new PromptReply(PromptReply.Kind.BACK, "");
      }
      switch (LineSource.PendingInput.of(text)) {
        case QUIT -> {
          return new PromptReply(PromptReply.Kind.QUIT, "");
        }
        case HELP -> {
          question.help().lines().forEach(screen::paragraph);
          screen.paragraph(TRACE_HELP);
        }
        case TRACE_ON -> showTrace(true);
        case TRACE_OFF -> showTrace(false);
        default -> {
          return new PromptReply(PromptReply.Kind.TEXT, text);
        }
      }
    }
  }

  private void showTrace(boolean isShown) {
    isTraceShown.set(isShown);
    screen.line(isShown ? "The trace is on, from the next call." : "The trace is off.");
  }

  /** Prints a long question on its own lines, so that a narrow window has room for the answer. */
  private Question fitting(Question question) {
    String text = question.text();
    if (text.length() + ANSWER_WIDTH > screen.width()) {
      screen.paragraph(text);
      text = "";
    }
    String shown = text.isEmpty() ? "> " : text + " > ";
    return new Question(shown, question.help(), question.completions(), question.isKept());
  }

  /** Prints a line, even while a question is open. Any thread may call it. */
  public void print(String line) {
    if (!input.showsAbove(line)) {
      screen.line(line);
    }
  }

  /** Waits up to this time for somebody who watches something, and may switch the trace. */
  LineSource.PendingInput typedWithin(Duration duration) {
    LineSource.PendingInput typed = input.typedWithin(duration);
    if (typed == LineSource.PendingInput.TRACE_ON || typed == LineSource.PendingInput.TRACE_OFF) {
      showTrace(typed == LineSource.PendingInput.TRACE_ON);
      return LineSource.PendingInput.NOTHING;
    }
    return typed;
  }

  /** Whether a person types, who can go on with another order. */
  boolean isPerson() {
    return input.isEditor();
  }
}
