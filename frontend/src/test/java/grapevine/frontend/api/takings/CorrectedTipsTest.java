package grapevine.frontend.api.takings;

import static grapevine.frontend.api.takings.BurgerShop.paid;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A correction of the payments changes a tip, and leaves the food and its VAT alone. */
@NullMarked
class CorrectedTipsTest {
  private static final String FOOD = "300 at 21, 700 at 9";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);
  private BurgerShop oak;

  @BeforeEach
  void open() {
    oak = new BurgerShop(frontEnd);
  }

  @Test
  void a_tip_that_was_mistyped_at_the_counter_is_lowered_and_gets_a_new_receipt() {
    String id = soldWithTip(2000);

    JsonNode order = oak.send(id, "payments", tipped("CARD_AT_DOOR", 1200, 200));

    assertThat(order.path("totalPence").asInt()).isEqualTo(1200);
    assertThat(order.at("/payment/door/tipPence").asInt()).isEqualTo(200);
    assertSettled(id, FOOD, 200, "CARD_AT_DOOR 1200");
    JsonNode receipt = oak.read(id, "/receipt");
    assertThat(receipt.path("totalPence").asInt()).isEqualTo(1200);
    assertThat(receipt.toString()).contains("-R2");
    assertThat(oak.read(id, "/credit-notes").path("items")).isEmpty();
  }

  @Test
  void a_drivers_tip_follows_each_correction_and_so_does_the_cash_that_they_owe() {
    String id = oak.order("DELIVERY", oak.burger, oak.cola);
    oak.shop.work(id, "prepare", "ready", "hand-over", "pick-up");
    oak.send(id, "deliver", tipped("CASH", 3250, 2000));

    for (int tip : new int[] {200, 0, 350}) {
      oak.send(id, "payments", tipped("CASH", 1250 + tip, tip));

      assertThat(oak.ledger().at("/deliveries/0/tipPence").asInt(-1)).isEqualTo(tip);
      assertThat(oak.ledger().at("/drivers/0/owesPence").asInt()).isEqualTo(1250 + tip);
      assertThat(oak.ledger().at("/totals/tipPence").asInt(-1)).isEqualTo(tip);
      assertThat(oak.warnings(id)).isEmpty();
    }
  }

  @Test
  void a_tip_that_was_really_charged_too_high_is_refunded_without_touching_the_food() {
    String id = soldWithTip(2000);

    oak.send(id, "payments", tipped("CARD_AT_DOOR", 3000, 200));
    assertThat(oak.warnings(id)).containsExactly("OVERPAID 1800");
    oak.refund(id, 1800);

    assertSettled(id, FOOD, 200, "CARD_AT_DOOR 1200");
    assertThat(oak.read(id, "/credit-notes").path("items"))
        .map(BurgerShop::rates)
        .containsExactly("");
  }

  @Test
  void an_earlier_refund_of_the_wrong_tip_gives_the_food_its_price_back() {
    String id = soldWithTip(2000);
    oak.refund(id, 1800);

    oak.send(id, "payments", tipped("CARD_AT_DOOR", 3000, 200));

    assertSettled(id, FOOD, 200, "CARD_AT_DOOR 1200");
    assertThat(oak.read(id, "/credit-notes").path("items"))
        .map(BurgerShop::rates)
        .containsExactly("180 at 21, 420 at 9", "-180 at 21, -420 at 9");
  }

  @Test
  void an_overpayment_can_become_a_tip() {
    String id = oak.order("COLLECTION", oak.burger, oak.cola);
    oak.shop.work(id, "prepare", "ready");
    oak.send(id, "collect", paid("CASH", 1100));

    oak.send(id, "payments", tipped("CASH", 1100, 100));

    assertSettled(id, FOOD, 100, "CASH 1100");
  }

  @Test
  void cash_is_rounded_against_the_price_with_the_new_tip() {
    oak.shop.put("/payments", "{'methods':['CASH','CARD_AT_DOOR'],'cashStepPence':5}");
    String id = soldWithTip(2000);

    oak.send(id, "payments", tipped("CASH", 1200, 202));

    assertSettled(id, FOOD, 202, "CASH 1200");
    assertThat(oak.ledger().at("/totals/roundingPence").asInt()).isEqualTo(-2);
  }

  @Test
  void a_tip_at_the_hand_over_comes_on_top_of_one_that_was_corrected_before() {
    String id = soldWithTip(2000);
    oak.send(id, "payments", tipped("CARD_AT_DOOR", 1200, 200));
    oak.shop.work(id, "prepare", "ready");

    oak.send(id, "collect", tipped("CASH", 50, 50));

    assertSettled(id, FOOD, 250, "CASH 50, CARD_AT_DOOR 1200");
  }

  @Test
  void a_tip_that_was_paid_online_stays_when_the_one_at_the_door_is_taken_back() {
    OnlinePayments stripe = new OnlinePayments(frontEnd);
    oak.shop.put("/payments", "{'methods':['CASH','ONLINE']}");
    String account = "/v1/restaurants/" + oak.shop.id() + "/stripe-account";
    done(Person.account(frontEnd, "boss", Role.OPERATOR).put(account, "{'account':'acct_nl'}"));
    ObjectNode basket =
        oak.basket(oak.burger, oak.cola).put("paymentMethod", "ONLINE").put("tipPence", 150);
    String id = done(oak.shop.order("ann", basket)).path("id").asText();
    stripe.run();
    assertThat(stripe.provider().pay(stripe.statement(id).checkoutId())).isTrue();
    stripe.ask(id);
    oak.shop.work(id, "accept", "prepare", "ready");
    stripe.run();
    oak.send(id, "collect", tipped("CASH", 2000, 2000));

    oak.send(id, "payments", "{'payments':[],'tipPence':0}");
    stripe.run();

    assertSettled(id, FOOD, 150, "ONLINE 1150");
    assertThat(stripe.statement(id).refunds()).isEmpty();
  }

  @Test
  void the_tip_stays_unless_it_is_named_and_a_repeated_correction_changes_nothing() {
    String id = soldWithTip(2000);
    oak.send(id, "payments", paid("CASH", 3000));
    assertSettled(id, FOOD, 2000, "CASH 3000");

    JsonNode events = oak.send(id, "payments", tipped("CASH", 1200, 200)).path("events");

    assertThat(oak.send(id, "payments", tipped("CASH", 1200, 200)).path("events"))
        .isEqualTo(events);
    assertSettled(id, FOOD, 200, "CASH 1200");
  }

  @Test
  void a_tip_is_a_part_of_the_payments_which_cannot_exceed_the_new_price() {
    String id = soldWithTip(200);

    assertThat(oak.attempt(id, "payments", tipped("CASH", 1200, 1201)).status()).isEqualTo(400);
    assertThat(oak.attempt(id, "payments", tipped("CASH", 1200, -1)).status()).isEqualTo(400);
    assertThat(oak.attempt(id, "payments", tipped("CASH", 1301, 300)).refusal())
        .isEqualTo("400 FIELD_INVALID");
    assertSettled(id, FOOD, 200, "CARD_AT_DOOR 1200");
  }

  @Test
  void on_the_waiting_day_only_the_payments_can_be_corrected() {
    String id = soldWithTip(2000);
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);

    assertThat(oak.attempt(id, "payments", tipped("CASH", 1200, 200)).refusal())
        .isEqualTo("503 UPGRADE_UNDER_WAY");
    oak.send(id, "payments", paid("CASH", 3000));

    assertSettled(id, FOOD, 2000, "CASH 3000");
  }

  /** A burger and a cola for 10.00, paid by card. */
  private String soldWithTip(int pence) {
    return oak.enter(
        "counter", ",'paymentMethod':'CARD_AT_DOOR','tipPence':" + pence, oak.burger, oak.cola);
  }

  private static String tipped(String method, int pence, int tipPence) {
    return "{'payments':[{'method':'%s','pence':%d}],'tipPence':%d}"
        .formatted(method, pence, tipPence);
  }

  private void assertSettled(String id, String sales, int tipPence, String ways) {
    assertThat(oak.sales()).isEqualTo(sales);
    assertThat(oak.ledger().at("/totals/tipPence").asInt(-1)).isEqualTo(tipPence);
    assertThat(oak.read(id, "").path("tipPence").asInt(-1)).isEqualTo(tipPence);
    assertThat(oak.ways()).isEqualTo(ways);
    assertThat(oak.balance(id, "duePence")).isZero();
    assertThat(oak.balance(id, "overpaidPence")).isZero();
  }
}
