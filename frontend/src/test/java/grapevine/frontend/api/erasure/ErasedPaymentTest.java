package grapevine.frontend.api.erasure;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.ErasedValues;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.StartReconciliation;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The money of an online order outlives its customer. */
class ErasedPaymentTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);

  @Test
  void the_book_still_agrees_with_stripe_and_a_refund_reaches_the_card() {
    frontEnd.cluster().raiseLevel();
    OnlinePayments payments = new OnlinePayments(frontEnd);
    Person boss = Person.account(frontEnd, "boss", Role.OPERATOR);
    Person guest = Person.guest(frontEnd);
    String id = payments.held(guest);
    String refunds = "/v1/orders/" + id + "/refunds";
    frontEnd.cluster().move(id, OrderStatus.COMPLETED);
    payments.run();
    done(boss.post(refunds, "{'pence':100,'reason':'Ann says it was cold'}"));
    payments.run();

    guest.post("/v1/erasures", "{}");
    ErasureApiTest.finish(frontEnd);

    assertThat(payments.run()).as("calls that the erasure has caused").isZero();
    assertThat(payments.book(id).refunds()).map(Refund::reason).containsExactly(ErasedValues.TEXT);
    done(boss.post(refunds, "{'pence':200,'reason':'Late'}"));
    payments.run();
    assertThat(payments.statement(id).refunds())
        .map(ProviderStatus.Refunded::pence)
        .containsExactlyInAnyOrder(100L, 200L);

    String account = payments.book(id).checkout().account();
    frontEnd.skipMillis(Duration.ofHours(1).toMillis());
    frontEnd.cluster().force(new StartReconciliation(account, frontEnd.nowMillis()));
    assertThat(payments.run()).isPositive();
    assertThat(done(boss.get("/v1/office/money-cases")).path("items")).isEmpty();
  }
}
