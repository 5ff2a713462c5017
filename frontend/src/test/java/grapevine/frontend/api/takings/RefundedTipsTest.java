package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.payments.Refund;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A refund of the tip takes only the tip off the sale. */
@NullMarked
class RefundedTipsTest {
  private static final String FOOD = "300 at 21, 700 at 9";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);

  private BurgerShop oak;
  private OnlinePayments stripe;

  @BeforeEach
  void open() {
    oak = new BurgerShop(frontEnd);
    stripe = new OnlinePayments(frontEnd);
  }

  @Test
  void a_tip_that_was_mistyped_online_goes_back_with_a_credit_note_without_tax() {
    String id = chargedWithTip(2000);
    oak.shop.work(id, "collect");
    JsonNode receipt = oak.read(id, "/receipt");

    oak.send(id, "refunds", tip(1800));
    stripe.run();

    assertSettled(id, FOOD, 200, "ONLINE 1200");
    JsonNode notes = oak.read(id, "/credit-notes");
    assertThat(notes.path("refundableTipPence").asInt()).isEqualTo(200);
    assertThat(notes.path("items"))
        .map(it -> it.path("totalPence") + " " + it.path("tipPence") + " " + it.path("taxPence"))
        .containsExactly("1800 1800 0");
    assertThat(oak.read(id, "/receipt").path("receiptNumber"))
        .isEqualTo(receipt.required("receiptNumber"));
  }

  @Test
  void later_changes_neither_sell_the_tip_again_nor_count_its_refund_towards_a_dish() {
    String id = chargedWithTip(2000);
    oak.send(id, "refunds", tip(1800));

    oak.remove(id, 1);
    stripe.run();
    assertSettled(id, "700 at 9", 200, "ONLINE 900");

    oak.add(id, oak.juice);
    oak.send(id, "collect", "{'payments':[{'method':'CASH','pence':350}],'tipPence':50}");
    stripe.run();
    assertSettled(id, FOOD, 250, "CASH 350, ONLINE 900");
  }

  @Test
  void each_tip_goes_back_the_way_that_it_came() {
    String id = chargedWithTip(2000);
    oak.send(id, "collect", "{'payments':[{'method':'CASH','pence':100}],'tipPence':100}");

    oak.send(id, "refunds", tip(1800));
    assertSettled(id, FOOD, 300, "CASH 100, ONLINE 1200");

    oak.send(id, "refunds", tip(300));
    assertSettled(id, FOOD, 0, "ONLINE 1000");
  }

  @Test
  void a_tip_can_be_refunded_with_a_dish_after_the_cash_up() {
    String id = soldWithTip("CARD_AT_DOOR", 2000);
    oak.shop.work(id, "prepare", "ready", "collect");
    String cashUps = "/v1/restaurants/" + oak.shop.id() + "/cash-ups";
    done(oak.shop.post(cashUps, "{\"day\":\"2027-01-11\"}", oak.shop.owner()));

    oak.send(id, "refunds", "{'lines':[{'line':1,'quantity':1}],'tipPence':1800,'reason':'Typo'}");

    JsonNode note = oak.read(id, "/credit-notes").at("/items/0");
    assertThat(BurgerShop.rates(note)).isEqualTo("300 at 21");
    assertThat(note.path("tipPence").asInt()).isEqualTo(1800);
    assertThat(oak.balance(id, "refundablePence")).isEqualTo(900);
  }

  @Test
  void cash_is_rounded_and_the_tip_keeps_its_exact_amount() {
    oak.shop.put("/payments", "{'methods':['CASH'],'cashStepPence':5}");
    String id = soldWithTip("CASH", 2000);

    assertThat(oak.attempt(id, "refunds", tip(2)).refusal()).isEqualTo("400 FIELD_INVALID");
    oak.send(id, "refunds", tip(1798));

    assertSettled(id, FOOD, 202, "CASH 1200");
    assertThat(oak.read(id, "/credit-notes").at("/items/0/roundingPence").asInt()).isEqualTo(2);
  }

  @Test
  void no_more_than_the_tip_goes_back_and_no_amount_can_be_named_beside_it() {
    String id = soldWithTip("CASH", 2000);
    oak.send(id, "refunds", tip(1800));

    assertThat(oak.attempt(id, "refunds", tip(201)).refusal()).isEqualTo("409 REFUND_TOO_LARGE");
    assertThat(oak.attempt(id, "refunds", tip(0)).status()).isEqualTo(400);
    assertThat(oak.attempt(id, "refunds", "{'pence':1,'tipPence':1,'reason':'Typo'}").status())
        .isEqualTo(400);
    assertSettled(id, FOOD, 200, "CASH 1200");
  }

  @Test
  void a_correction_keeps_the_refund_and_cannot_go_below_it() {
    String id = soldWithTip("CASH", 2000);
    oak.send(id, "refunds", tip(500));
    String correction = "{'payments':[{'method':'CASH','pence':%d}],'tipPence':%d}";

    assertThat(oak.attempt(id, "payments", correction.formatted(1499, 499)).status())
        .isEqualTo(409);
    oak.send(id, "payments", correction.formatted(1700, 700));

    assertSettled(id, FOOD, 200, "CASH 1200");
  }

  @Test
  void a_refund_that_stripe_has_cancelled_can_be_withdrawn_and_then_the_tip_stays_sold() {
    String id = chargedWithTip(2000);
    String refund = oak.send(id, "refunds", tip(1800)).at("/payment/refunds/0/id").asText();
    stripe.run();
    stripe.provider().endRefund(stripe.statement(id).checkoutId(), refund, Refund.State.CANCELLED);
    stripe.ask(id);
    oak.send(id, "settlement", oak.read(id, "/settlement").at("/choices/1").toString());

    oak.remove(id, 1);
    stripe.run();

    assertSettled(id, "700 at 9", 2000, "ONLINE 2700");
  }

  @Test
  void on_the_waiting_day_a_tip_cannot_be_refunded_by_itself() {
    String id = soldWithTip("CASH", 2000);
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);

    for (String command : List.of("refunds", "refunds/quotes")) {
      assertThat(oak.attempt(id, command, tip(1800)).refusal()).isEqualTo("503 UPGRADE_UNDER_WAY");
    }
    assertSettled(id, FOOD, 2000, "CASH 3000");
  }

  /** A burger and a cola for 10.00. */
  private String soldWithTip(String method, int pence) {
    String more = ",'paymentMethod':'%s','tipPence':%d".formatted(method, pence);
    return oak.enter("counter", more, oak.burger, oak.cola);
  }

  /** The same online. The order is ready. */
  private String chargedWithTip(int pence) {
    oak.shop.put("/payments", "{'methods':['CASH','ONLINE']}");
    String account = "/v1/restaurants/" + oak.shop.id() + "/stripe-account";
    done(Person.account(frontEnd, "boss", Role.OPERATOR).put(account, "{'account':'acct_nl'}"));
    ObjectNode basket =
        oak.basket(oak.burger, oak.cola).put("paymentMethod", "ONLINE").put("tipPence", pence);
    String id = done(oak.shop.order("ann", basket)).path("id").asText();
    stripe.run();
    assertThat(stripe.provider().pay(stripe.statement(id).checkoutId())).isTrue();
    stripe.ask(id);
    oak.shop.work(id, "accept", "prepare", "ready");
    stripe.run();
    return id;
  }

  private static String tip(int pence) {
    return "{'tipPence':%d,'reason':'Typo'}".formatted(pence);
  }

  private void assertSettled(String id, String sales, int tipPence, String ways) {
    assertThat(oak.sales()).isEqualTo(sales);
    assertThat(oak.ledger().at("/totals/tipPence").asInt(-1)).isEqualTo(tipPence);
    assertThat(oak.ways()).isEqualTo(ways);
    assertThat(oak.balance(id, "duePence")).isZero();
    assertThat(oak.balance(id, "overpaidPence")).isZero();
  }
}
