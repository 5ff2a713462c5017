package grapevine.ordering.stories;

import static grapevine.ordering.stories.Step.ADD;
import static grapevine.ordering.stories.Step.CANCEL;
import static grapevine.ordering.stories.Step.CORRECT_PAYMENTS;
import static grapevine.ordering.stories.Step.HAND_OVER_BY_CARD;
import static grapevine.ordering.stories.Step.HAND_OVER_WITH_TIP;
import static grapevine.ordering.stories.Step.REFUND_ADDED;
import static grapevine.ordering.stories.Step.REFUND_AMOUNT;
import static grapevine.ordering.stories.Step.REFUND_OTHER_WAY;
import static grapevine.ordering.stories.Step.REMOVE_COLA;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.takings.CreditNote;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the books with the model in {@link Facts}, after every step of every short story. {@code
 * -Dgrapevine.stories.steps=5} makes the slow test try longer ones.
 *
 * <p>The starts differ in channel, service, payment, tip, cash rounding and tax. A story that ends
 * with two concurrent steps has fewer steps before them: none in the quick test, one in the long
 * test, and two with that option.
 */
@NullMarked
class MoneyStoriesTest {
  private static final Start BY_IDEAL =
      new Start(Start.Channel.WEBSITE, false, Start.Paying.IDEAL, 1, Dish.JUICE);

  @Test
  void every_story_of_two_steps_and_every_first_pair_agrees_with_the_facts() {
    requireAgreement(2);
  }

  @Test
  @Tag("long")
  void longer_stories_and_later_pairs_agree_too() {
    requireAgreement(Integer.getInteger("grapevine.stories.steps", 3));
  }

  @Test
  void an_added_dish_keeps_its_price_and_gets_no_credit_note_when_it_moves_the_fee_between_rates() {
    Story story =
        agreed(
            new Start(Start.Channel.WEBSITE, true, Start.Paying.IDEAL, 1, Dish.ROAST),
            REFUND_AMOUNT,
            ADD);

    assertThat(story.books().refundable().lines().get(3).pence()).isEqualTo(Dish.ROAST.pence);
    assertThat(story.books().notes()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"REFUND_AMOUNT", "REMOVE_COLA", "REMOVE_SOUP", "ADD", "CANCEL", "HAND_OVER"})
  void a_credit_note_with_a_total_of_0_outlasts_a_concurrent_step(Step other) {
    Story refunded = agreed(BY_IDEAL, REFUND_AMOUNT, REFUND_AMOUNT);
    assertThat(refunded.then(REMOVE_COLA).books().notes())
        .extracting(CreditNote::totalPence)
        .containsExactly(Step.REFUND_PENCE, Step.REFUND_PENCE, 0L);

    assertThat(refunded.thenBoth(REMOVE_COLA, other).orElseThrow().differences()).isEmpty();
  }

  @Test
  void a_tip_that_was_refunded_at_the_door_does_not_go_back_online_too() {
    agreed(BY_IDEAL, HAND_OVER_WITH_TIP, REFUND_OTHER_WAY, REMOVE_COLA);
  }

  @ParameterizedTest
  @CsvSource({
    "18, REFUND_TIP REMOVE_COLA ADD HAND_OVER_WITH_TIP CORRECT_TIP REFUND_TIP REMOVE_ADDED",
    "18, REFUND_AMOUNT REFUND_TIP CHANGE_SERVICE HAND_OVER REMOVE_SOUP CANCEL",
    "12, ADD HAND_OVER_WITH_TIP REFUND_TIP REMOVE_ADDED REFUND_OVERPAID",
    "6, HAND_OVER_WITH_TIP REFUND_TIP CORRECT_TIP CORRECT_TIP REMOVE_COLA"
  })
  void a_refunded_tip_stays_refunded_whatever_changes_later(int start, String steps) {
    agreed(start, steps);
  }

  @Test
  void a_payment_at_the_door_is_not_returned_again_after_its_method_is_corrected() {
    agreed(
        BY_IDEAL, ADD, HAND_OVER_BY_CARD, REFUND_ADDED, CORRECT_PAYMENTS, REFUND_OTHER_WAY, CANCEL);
  }

  @ParameterizedTest
  @CsvSource({
    "1, ADD HAND_OVER_SHORT REFUND_ALL CORRECT_PAYMENTS CORRECT_PAYMENTS",
    "1, HAND_OVER_WITH_TIP REFUND_AMOUNT REFUND_COLA REFUND_COLA CANCEL",
    "1, ADD HAND_OVER_SHORT REFUND_COLA REFUND_AMOUNT REFUND_ADDED",
    "1, ADD REFUND_ALL HAND_OVER CORRECT_PAYMENTS REFUND_ADDED",
    "1, REMOVE_SOUP REFUND_OVERPAID CORRECT_PAYMENTS CANCEL REFUND_OVERPAID",
    "4, ADD REMOVE_SOUP REFUND_AMOUNT HAND_OVER_WITH_TIP REFUND_AMOUNT",
    "10, ADD REMOVE_SOUP HAND_OVER_FOR_CASH REFUND_ADDED CANCEL",
    "10, ADD REMOVE_SOUP HAND_OVER_FOR_CASH REFUND_ADDED REMOVE_COLA",
    "10, ADD REMOVE_SOUP HAND_OVER_FOR_CASH REFUND_ADDED REMOVE_ADDED"
  })
  void the_rounding_of_cash_is_neither_left_due_nor_kept_back(int start, String steps) {
    agreed(start, steps);
  }

  private static void agreed(int start, String steps) {
    agreed(
        Start.ALL.get(start), Stream.of(steps.split(" ")).map(Step::valueOf).toArray(Step[]::new));
  }

  private static Story agreed(Start start, Step... steps) {
    Story story = Story.of(start);
    for (Step step : steps) {
      story = story.then(step);
      assertThat(story.differences()).as(story.text()).isEmpty();
    }
    return story;
  }

  /** A pair of concurrent steps counts as two. */
  private static void requireAgreement(int steps) {
    StorySearch search = new StorySearch();
    Start.ALL.forEach(start -> search.tryAll(start, steps));
    System.out.println("Up to " + steps + " steps: " + search);
    assertThat(search.wrongStories()).isEmpty();
  }
}
