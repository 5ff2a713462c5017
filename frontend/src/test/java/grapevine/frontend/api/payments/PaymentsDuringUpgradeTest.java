package grapevine.frontend.api.payments;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.StartReconciliation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Members of level 6 refuse a payment record with a field or state that they do not know. */
class PaymentsDuringUpgradeTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  void cancelled_refunds_pending_reasons_and_disputed_amounts_are_stored_only_at_level_7()
      throws Exception {
    OnlinePayments payments = new OnlinePayments(frontEnd);
    frontEnd.cluster().hasLevel(FeatureLevel.SIXTH);
    InMemoryPaymentProvider provider = payments.provider();
    String id = payments.held(Person.guest(frontEnd));
    frontEnd.cluster().move(id, OrderStatus.READY);
    payments.run();
    ProviderStatus taken = payments.statement(id);
    provider.refundAtProvider(taken.checkoutId(), 300);
    provider.endRefund(taken.checkoutId(), "re_1", Refund.State.CANCELLED);
    provider.nextWrite(InMemoryPaymentProvider.Fault.REFUND_PENDING);
    Refund pending = new Refund("re_2", 100, Refund.State.WANTED, null, 0);
    provider.refund(payments.book(id).checkout(), taken, pending, "dashboard");
    provider.dispute(taken.checkoutId(), new ProviderStatus.Dispute("dp_1", 600, "lost", 0));
    String[] news = {"CANCELLED", "pendingReason", "disputes"};

    payments.ask(id);
    assertThat(Json.text(payments.book(id))).contains("FAILED", "lost").doesNotContain(news);

    frontEnd.cluster().hasLevel(FeatureLevel.SEVENTH);
    String account = payments.book(id).checkout().account();
    frontEnd.cluster().force(new StartReconciliation(account, frontEnd.nowMillis()));
    for (int pages = 0; pages < 4; pages++) {
      frontEnd.setClock(frontEnd.nowMillis() + 60_000);
      payments.run();
    }
    assertThat(Json.text(payments.book(id))).contains(news).doesNotContain("FAILED");
  }
}
