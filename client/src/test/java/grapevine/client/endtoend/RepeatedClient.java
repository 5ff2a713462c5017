package grapevine.client.endtoend;

import grapevine.client.command.RootCommand;
import grapevine.client.command.UserTerminal;
import grapevine.client.dialogue.LineSource;
import grapevine.client.dialogue.PromptInterrupted;
import grapevine.client.dialogue.Question;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a command again and again in the real terminal, which saves starting a JVM for each Ctrl-C.
 * It also prints where in the code the interrupted question was asked.
 */
@NullMarked
record RepeatedClient(LineSource editor) implements LineSource {

  public static void main(String[] arguments) {
    UserTerminal real = UserTerminal.ofProcess();
    LineSource editor = real.input().get();
    LineSource input = new RepeatedClient(editor);
    UserTerminal terminal =
        new UserTerminal(
            real.stdin(), () -> input, true, real.screen(), real.environment(), real.waitDisplay());
    for (int run = 1; run <= 100; run++) {
      int exitCode = RootCommand.run(terminal, arguments);
      real.screen().line("run " + run + " ended with " + exitCode);
      awaitEnter(editor);
    }
  }

  /** JLine can report one Ctrl-C twice. The real client has ended before the second report. */
  private static void awaitEnter(LineSource editor) {
    Question again = Question.personal("again > ", "");
    try {
      editor.next(again);
    } catch (PromptInterrupted secondReport) {
      Thread.interrupted();
      editor.next(again);
    }
  }

  @Override
  public Optional<String> next(Question question) {
    try {
      return editor.next(question);
    } catch (PromptInterrupted e) {
      StackWalker.StackFrame asker =
          StackWalker.getInstance()
              .walk(
                  frames ->
                      frames
                          .filter(
                              it ->
                                  !it.getClassName()
                                      .matches(".*(RepeatedClient|Prompt|DialogueContext)"))
                          .findFirst())
              .orElseThrow();
      System.out.println("asked at (" + asker.getFileName() + ":" + asker.getLineNumber() + ")");
      throw e;
    }
  }

  @Override
  public boolean isAtEnd() {
    return editor.isAtEnd();
  }

  @Override
  public Optional<String> secret(String question) {
    return editor.secret(question);
  }

  @Override
  public boolean isEditor() {
    return editor.isEditor();
  }

  @Override
  public PendingInput typedWithin(Duration duration) {
    return editor.typedWithin(duration);
  }

  @Override
  public boolean showsAbove(String line) {
    return editor.showsAbove(line);
  }
}
