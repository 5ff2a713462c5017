package grapevine.client.endtoend;

import static grapevine.client.endtoend.StripeShop.PENCE;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderStatus;
import grapevine.standin.Payment;
import grapevine.standin.StripeFaults;
import grapevine.standin.StripeOperation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Paying through the API, Stripe's library and the stand-in, while one part or another fails. */
class StripePathsTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);

  @AutoClose private StripeShop shop;

  enum EventDelivery {
    IN_ORDER,
    REVERSED,
    REPEATED,
    /** The events of each step come after the next step. */
    LATE,
    LOST
  }

  private final List<StripeShop.Event> late = new ArrayList<>();

  @BeforeEach
  void open() throws IOException {
    shop = new StripeShop(frontEnd);
  }

  @ParameterizedTest
  @EnumSource
  void webhooks_agree_with_asking_however_they_arrive(EventDelivery arrival) {
    String id = shop.waiting();
    shop.stripe().ledger().pay(id);
    arrive(arrival);
    shop.pass(Duration.ofSeconds(10));
    assertThat(shop.money(id)).isEqualTo("PLACED HELD, paid, collect 0");
    shop.cook(id);
    arrive(arrival);
    shop.stripe().ledger().refundInDashboard(id, 300);
    shop.stripe().ledger().refundInDashboard(id, 200);
    shop.stripe().ledger().failRefund(id);
    arrive(arrival);
    arrive(arrival);

    shop.pass(Duration.ofDays(1));

    assertThat(shop.finishComparison().isEmpty()).isEqualTo(arrival != EventDelivery.LOST);
    assertThat(shop.money(id)).isEqualTo("READY TAKEN, paid, collect 0");
    assertThat(shop.order(id).at("/payment/refunds").findValuesAsText("state"))
        .containsExactly("DONE", "STOPPED");
    assertThat(shop.order(id).at("/payment/unsettled").asBoolean()).isTrue();
    assertThat(shop.stripe().faults().count(StripeOperation.CAPTURE)).isOne();
    assertThat(shop.stripe().faults().count(StripeOperation.REFUND)).isZero();
  }

  @Test
  void a_dispute_is_a_case_from_its_event_until_it_is_won() {
    String id = shop.taken();

    shop.stripe().ledger().dispute(id);
    shop.deliverAll();
    assertThat(shop.finishComparison()).containsExactly("DISPUTE_DIFFERED");
    assertThat(shop.cases()).containsExactly("DISPUTE");

    shop.stripe().ledger().closeDispute(id, true);
    shop.deliverAll();
    shop.finishComparison();
    assertThat(shop.cases()).isEmpty();
  }

  @Test
  void while_stripe_is_down_the_customer_pays_at_the_door_and_a_hold_is_released_later() {
    String id = shop.waiting();
    shop.stripe().faults().setService(StripeFaults.Service.DOWN);
    shop.stripe().ledger().pay(id);
    shop.deliverAll();

    payAtDoor(id);
    shop.cook(id);
    shop.stripe().faults().setService(StripeFaults.Service.UP);
    shop.pass(Duration.ofMinutes(5));

    assertThat(shop.payment(id).state()).isEqualTo(Payment.State.CANCELLED);
    assertThat(shop.money(id)).endsWith("not paid, collect " + PENCE);
    assertThat(shop.cases()).isEmpty();
  }

  @Test
  void without_a_majority_the_customer_pays_at_the_door_and_the_kitchen_cooks() {
    String id = shop.waiting();
    Person owner = shop.owner();
    frontEnd.cluster().loseMajority();

    payAtDoor(id);

    assertThat(StripeShop.money(owner.work(id, "accept", "prepare", "ready")))
        .isEqualTo("READY UNPAID, not paid, collect " + PENCE);
  }

  @Test
  void a_shortened_order_costs_less_before_and_after_the_money_is_taken() {
    String early = shop.held();
    String late = shop.taken();
    shop.owner().work(early, "accept");
    String less = "{'lines':[{'line':0,'quantity':1}],'reason':'One was missing'}";
    done(shop.owner().post("/v1/orders/" + early + "/shorten", less));
    frontEnd.cluster().move(late, OrderStatus.COMPLETED);
    done(
        Person.account(frontEnd, "boss", Role.OPERATOR)
            .post("/v1/orders/" + late + "/shorten", less));
    shop.owner().work(early, "prepare", "ready");

    shop.run();

    long total = shop.order(early).path("totalPence").asLong();
    assertThat(total).isLessThan(PENCE);
    assertThat(shop.payment(early).capturedPence()).isEqualTo(total);
    assertThat(shop.payment(early).refunds()).isEmpty();
    assertThat(shop.payment(late).refundedPence()).isEqualTo(PENCE - total);
    assertThat(shop.cases()).isEmpty();
  }

  @Test
  void an_account_that_has_left_the_platform_is_shown_and_paid_when_it_is_back() {
    String id = shop.held();
    shop.stripe().faults().disconnect("acct_demo");
    shop.cook(id);
    for (int tries = 0; tries < 3; tries++) {
      shop.pass(Duration.ofMinutes(1));
    }
    assertThat(shop.cases()).containsExactly("FAILING");

    shop.stripe().faults().heal();
    shop.pass(Duration.ofMinutes(1));

    assertThat(shop.payment(id).capturedPence()).isEqualTo(PENCE);
    assertThat(shop.cases()).isEmpty();
  }

  private void payAtDoor(String id) {
    done(shop.customer().post("/v1/orders/" + id + "/pay-at-door", "{'method':'CASH'}"));
  }

  private void arrive(EventDelivery arrival) {
    List<StripeShop.Event> sent = shop.events();
    List<StripeShop.Event> arriving = new ArrayList<>(sent);
    switch (arrival) {
      case IN_ORDER -> {}
      case REVERSED -> Collections.reverse(arriving);
      case REPEATED -> arriving.addAll(sent);
      case LOST -> arriving.clear();
      case LATE -> {
        arriving = new ArrayList<>(late);
        late.clear();
        late.addAll(sent);
      }
    }
    for (StripeShop.Event event : arriving) {
      done(shop.deliver(event));
      shop.run();
    }
  }
}
