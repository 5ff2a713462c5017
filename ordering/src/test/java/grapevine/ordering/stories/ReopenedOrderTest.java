package grapevine.ordering.stories;

import static grapevine.ordering.stories.StoryShop.NOW;
import static grapevine.ordering.stories.StoryShop.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.books.Balance;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.HandOverRequest;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.Refund;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A story ends at its concurrent steps, so none goes on after an overruled cancellation. */
@NullMarked
class ReopenedOrderTest {
  private static final Start START =
      new Start(Start.Channel.WEBSITE, true, Start.Paying.IDEAL, 1, Dish.JUICE);

  private final StoryReplica replica = StoryShop.begin(START);

  @Test
  void
      a_refund_that_is_cancelled_after_the_customer_has_paid_again_goes_back_when_a_manager_says_so() {
    long pricePence = replica.order().order().totalPence();
    command(OrderCommandKind.READY, ActorRole.RESTAURANT);
    command(OrderCommandKind.CANCEL, ActorRole.RESTAURANT);
    attempt(Step.REFUND_ALL);
    command(OrderCommandKind.PICK_UP, ActorRole.COURIER);
    replica.runOutbox();
    assertThat(balance().duePence()).isEqualTo(pricePence);
    deliver();

    replica.endNewestStripeRefund(Refund.State.CANCELLED);

    assertThat(balance().owedPence()).isEqualTo(pricePence);
    replica.force(
        replica
            .ask(
                new OrderQuery.PreparePaymentSettlement(
                    Staff.QUERY, "s", null, PaymentMethod.ONLINE, NOW))
            .update());
    replica.runOutbox();
    assertThat(replica.stripePence()).isZero();
    assertThat(balance().collectedPence()).isEqualTo(pricePence);
    assertThat(balance().overpaidPence()).isZero();
    assertThat(balance().refundablePence()).isEqualTo(pricePence);
  }

  private void command(OrderCommandKind kind, ActorRole by) {
    replica.make(new OrderCommand(ORDER, null, by, kind, null, NOW));
  }

  private void attempt(Step step) {
    assertThat(new Staff(replica, Facts.of(START), Books.of(replica)).attempt(step)).isTrue();
  }

  /** The driver takes what the order shows as due. */
  private void deliver() {
    OrderReader.Found now = replica.order();
    replica.make(
        new HandOverRequest(null, null, null)
            .command(now.order(), OrderCommandKind.DELIVER, ActorRole.COURIER, NOW));
  }

  private Balance balance() {
    return replica.order().order().balance();
  }
}
