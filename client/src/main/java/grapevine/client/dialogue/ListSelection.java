package grapevine.client.dialogue;

import grapevine.ordering.text.FoldedText;
import grapevine.ordering.text.SearchWords;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Matches the user's input against a numbered list, by number, name, part of a name, or its words
 * in any order. If several items match, {@code candidates} lists their names, with the numbers of
 * items that share a name.
 */
public record ListSelection(OptionalInt index, List<String> candidates) {
  private static final int CANDIDATES_MAX = 4;

  public static ListSelection of(String typed, List<String> names) {
    if (typed.isEmpty()) {
      return new ListSelection(OptionalInt.empty(), List.of());
    }
    OptionalInt number = DialogueContext.number(typed, 1, names.size());
    if (number.isPresent()) {
      return new ListSelection(OptionalInt.of(number.getAsInt() - 1), List.of());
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
    List<String> candidates = new ArrayList<>();
    for (int i : found) {
      boolean isShared = lower.indexOf(lower.get(i)) != lower.lastIndexOf(lower.get(i));
      candidates.add(names.get(i) + (isShared ? " (type " + (i + 1) + ")" : ""));
    }
    return found.size() == 1
        ? new ListSelection(OptionalInt.of(found.get(0)), List.of())
        : new ListSelection(OptionalInt.empty(), candidates);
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
    return "Which? " + some + (candidates.size() > CANDIDATES_MAX ? "; ..." : "");
  }
}
