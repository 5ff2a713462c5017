package grapevine.ordering.stories;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Tries every sequence of {@link CardEvent}s up to a length, and goes on only once from equal
 * states. If something is still late at the end of a story, it then arrives. A story ends at its
 * first fault, and the shortest story of each fault is kept.
 */
@NullMarked
final class CardSearch {
  /**
   * Enough stories to keep the cores busy, and few enough for their next steps to be collected in
   * the young generation.
   */
  private static final int BATCH = 64;

  private static final Comparator<CardStory> BY_LENGTH =
      Comparator.comparing(story -> story.events().size());

  private record State(CardStory story, long key) {}

  private final Set<CardEvent> events;
  private final Map<CardEvent.Kind, Integer> caps;

  /** For each state, the most events that were still to follow when it was reached. */
  private final Map<Long, Integer> reached = new HashMap<>();

  private final Map<String, CardStory> wrong = new TreeMap<>();
  private long steps;

  /**
   * @param caps how often the events of a kind can happen in one story. Other kinds have no cap
   */
  CardSearch(Set<CardEvent> events, Map<CardEvent.Kind, Integer> caps) {
    this.events = EnumSet.copyOf(events);
    this.caps = caps;
  }

  /**
   * Goes deeper in rounds, so that it goes on from each state only by a shortest story. The last
   * round adds two events, because nothing goes on from the second.
   */
  CardSearch tryAll(CardStory start, int length) {
    List<State> first = List.of(stateOf(start));
    for (int depth = 1; depth <= length - 2; depth++) {
      walk(first, depth, false);
    }
    // The round that is skipped would have reached each known state with one more event to go.
    reached.replaceAll((key, eventsLeft) -> eventsLeft + 1);
    walk(first, length, true);
    return this;
  }

  int states() {
    return reached.size();
  }

  long steps() {
    return steps;
  }

  /** The shortest first. */
  List<CardStory> wrongStories() {
    return wrong.values().stream().sorted(BY_LENGTH).toList();
  }

  /**
   * All cores make the next steps, but one thread merges the states, and always in the same
   * sequence. So each run goes on from the same stories.
   */
  private void walk(List<State> states, int eventsLeft, boolean isLastRound) {
    List<CardStory> stories = new ArrayList<>();
    for (State state : states) {
      if (isRight(state.story) && reached.getOrDefault(state.key, -1) < eventsLeft) {
        reached.put(state.key, eventsLeft);
        stories.add(state.story);
      }
    }
    if (eventsLeft == 0 && isLastRound) {
      stories.parallelStream()
          .flatMap(story -> Stream.ofNullable(story.then(CardEvent.CATCH_UP)))
          .toList()
          .forEach(this::isRight);
    }
    for (int from = 0; eventsLeft > 0 && from < stories.size(); from += BATCH) {
      List<CardStory> batch = stories.subList(from, Math.min(from + BATCH, stories.size()));
      List<State> next = batch.parallelStream().flatMap(this::statesAfter).toList();
      steps += next.size();
      walk(next, eventsLeft - 1, isLastRound);
    }
  }

  private Stream<State> statesAfter(CardStory story) {
    return events.stream()
        .filter(event -> isWithinCap(story, event.kind))
        .flatMap(event -> Stream.ofNullable(story.then(event)))
        .map(this::stateOf);
  }

  private State stateOf(CardStory story) {
    long key = story.key();
    for (CardEvent event : story.events()) {
      // What is left of the caps is a part of the state.
      key += caps.containsKey(event.kind) ? CardStory.mix(event.kind.name().hashCode()) : 0;
    }
    return new State(story, key);
  }

  private boolean isWithinCap(CardStory story, CardEvent.Kind kind) {
    Integer cap = caps.get(kind);
    return cap == null || story.events().stream().filter(it -> it.kind == kind).count() < cap;
  }

  private boolean isRight(CardStory story) {
    if (story.fault() != null) {
      wrong.merge(story.fault(), story, BinaryOperator.minBy(BY_LENGTH));
    }
    return story.fault() == null;
  }
}
