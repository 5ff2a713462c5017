package grapevine.client.dialogue;

/** Thrown when the user presses Ctrl-C at a prompt. */
public final class PromptInterrupted extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public PromptInterrupted() {
    super("interrupted", null, false, false);
  }
}
