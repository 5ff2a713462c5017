package grapevine.ordering.stories;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.Operation;
import grapevine.ordering.books.Balance;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** In a story, the outbox comes to rest after each step. Here, staff overtake it. */
@NullMarked
class LateSyncTest {
  private static final Start START =
      new Start(Start.Channel.WEBSITE, false, Start.Paying.IDEAL, 1, Dish.JUICE);

  private final StoryReplica replica = StoryShop.begin(START);

  @Test
  void a_refund_that_returns_the_cash_of_a_tip_lowers_an_automatic_refund_that_it_overtakes() {
    attempt(Step.HAND_OVER_WITH_TIP);
    replica.runOutbox();
    attempt(Step.REMOVE_SOUP);
    Operation late = replica.nextSync().orElseThrow();
    attempt(Step.REFUND_OTHER_WAY);

    replica.forceUnlisted(late);
    replica.runOutbox();

    Balance balance = replica.order().order().balance();
    assertThat(balance.duePence()).isZero();
    assertThat(balance.overpaidPence()).isZero();
  }

  private void attempt(Step step) {
    assertThat(new Staff(replica, Facts.of(START), Books.of(replica)).attempt(step)).isTrue();
  }
}
