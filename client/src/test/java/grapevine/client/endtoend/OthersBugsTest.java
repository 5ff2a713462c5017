package grapevine.client.endtoend;

import static grapevine.client.endtoend.StripeShop.PENCE;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.standin.Payment;
import grapevine.standin.StripeFaults.Fault;
import grapevine.standin.StripeOperation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Regression tests for ten payment bugs that other systems had. Each test cites its GitHub issue.
 */
class OthersBugsTest {
  @Nested
  class WithoutSecret {
    @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

    /** tastyigniter/ti-ext-payregister, fix 688666c */
    @Test
    void without_a_webhook_secret_every_event_is_refused() throws IOException {
      try (StripeShop shop = new StripeShop(frontEnd)) {
        String id = shop.waiting();
        shop.stripe().ledger().pay(id);

        for (StripeShop.Event event : assertThat(shop.events()).isNotEmpty().actual()) {
          assertThat(shop.deliver(event).refusal()).isEqualTo("400 SIGNATURE_INVALID");
          assertThat(frontEnd.post("/v1/stripe/events", event.body()).refusal())
              .isEqualTo("400 SIGNATURE_INVALID");
        }

        shop.run();
        assertThat(shop.board()).isEmpty();
      }
    }
  }

  @Nested
  class WithSecret {
    @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);

    @AutoClose private StripeShop shop;

    @BeforeEach
    void open() throws IOException {
      shop = new StripeShop(frontEnd);
    }

    /** coopcycle/coopcycle-app#1603 */
    @Test
    void paying_from_two_tabs_again_and_again_leaves_one_hold() throws Exception {
      String body = OnlinePayments.order(PaymentMethod.ONLINE);
      shop.stripe().faults().next(StripeOperation.OPEN, Fault.LOSE_ANSWER);
      String id = done(shop.customer().post("/v1/orders", body, "basket")).path("id").asText();
      shop.run();
      shop.pass(Duration.ofSeconds(2));
      String first = shop.order(id).at("/payment/url").asText();
      String second =
          done(shop.customer().post("/v1/orders", body, "basket")).at("/payment/url").asText();

      for (String tab : List.of(first, second, first, second)) {
        payOn(tab);
        shop.comeBack(id);
        shop.deliverAll();
      }

      assertThat(shop.stripe().ledger().payments())
          .extracting(Payment::state)
          .containsExactly(Payment.State.HELD);
      assertThat(shop.board()).containsExactly(id);
    }

    /** coopcycle/coopcycle-web#3601 */
    @Test
    void an_order_that_is_submitted_without_paying_never_reaches_the_kitchen() {
      String id = shop.waiting();
      shop.stripe().ledger().decline(id);
      shop.comeBack(id);
      shop.deliverAll();

      assertThat(shop.money(id)).startsWith("AWAITING_PAYMENT UNPAID, not paid");
      assertThat(shop.board()).isEmpty();
      assertThat(shop.owner().command(id, "accept").refusal()).isEqualTo("404 ORDER_UNKNOWN");
      assertThat(shop.operator().ids("/v1/office/orders?q=Ann")).isEmpty();

      shop.pass(Duration.ofMinutes(15));
      assertThat(shop.money(id)).startsWith("EXPIRED UNPAID, not paid");
      assertThat(shop.payment(id).state()).isEqualTo(Payment.State.EXPIRED);
      assertThat(shop.board()).isEmpty();
    }

    /** saleor/saleor#14648 */
    @Test
    void a_webhook_and_a_returning_customer_together_count_the_amount_once() {
      String id = shop.waiting();
      shop.stripe().ledger().pay(id);

      shop.comeBack(id);
      shop.deliverAll();
      shop.comeBack(id);
      shop.run();

      assertThat(shop.order(id).at("/payment/onlinePence").asLong()).isEqualTo(PENCE);
      assertThat(shop.order(id).path("events").findValuesAsText("status"))
          .containsOnlyOnce("PLACED");
      shop.cook(id);
      shop.deliverAll();
      assertThat(shop.payment(id).capturedPence()).isEqualTo(PENCE);
      assertThat(shop.stripe().faults().count(StripeOperation.CAPTURE)).isOne();
    }

    /** saleor/saleor#10925 */
    @Test
    void an_order_that_becomes_impossible_during_payment_has_its_money_released() {
      String cancelled = shop.waiting();
      String unwanted = shop.waiting();
      shop.customer().work(cancelled, "cancel");
      frontEnd.cluster().stopServing();

      shop.stripe().ledger().pay(cancelled);
      shop.stripe().ledger().pay(unwanted);
      shop.deliverAll();
      done(shop.owner().post("/v1/orders/" + unwanted + "/reject", "{'reason':'We have closed'}"));
      shop.run();

      assertThat(shop.stripe().ledger().payments())
          .extracting(Payment::state)
          .containsExactly(Payment.State.CANCELLED, Payment.State.CANCELLED);
      assertThat(shop.cases()).isEmpty();
    }

    /** medusajs/medusa#16681 */
    @Test
    void a_refund_whose_answer_is_lost_and_that_is_retried_exists_once() {
      String id = shop.taken();
      shop.stripe().faults().next(StripeOperation.REFUND, Fault.LOSE_ANSWER);

      done(refund(id));
      shop.run();
      assertThat(shop.order(id).at("/payment/refunds/0/state").asText()).isEqualTo("WANTED");
      // By then Stripe has forgotten the key.
      frontEnd.setClock(frontEnd.nowMillis() + Duration.ofHours(25).toMillis());
      done(refund(id));
      shop.run();

      assertThat(shop.payment(id).refunds())
          .extracting(Payment.Refund::pence)
          .containsExactly(500L);
      assertThat(shop.order(id).at("/payment/refunds").findValuesAsText("state"))
          .containsExactly("DONE");
    }

    /** woocommerce/woocommerce-gateway-stripe#4405 */
    @Test
    void a_refund_that_fails_later_is_owed_and_people_are_told() {
      String id = shop.taken();
      done(refund(id));
      shop.run();
      shop.deliverAll();
      shop.pass(Duration.ofDays(20));
      assertThat(shop.finishComparison()).isEmpty();

      shop.stripe().ledger().failRefund(id);
      shop.deliverAll();

      assertThat(shop.order(id).path("owedPence").asLong()).isEqualTo(500);
      assertThat(shop.cases()).containsExactly("OWED");
    }

    /** woocommerce/woocommerce-gateway-stripe#5691 */
    @Test
    void a_payment_whose_webhooks_are_all_lost_is_asked_for_before_the_order_expires() {
      String id = shop.waiting();
      shop.pass(Duration.ofSeconds(15 * 60 - 2));
      shop.stripe().ledger().pay(id);

      shop.pass(Duration.ofSeconds(3));

      assertThat(shop.money(id)).isEqualTo("PLACED HELD, paid, collect 0");
      assertThat(shop.board()).containsExactly(id);
    }

    /** woocommerce/woocommerce-gateway-stripe#1378 */
    @Test
    void the_kitchen_learns_of_a_lapsed_hold_before_it_cooks() {
      String id =
          shop.waiting(
              Basket.order("'paymentMethod':'ONLINE','wantedAt':'2027-01-18T18:00:00.000Z'"));
      shop.stripe().ledger().pay(id);
      shop.deliverAll();
      assertThat(shop.money(id)).isEqualTo("PLACED HELD, paid, collect 0");
      frontEnd.setClock(Rfc3339.toMillis("2027-01-18T15:00:00.000Z"));
      shop.run();
      shop.finishComparison();

      // No event is delivered, and the day's comparison is over.
      shop.stripe().ledger().lapse(id);
      for (int minutes = 0; shop.board().isEmpty(); minutes += 3) {
        assertThat(minutes).isLessThan(180);
        shop.pass(Duration.ofMinutes(3));
      }

      assertThat(StripeShop.money(done(shop.owner().get("/v1/orders/" + id))))
          .isEqualTo("PLACED RELEASED, not paid, collect " + PENCE);
    }

    /** pretix/pretix#343 */
    @Test
    void refunding_a_duplicate_in_the_dashboard_leaves_the_order_paid() {
      String id = shop.taken();
      Payment duplicate = shop.stripe().ledger().duplicate(id);
      shop.pass(Duration.ofDays(1));
      assertThat(shop.finishComparison()).containsExactly("SECOND_PAYMENT");
      shop.events();

      shop.stripe().ledger().refundInDashboard(duplicate.intentId(), PENCE);
      shop.deliverAll();
      shop.pass(Duration.ofDays(1));
      shop.finishComparison();

      assertThat(shop.money(id)).isEqualTo("READY TAKEN, paid, collect 0");
      assertThat(shop.order(id).at("/payment/refunds")).isEmpty();
      assertThat(shop.cases()).containsExactly("SECOND_PAYMENT");
    }

    private HttpAnswer refund(String id) {
      return shop.owner()
          .post("/v1/orders/" + id + "/refunds", "{'pence':500,'reason':'Cold'}", "cold");
    }

    private void payOn(String page) {
      assertThat(PlainHttp.postForm(page, "card=accepted").statusCode()).isEqualTo(303);
    }
  }
}
