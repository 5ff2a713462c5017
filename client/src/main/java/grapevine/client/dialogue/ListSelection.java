package grapevine.client.dialogue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/**
 * Matches the user's input against a numbered list, by number, name or part of a name. If several
 * items match, {@code candidates} lists their names, with the numbers of items that share a name.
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
    String wanted = typed.toLowerCase(Locale.ROOT);
    List<String> lower = names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    boolean isWholeName = lower.contains(wanted);
    List<Integer> found = new ArrayList<>();
    List<String> candidates = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String name = lower.get(i);
      if (isWholeName ? name.equals(wanted) : name.contains(wanted)) {
        boolean isShared = lower.indexOf(name) != lower.lastIndexOf(name);
        found.add(i);
        candidates.add(names.get(i) + (isShared ? " (type " + (i + 1) + ")" : ""));
      }
    }
    return found.size() == 1
        ? new ListSelection(OptionalInt.of(found.get(0)), List.of())
        : new ListSelection(OptionalInt.empty(), candidates);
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
