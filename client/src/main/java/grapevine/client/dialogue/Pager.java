package grapevine.client.dialogue;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Shows a numbered list in parts that fit the window, so that no item scrolls away unseen. */
@NullMarked
final class Pager {
  /** An empty line, and a question that may take two. */
  private static final int QUESTION_ROWS = 3;

  /** The trace of the request that has loaded the list stands above it. */
  private static final int TRACE_ROWS = 6;

  interface Part {
    /** The lines for the items from the first index up to, but without, the second. */
    List<String> lines(int from, int to);
  }

  private final DialogueContext conversation;
  private final Part part;
  private int shown;

  Pager(DialogueContext conversation, Part part) {
    this.conversation = conversation;
    this.part = part;
  }

  static boolean asksForMore(PromptReply reply) {
    return reply.says("n") || reply.says("more");
  }

  /** How many items have been shown. */
  int shown() {
    return shown;
  }

  void showFirst(int size) {
    shown = 0;
    showNext(size);
  }

  /** Shows at least one item, however low the window is. */
  void showNext(int size) {
    Prompt prompt = conversation.prompt();
    boolean isBelowTrace = shown == 0 && prompt.isTraceShown().get();
    int room = prompt.input().rows() - QUESTION_ROWS - (isBelowTrace ? TRACE_ROWS : 0);
    int to = shown + Math.min(size - shown, Math.max(1, room));
    while (to > shown + 1 && lines(to).size() > room) {
      to--;
    }
    lines(to).forEach(conversation.screen()::line);
    shown = to;
  }

  private List<String> lines(int to) {
    return conversation.screen().fitted(part.lines(shown, to));
  }
}
