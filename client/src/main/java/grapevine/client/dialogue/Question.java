package grapevine.client.dialogue;

import java.util.List;
import java.util.function.Function;

/**
 * A prompt's question, with its help text and Tab completions. The answer is saved in the input
 * history only if it has no personal data ({@code isKept}).
 */
public record Question(
    String text, String help, Function<String, List<String>> completions, boolean isKept) {

  /** A question about personal data, without completions or history. */
  public static Question personal(String text, String help) {
    return new Question(text, help, typed -> List.of(), false);
  }

  /** A question that suggests these words; other answers are possible too. */
  public static Question ofWords(String text, String help, List<String> words) {
    List<String> fixed = List.copyOf(words);
    return new Question(text, help, typed -> fixed, true);
  }
}
