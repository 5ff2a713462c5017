package grapevine.ordering.stories;

import static grapevine.ordering.stories.StoryShop.NOW;
import static grapevine.ordering.stories.StoryShop.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.Settlement;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.PayAtDoor;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.OrderPaymentIssues;
import grapevine.ordering.payments.PaymentIssue;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.Reconciler;
import grapevine.ordering.payments.Reconciliation;
import grapevine.ordering.payments.Refund;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After the upgrade, the reconciliation finds the older orders whose books were guessed. */
@NullMarked
class OldSurpriseTest {
  private static final Start START =
      new Start(Start.Channel.WEBSITE, false, Start.Paying.IDEAL, 1, Dish.JUICE);

  @ParameterizedTest
  @EnumSource(names = {"LEVEL_11", "LEVEL_12"})
  void an_order_with_a_reversed_refund_gets_the_issue_and_keeps_its_books_until_it_is_settled(
      Rules rules) {
    StoryReplica replica = refunded(rules);
    replica.endNewestStripeRefund(Refund.State.CANCELLED);
    List<Entry> before = replica.order().account().account().entries();
    reconcile(replica);
    assertThat(issues(replica)).isEmpty();

    replica.force(new RaiseFeatureLevel(FeatureLevel.KNOWN));
    reconcile(replica);

    assertThat(issues(replica)).containsExactly(PaymentIssue.Kind.SURPRISE);
    assertThat(replica.order().account().account().entries()).isEqualTo(before);
    long pence = Food.of(START).pence() - 100;
    OrderQuery.PreparedPaymentSettlement prepared =
        replica.ask(new OrderQuery.PreparePaymentSettlement(Staff.QUERY, "s", pence, null, NOW));
    assertThat(prepared.offer().choices()).containsExactly(new Settlement.Outcome(pence, 100, 0));
    replica.force(prepared.update());
    reconcile(replica);
    assertThat(issues(replica)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVEL_11", "LEVEL_12"})
  void an_order_with_an_ordinary_refund_gets_no_issue_and_no_further_refund(Rules rules) {
    StoryReplica replica = refunded(rules);
    long keptPence = replica.stripePence();

    replica.force(new RaiseFeatureLevel(FeatureLevel.KNOWN));
    reconcile(replica);
    replica.runOutbox();

    assertThat(issues(replica)).isEmpty();
    assertThat(replica.stripePence()).isEqualTo(keptPence);
  }

  @Test
  void an_order_of_level_11_with_a_refund_after_a_switch_to_the_door_gets_the_issue() {
    StoryReplica replica = refunded(Rules.LEVEL_11);
    replica.make(new PayAtDoor(ORDER, PaymentMethod.CASH, NOW));
    replica.runOutbox();

    replica.force(new RaiseFeatureLevel(FeatureLevel.KNOWN));
    reconcile(replica);

    assertThat(issues(replica)).contains(PaymentIssue.Kind.SURPRISE);
  }

  private static StoryReplica refunded(Rules rules) {
    StoryReplica replica = StoryShop.accept(START, rules);
    assertThat(new Staff(replica, Facts.of(START), Books.of(replica)).attempt(Step.REFUND_AMOUNT))
        .isTrue();
    replica.runOutbox();
    return replica;
  }

  private static void reconcile(StoryReplica replica) {
    Reconciler reconciler =
        new Reconciler(new InMemoryPaymentProvider(() -> NOW, replica.atStripe()));
    Action action = Action.wanted(Reconciliation.task(""), NOW);
    do {
      reconciler.perform(action, replica, NOW).findings().forEach(replica::forceUnlisted);
    } while (replica
            .newest(state -> state.fact(Reconciliation.key(""), Reconciliation.class))
            .orElseThrow()
            .running()
        != null);
  }

  private static List<PaymentIssue.Kind> issues(StoryReplica replica) {
    return replica
        .newest(state -> state.fact(OrderPaymentIssues.key(ORDER), OrderPaymentIssues.class))
        .stream()
        .flatMap(it -> it.open().stream())
        .map(PaymentIssue::kind)
        .toList();
  }
}
