package grapevine.client.dialogue;

import grapevine.ordering.text.FoldedText;
import grapevine.ordering.text.SearchWords;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Matches the user's input against a numbered list, by number, name, part of a name, or its words
 * in any order. If several items match, {@code candidates} lists their names with their numbers.
 *
 * @param isGuess true if nothing matches, and the candidates are spelt nearly like the input
 */
public record ListSelection(OptionalInt index, List<String> candidates, boolean isGuess) {
  private static final int CANDIDATES_MAX = 8;

  public static ListSelection of(String typed, List<String> names) {
    if (typed.isEmpty()) {
      return new ListSelection(OptionalInt.empty(), List.of(), false);
    }
    OptionalInt number = DialogueContext.number(typed, 1, names.size());
    if (number.isPresent()) {
      return new ListSelection(OptionalInt.of(number.getAsInt() - 1), List.of(), false);
    }
    String wanted = FoldedText.of(typed);
    List<String> lower = names.stream().map(FoldedText::of).toList();
    List<Integer> found = matching(lower, wanted::equals);
    if (found.isEmpty()) {
      found = matching(lower, name -> name.contains(wanted));
    }
    List<String> words = stems(typed);
    if (found.isEmpty() && !words.isEmpty()) {
      found = matching(lower, name -> stems(name).containsAll(words));
    }
    if (found.size() == 1) {
      return new ListSelection(OptionalInt.of(found.get(0)), List.of(), false);
    }
    boolean isGuess = found.isEmpty();
    if (isGuess && !words.isEmpty()) {
      List<String> spelt = NearMiss.words(typed);
      found = matching(lower, name -> isNear(spelt, NearMiss.words(name)));
    }
    List<String> candidates = found.stream().map(i -> numbered(names, i)).toList();
    return new ListSelection(OptionalInt.empty(), candidates, isGuess);
  }

  static String numbered(List<String> names, int index) {
    return names.get(index) + " (type " + (index + 1) + ")";
  }

  private static boolean isNear(List<String> typed, List<String> name) {
    return typed.stream().allMatch(word -> NearMiss.closest(word, name).isPresent());
  }

  private static List<Integer> matching(List<String> names, Predicate<String> isWanted) {
    return IntStream.range(0, names.size())
        .filter(i -> isWanted.test(names.get(i)))
        .boxed()
        .toList();
  }

  private static List<String> stems(String text) {
    return SearchWords.of(text).words().stream().map(SearchWords.Word::stem).toList();
  }

  /** The message if the text does not match exactly one item. */
  public String advice(String what, int size) {
    if (candidates.isEmpty()) {
      return "Type the number of " + what + ", from 1 to " + size + ", or its name.";
    }
    String some =
        String.join("; ", candidates.subList(0, Math.min(CANDIDATES_MAX, candidates.size())));
    int others = candidates.size() - CANDIDATES_MAX;
    String all = others > 0 ? some + "; and " + others + " more" : some;
    return isGuess ? "Did you mean " + all + "?" : "Which? " + all;
  }
}
