package grapevine.ordering.stories;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.Operation;
import grapevine.ordering.books.Balance;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In a story, the outbox comes to rest after each step. Here, staff overtake it. */
@NullMarked
class LateSyncTest {

  /** Stripe is called only at the end, so a card's capture is still under way. */
  @ParameterizedTest
  @EnumSource(names = {"IDEAL", "CARD_HOLD"})
  void a_refund_that_returns_the_cash_of_a_tip_lowers_an_automatic_refund_that_it_overtakes(
      Start.Paying paying) {
    Start start = new Start(Start.Channel.WEBSITE, false, paying, 1, Dish.JUICE);
    StoryReplica replica = StoryShop.begin(start);
    attempt(Step.HAND_OVER_WITH_TIP, start, replica);
    replica.forceUnlisted(replica.nextSync().orElseThrow());
    attempt(Step.REMOVE_SOUP, start, replica);
    Operation late = replica.nextSync().orElseThrow();
    attempt(returningTheTip(paying), start, replica);

    replica.forceUnlisted(late);

    assertEndsEven(replica);
  }

  @ParameterizedTest
  @EnumSource(names = {"IDEAL", "CARD_HOLD"})
  void a_refund_that_returns_the_cash_of_a_tip_counts_in_a_first_decision_that_comes_after_it(
      Start.Paying paying) {
    Start start = new Start(Start.Channel.WEBSITE, false, paying, 1, Dish.JUICE);
    StoryReplica replica = StoryShop.begin(start);
    attempt(Step.HAND_OVER_WITH_TIP, start, replica);
    attempt(Step.REMOVE_SOUP, start, replica);
    attempt(returningTheTip(paying), start, replica);

    assertEndsEven(replica);
  }

  /** A hold cannot be refunded, so all that is left is the money from the door. */
  private static Step returningTheTip(Start.Paying paying) {
    return paying == Start.Paying.IDEAL ? Step.REFUND_OTHER_WAY : Step.REFUND_ALL;
  }

  private static void assertEndsEven(StoryReplica replica) {
    replica.runOutbox();
    Balance balance = replica.order().order().balance();
    assertThat(balance.duePence()).isZero();
    assertThat(balance.overpaidPence()).isZero();
  }

  private static void attempt(Step step, Start start, StoryReplica replica) {
    assertThat(new Staff(replica, Facts.of(start), Books.of(replica)).attempt(step)).isTrue();
  }
}
