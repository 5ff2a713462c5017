package grapevine.ordering.restaurants;

import grapevine.ordering.Bounds;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Merges the changes of a list of diets or allergens word by word. A null list means that nothing
 * is stated. Where two changes disagree, the result promises the customer less.
 */
@NullMarked
final class WordMerge {
  private WordMerge() {}

  /**
   * What one {@link MenuEditMerge.Edit} has done to the list.
   *
   * @param replaces whether the edit does not say what it has seen, so that only its result counts
   */
  record Change(
      boolean replaces,
      @Nullable List<String> before,
      @Nullable List<String> after,
      @Nullable List<String> winner) {

    /** The recipe is the winner's, so a new diet counts only if the winner has it too. */
    private @Nullable List<String> dietsThatCount() {
      return after == null
          ? null
          : after.stream()
              .filter(diet -> orEmpty(before).contains(diet) || orEmpty(winner).contains(diet))
              .toList();
    }

    /** For the same reason, an allergen is removed only if the winner lacks it too. */
    private @Nullable List<String> allergensThatCount() {
      Stream<String> staying = orEmpty(before).stream().filter(orEmpty(winner)::contains);
      List<String> allergens = Stream.concat(orEmpty(after).stream(), staying).distinct().toList();
      return allergens.isEmpty() && (after == null || winner == null) ? null : allergens;
    }

    private boolean addsWordMissingFrom(@Nullable List<String> words) {
      return orEmpty(after).stream()
          .anyMatch(word -> !orEmpty(before).contains(word) && !orEmpty(words).contains(word));
    }
  }

  /**
   * @param start has the words that none of the changes touches
   * @param changes the oldest first
   */
  static @Nullable List<String> diets(@Nullable List<String> start, List<Change> changes) {
    List<String> diets = start;
    for (Change change : changes) {
      diets =
          change.replaces ? change.after : changed(diets, change.before, change.dietsThatCount());
    }
    return diets;
  }

  /** The same for allergens. */
  static @Nullable List<String> allergens(@Nullable List<String> start, List<Change> changes) {
    List<String> allergens = start;
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      if (change.replaces) {
        allergens = change.after;
      } else if (change.after == null && isConcurrent(changes, i)) {
        // A list reads as complete. If "not stated" removed its words from a concurrent change, the
        // rest would say that the dish is free of them. So it keeps them.
        allergens = changed(allergens, null, change.before);
      } else {
        allergens = changed(allergens, change.before, change.allergensThatCount());
      }
    }
    return allergens;
  }

  /**
   * Whether a change to "not stated" has missed the change before it, or was missed by the next.
   */
  private static boolean isConcurrent(List<Change> changes, int index) {
    return (index > 0 && changes.get(index - 1).addsWordMissingFrom(changes.get(index).before))
        || (index + 1 < changes.size() && changes.get(index + 1).before != null);
  }

  /** Adds the words that an edit has added, and removes those that it has removed. */
  private static @Nullable List<String> changed(
      @Nullable List<String> words, @Nullable List<String> before, @Nullable List<String> after) {
    if (Objects.equals(before, after)) {
      return words;
    }
    List<String> now = orEmpty(words);
    List<String> seen = orEmpty(before);
    List<String> wanted = orEmpty(after);
    List<String> merged =
        Stream.concat(
                wanted.stream().filter(word -> now.contains(word) || !seen.contains(word)),
                now.stream().filter(word -> !seen.contains(word) && !wanted.contains(word)))
            .limit(Bounds.DISH_WORDS)
            .toList();
    return merged.isEmpty() && after == null ? null : merged;
  }

  private static List<String> orEmpty(@Nullable List<String> words) {
    return Objects.requireNonNullElse(words, List.of());
  }
}
