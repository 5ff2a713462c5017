package grapevine.ordering.stories;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Tries every story up to a length. A story ends at a refused step, which changes nothing, and at
 * its first difference. Of the stories that go wrong in the same way, the shortest is kept.
 */
@NullMarked
final class StorySearch {
  /** A pair costs as much as three steps, and there are as many pairs as stories. */
  private static final int STEPS_WITH_PAIR_MAX = 4;

  private final Map<String, Story> wrong = new TreeMap<>();
  private long stories;
  private long refused;
  private long pairs;

  /** A story can also end with a pair of concurrent steps, which counts as two. */
  void tryAll(Start start, int steps) {
    walk(Story.of(start), steps, Math.min(steps, STEPS_WITH_PAIR_MAX) - 2);
  }

  @Override
  public String toString() {
    return "%d stories, of which %d end with a refusal, and %d pairs"
        .formatted(stories, refused, pairs);
  }

  List<String> wrongStories() {
    return wrong.values().stream()
        .map(
            story ->
                story.differences().stream()
                    .map(it -> it.rule() + " " + it.detail())
                    .collect(Collectors.joining("; ", story.text() + " -> ", "\n")))
        .sorted(Comparator.comparing(String::length))
        .toList();
  }

  private void walk(Story story, int steps, int stepsBeforePair) {
    if (!agrees(story)) {
      return;
    }
    if (stepsBeforePair >= 0) {
      tryPairsAfter(story);
    }
    for (Step step : steps == 0 ? List.<Step>of() : possibleSteps(story)) {
      Story next = named(story, step, () -> story.then(step));
      stories++;
      if (next.facts().equals(story.facts())) {
        refused++;
        agrees(next);
      } else {
        walk(next, steps - 1, stepsBeforePair - 1);
      }
    }
  }

  private void tryPairsAfter(Story story) {
    List<Step> steps =
        possibleSteps(story).stream()
            .filter(step -> story.facts().verdict(step) != Facts.Verdict.REFUSED)
            .toList();
    for (Step first : steps) {
      for (Step second : steps) {
        // Stripe decides nothing on our state, so a failure that comes second is a plain story.
        if (second != Step.STRIPE_REFUND_FAILS) {
          Optional<Story> both =
              named(story, List.of(first, second), () -> story.thenBoth(first, second));
          pairs += both.isPresent() ? 1 : 0;
          both.ifPresent(this::agrees);
        }
      }
    }
  }

  private static List<Step> possibleSteps(Story story) {
    return Arrays.stream(Step.values())
        .filter(step -> story.facts().verdict(step) != Facts.Verdict.IMPOSSIBLE)
        .toList();
  }

  private boolean agrees(Story story) {
    if (!story.differences().isEmpty()) {
      String text = story.text();
      String kind =
          text.substring(text.lastIndexOf(' '))
              + story.differences().stream().map(Books.Difference::rule).toList();
      wrong.merge(kind, story, (a, b) -> length(b) < length(a) ? b : a);
    }
    return story.differences().isEmpty();
  }

  private static int length(Story story) {
    return story.text().substring(story.text().indexOf(':')).split(" ", -1).length;
  }

  private static <T> T named(Story story, Object steps, Supplier<T> action) {
    try {
      return action.get();
    } catch (RuntimeException | AssertionError failure) {
      throw new AssertionError(story.text() + " " + steps, failure);
    }
  }
}
