package grapevine.ordering.stories;

import static grapevine.ordering.stories.CardEvent.ADD_JUICE;
import static grapevine.ordering.stories.CardEvent.CANCEL;
import static grapevine.ordering.stories.CardEvent.DASHBOARD_REFUND_ALL;
import static grapevine.ordering.stories.CardEvent.DASHBOARD_REFUND_MOST;
import static grapevine.ordering.stories.CardEvent.HAND_OVER;
import static grapevine.ordering.stories.CardEvent.OLD_RECORDS_ARE_SEARCHED;
import static grapevine.ordering.stories.CardEvent.READY;
import static grapevine.ordering.stories.CardEvent.REFUND_ALL;
import static grapevine.ordering.stories.CardEvent.REFUND_COLA;
import static grapevine.ordering.stories.CardEvent.REFUND_FAILS;
import static grapevine.ordering.stories.CardEvent.REFUND_IS_CANCELLED;
import static grapevine.ordering.stories.CardEvent.REFUND_MORE_THAN_A_COLA;
import static grapevine.ordering.stories.CardEvent.REMOVE_COLA;
import static grapevine.ordering.stories.CardEvent.REOPEN;
import static grapevine.ordering.stories.CardEvent.REPAY;
import static grapevine.ordering.stories.CardEvent.SETTLE;
import static grapevine.ordering.stories.CardEvent.SETTLE_OTHERWISE;
import static grapevine.ordering.stories.CardEvent.STRIPE_REFUSES;
import static grapevine.ordering.stories.CardEvent.SWITCH_TO_DOOR;
import static grapevine.ordering.stories.CardEvent.UPGRADE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What goes back to the card is right after every short sequence of events.
 *
 * <p>Beside the model in {@link Customer}, the search checks three rules. No report but a lone
 * refund in the dashboard changes the sale, a credit note, a receipt or what is due. No automatic
 * refund is decided while a surprise is unsettled. And a story without a surprise has the same
 * books as under the previous rules.
 *
 * <p>Under older rules, the model copies the books until the payment record has its first update
 * under the current ones. {@link ReleasedCardStoriesTest} keeps the hard cases of the older rules.
 */
@NullMarked
class CardSearchTest {
  private static final Set<CardEvent> ALL = EnumSet.allOf(CardEvent.class);

  /** Nothing is late, and the refunds in the dashboard are large. */
  private static final Set<CardEvent> SURPRISING =
      Set.of(
          READY,
          REMOVE_COLA,
          ADD_JUICE,
          SWITCH_TO_DOOR,
          HAND_OVER,
          REFUND_COLA,
          REFUND_MORE_THAN_A_COLA,
          CANCEL,
          REOPEN,
          DASHBOARD_REFUND_MOST,
          DASHBOARD_REFUND_ALL,
          REFUND_FAILS,
          REFUND_IS_CANCELLED,
          REPAY,
          SETTLE,
          SETTLE_OTHERWISE,
          UPGRADE,
          OLD_RECORDS_ARE_SEARCHED);

  @Test
  void no_story_of_four_events_has_a_fault() {
    assertThat(search(Rules.CURRENT, 4, ALL, Map.of())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVEL_11", "LEVEL_12"})
  void no_story_of_four_events_has_a_fault_if_it_begins_under_older_rules(Rules rules) {
    assertThat(search(rules, 4, SURPRISING, Map.of())).isEmpty();
  }

  @Test
  void a_story_of_three_events_without_a_surprise_posts_the_same_as_at_level_12() {
    assertThat(search("Beside level 12", CardStory::besideLevel12, 3, ALL, Map.of())).isEmpty();
  }

  @Test
  @Tag("long")
  void a_story_of_five_events_without_a_surprise_posts_the_same_as_at_level_12() {
    assertThat(search("Beside level 12", CardStory::besideLevel12, 5, ALL, Map.of())).isEmpty();
  }

  @Test
  @Tag("long")
  void no_story_of_six_events_has_a_fault() {
    Set<CardEvent> events =
        EnumSet.complementOf(EnumSet.of(DASHBOARD_REFUND_MOST, DASHBOARD_REFUND_ALL));
    assertThat(search(Rules.CURRENT, 6, events, Map.of())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void no_story_of_six_events_with_large_refunds_in_the_dashboard_has_a_fault(Rules rules) {
    assertThat(search(rules, 6, SURPRISING, Map.of())).isEmpty();
  }

  /** Each hand-over has a tip, no refund is for all that is left, and Stripe refuses none. */
  @Test
  @Tag("long")
  void no_story_of_eight_events_with_one_event_of_each_kind_has_a_fault() {
    Map<CardEvent.Kind, Integer> caps = new EnumMap<>(CardEvent.Kind.class);
    Stream.of(CardEvent.Kind.values()).forEach(kind -> caps.put(kind, 1));
    Set<CardEvent> events =
        EnumSet.complementOf(
            EnumSet.of(
                DASHBOARD_REFUND_MOST,
                DASHBOARD_REFUND_ALL,
                HAND_OVER,
                REFUND_ALL,
                STRIPE_REFUSES));
    assertThat(search(Rules.CURRENT, 8, events, caps)).isEmpty();
  }

  @Test
  void two_credit_notes_can_be_withdrawn_although_a_removal_has_taken_over_a_part_of_one() {
    CardStory story =
        CardStory.told(
            Rules.CURRENT,
            Start.Paying.IDEAL,
            REFUND_MORE_THAN_A_COLA,
            REMOVE_COLA,
            REFUND_COLA,
            REFUND_FAILS,
            REFUND_FAILS,
            SETTLE_OTHERWISE);

    assertThat(story.balance().refundedPence()).isEqualTo(Dish.COLA.pence);
  }

  /** Seed 13082049. */
  @Test
  void a_settlement_sets_nothing_off_against_what_a_driver_may_be_collecting() {
    CardStory open =
        CardStory.told(
            Rules.CURRENT, Start.Paying.IDEAL, READY, CANCEL, REOPEN, REFUND_IS_CANCELLED);

    assertThat(CardStory.continued(open, SETTLE).balance().duePence())
        .isPositive()
        .isEqualTo(open.balance().duePence());
  }

  private static List<String> search(
      Rules rules, int length, Set<CardEvent> events, Map<CardEvent.Kind, Integer> caps) {
    return search(rules + " rules", paying -> CardStory.told(rules, paying), length, events, caps);
  }

  /** The stories that go wrong, in words. */
  private static List<String> search(
      String name,
      Function<Start.Paying, CardStory> start,
      int length,
      Set<CardEvent> events,
      Map<CardEvent.Kind, Integer> caps) {
    List<CardSearch> searches =
        Stream.of(Start.Paying.CARD_HOLD, Start.Paying.IDEAL)
            .map(paying -> new CardSearch(events, caps).tryAll(start.apply(paying), length))
            .toList();
    List<String> wrong =
        searches.stream()
            .flatMap(it -> it.wrongStories().stream())
            .map(CardStory::toString)
            .toList();
    System.out.printf(
        "%s, up to %d of %d events: %d states, %d steps, %d faults%n",
        name,
        length,
        events.size(),
        searches.stream().mapToLong(CardSearch::states).sum(),
        searches.stream().mapToLong(CardSearch::steps).sum(),
        wrong.size());
    return wrong;
  }
}
