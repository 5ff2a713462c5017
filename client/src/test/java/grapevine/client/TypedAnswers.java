package grapevine.client;

import grapevine.client.dialogue.LineSource;
import grapevine.client.dialogue.Question;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;

/** A person at a terminal, who gives these answers in turn and then ends the input. */
@NullMarked
final class TypedAnswers implements LineSource {
  /** The questions whose answers were not shown. */
  final List<String> secretQuestions = new ArrayList<>();

  private final Queue<String> answers;

  TypedAnswers(String... answers) {
    this.answers = new ArrayDeque<>(List.of(answers));
  }

  @Override
  public Optional<String> next(Question question) {
    return Optional.ofNullable(answers.poll());
  }

  @Override
  public Optional<String> secret(String question) {
    secretQuestions.add(question);
    return Optional.ofNullable(answers.poll());
  }

  @Override
  public boolean isAtEnd() {
    return false;
  }

  @Override
  public boolean isEditor() {
    return true;
  }

  @Override
  public PendingInput typedWithin(Duration duration) {
    return PendingInput.ANYTHING;
  }

  @Override
  public boolean showsAbove(String line) {
    return false;
  }
}
