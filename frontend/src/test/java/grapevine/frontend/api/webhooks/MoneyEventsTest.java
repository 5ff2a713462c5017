package grapevine.frontend.api.webhooks;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.payments.Refund;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What a till is told of orders that are paid online. Nobody sends here, so all deliveries wait.
 */
class MoneyEventsTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private OnlinePayments payments;
  private Person ann;
  private Person owner;
  private String webhook;

  @BeforeEach
  void register() {
    payments = new OnlinePayments(frontEnd);
    ann = Person.guest(frontEnd);
    owner = Person.account(frontEnd, "owner", Role.RESTAURANT);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    String wanted = "{'restaurantId':'" + FakeCluster.RESTAURANT + "','url':'https://a.example'}";
    webhook = done(owner.post("/v1/webhooks", wanted)).path("id").asText();
  }

  @Test
  void an_order_is_announced_only_when_it_reaches_the_kitchen() {
    ann.work(payments.waiting(ann), "cancel");
    String id = payments.waiting(ann);
    assertThat(types()).isEmpty();

    done(ann.post("/v1/orders/" + id + "/pay-at-door", "{'method':'CASH'}"));

    assertThat(types()).containsExactly("order.placed");
  }

  @Test
  void a_release_is_announced_only_if_the_order_goes_on() {
    done(owner.post("/v1/orders/" + payments.held(ann) + "/reject", "{'reason':'Closed'}"));
    assertThat(types()).containsExactlyInAnyOrder("order.placed", "order.rejected");

    String id = payments.held(ann);
    payments.provider().lapse(payments.statement(id).checkoutId());
    payments.ask(id);

    assertThat(types()).containsOnlyOnce("order.payment_released");
  }

  @ParameterizedTest
  @EnumSource(names = {"FAILED", "CANCELLED"})
  void a_refund_at_the_provider_and_its_failure_are_announced_once_each(Refund.State end) {
    String id = payments.held(ann);
    owner.work(id, "accept", "prepare", "ready");
    payments.run();
    String checkout = payments.statement(id).checkoutId();
    payments.provider().refundAtProvider(checkout, 100);
    payments.ask(id);
    payments.provider().endRefund(checkout, payments.book(id).refunds().get(0).id(), end);
    payments.ask(id);
    payments.ask(id);

    assertThat(types()).containsOnlyOnce("order.refund", "order.refund_failed").hasSize(6);
  }

  @Test
  void each_refund_of_a_completed_order_is_announced_once_whoever_has_caused_it() {
    String id = payments.held(ann);
    owner.work(id, "accept", "prepare", "ready", "hand-over", "pick-up", "deliver");
    assertThat(refundEvents()).isZero();

    done(owner.post("/v1/orders/" + id + "/refunds", "{'pence':50,'reason':'Cold'}"));
    assertThat(refundEvents()).isOne();

    payments.provider().refundAtProvider(payments.statement(id).checkoutId(), 100);
    payments.ask(id);
    assertThat(refundEvents()).isEqualTo(2);

    Person operator = Person.account(frontEnd, "boss", Role.OPERATOR);
    done(operator.post("/v1/orders/" + id + "/cancel", "{'reason':'The wrong house'}"));
    assertThat(refundEvents()).isEqualTo(3);

    payments.ask(id);
    assertThat(payments.book(id).refunds())
        .extracting(Refund::isAutomatic)
        .containsExactly(false, false, true);
    assertThat(refundEvents()).isEqualTo(3);
  }

  private long refundEvents() {
    return types().stream().filter("order.refund"::equals).count();
  }

  private List<String> types() {
    payments.run();
    return done(owner.get("/v1/webhooks/" + webhook + "/deliveries")).findValuesAsText("type");
  }
}
