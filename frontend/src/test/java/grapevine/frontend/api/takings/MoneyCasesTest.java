package grapevine.frontend.api.takings;

import static grapevine.frontend.api.takings.BurgerShop.paid;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.HandOverRequest;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sequences of corrections that once left the books wrong. */
@NullMarked
class MoneyCasesTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);

  private BurgerShop oak;
  private Shop shop;
  private OnlinePayments stripe;

  @BeforeEach
  void open() {
    oak = new BurgerShop(frontEnd);
    shop = oak.shop;
    stripe = new OnlinePayments(frontEnd);
    roundCashTo(1);
    String account = "/v1/restaurants/" + shop.id() + "/stripe-account";
    done(Person.account(frontEnd, "boss", Role.OPERATOR).put(account, "{'account':'acct_nl'}"));
  }

  @Test
  void a_drink_that_replaces_a_refunded_one_is_due_and_leaves_the_credit_note_alone() {
    String id = oak.sell("CASH", oak.burger, oak.cola);
    oak.remove(id, 1);
    oak.refund(id, 300);
    JsonNode notes = notes(id);

    JsonNode order = oak.add(id, oak.juice);

    assertThat(order.path("toCollectPence").asInt()).isEqualTo(300);
    assertThat(order.path("paid").asBoolean()).isFalse();
    assertThat(oak.sales()).isEqualTo("300 at 21, 700 at 9");
    assertThat(notes(id)).isEqualTo(notes);
  }

  @Test
  void a_dish_that_was_refunded_stays_refunded_when_another_is_removed() {
    String id = oak.sell("CASH", oak.burger, oak.cola, oak.soup);
    oak.refundLine(id, 1);

    oak.remove(id, 2);

    assertThat(oak.balance(id, "overpaidPence")).isEqualTo(521);
    assertThat(oak.sales()).isEqualTo("700 at 9");
  }

  @Test
  void a_dish_that_the_screen_did_not_show_at_the_hand_over_is_unpaid_and_somebody_is_told() {
    String id = paidOnline(false, oak.basket(oak.burger, oak.cola));
    cook(id);
    oak.add(id, oak.juice);

    JsonNode order =
        oak.send(id, "collect", "{'shown':{'totalPence':1000,'toCollectPence':0,'amendments':0}}");

    assertThat(order.path("unpaidPence").asInt()).isEqualTo(300);
    assertThat(oak.ways()).isEqualTo("ONLINE 1000");
    assertThat(oak.warnings(id)).contains("UNPAID 300");
  }

  @Test
  void a_counter_order_that_gets_its_method_later_is_paid_once() {
    String id = oak.sell(null, oak.burger, oak.cola);
    oak.send(id, "amend", "{'paymentMethod':'CASH'}");
    assertThat(oak.read(id, "/receipt").path("kind").asText()).isEqualTo("ORDER_SUMMARY");

    shop.work(id, "prepare", "ready", "collect");

    assertThat(oak.ledger().path("cashInTillPence").asInt()).isEqualTo(1000);
  }

  @Test
  void a_refund_from_the_till_stays_there_when_the_payment_is_corrected_to_card() {
    String id = oak.sell("CASH", oak.burger, oak.cola);
    oak.refund(id, 200);

    oak.send(id, "payments", paid("CARD_AT_DOOR", 1000));

    assertThat(oak.ways()).isEqualTo("CASH -200, CARD_AT_DOOR 1000");
  }

  @Test
  void a_refund_on_the_terminal_stays_there_when_cash_is_collected_later() {
    String id = oak.sell("CARD_AT_DOOR", oak.burger);
    oak.refund(id, 100);
    oak.add(id, oak.cola);
    cook(id);

    oak.send(id, "collect", paid("CASH", 300));

    assertThat(oak.ways()).isEqualTo("CASH 300, CARD_AT_DOOR 600");
  }

  @Test
  void a_failed_refund_that_is_repaid_by_transfer_leaves_the_till_alone() {
    String id = paidOnlineAndInCash(oak.juice, 300);
    String refund = oak.refund(id, 200).at("/payment/refunds/0/id").asText();
    stripe.run();
    stripe.provider().endRefund(stripe.statement(id).checkoutId(), refund, Refund.State.FAILED);
    stripe.ask(id);
    assertThat(oak.balance(id, "owedPence")).isEqualTo(200);

    oak.send(id, "refunds/" + refund + "/repaid", "{}");

    assertThat(oak.ledger().path("cashInTillPence").asInt()).isEqualTo(300);
    assertThat(oak.balance(id, "owedPence")).isZero();
  }

  @Test
  void a_refund_can_return_more_than_the_online_payment() {
    String byLine = paidOnlineAndInCash(oak.roast, 1500);
    oak.refundLine(byLine, 2);
    assertThat(oak.ways()).isEqualTo("ONLINE 1000");

    String inFull = paidOnlineAndInCash(oak.roast, 1500);
    oak.refundAll(inFull);
    stripe.run();

    assertThat(oak.balance(inFull, "refundedPence")).isEqualTo(2500);
    assertThat(refundedAtStripe(inFull)).containsExactly(1000L);
    assertThat(oak.ways()).isEqualTo("ONLINE 1000");
  }

  @Test
  void correcting_the_payment_after_a_refund_leaves_the_takings_alone() {
    String id = oak.sell("CASH", oak.burger, oak.cola);
    oak.remove(id, 1);
    oak.refund(id, 300);

    oak.send(id, "payments", paid("CARD_AT_DOOR", oak.balance(id, "payablePence")));

    assertThat(oak.sales()).isEqualTo("700 at 9");
    assertThat(oak.ways()).isEqualTo("CASH -300, CARD_AT_DOOR 1000");
  }

  @Test
  void of_a_void_and_a_refund_that_are_sent_together_one_is_refused() {
    String refunded = oak.sell("CASH", oak.burger, oak.cola);
    overtakeWith(refunded, new Correction.Refunding(200L, "Cold", null, null, null, null));
    assertThat(oak.attempt(refunded, "void", "{'reason':'Wrong'}").refusal())
        .isEqualTo("409 ILLEGAL_MOVE");

    String voided = oak.sell("CASH", oak.burger, oak.cola);
    overtakeWith(voided, new Correction.Voiding("Wrong", null));
    assertThat(oak.attempt(voided, "refunds", "{'pence':200,'reason':'Cold'}").refusal())
        .isEqualTo("409 REFUND_TOO_LARGE");

    assertThat(oak.ways()).isEqualTo("CASH 800");
  }

  @ParameterizedTest
  @CsvSource({"700, ''", "1400, OVERPAID 700"})
  void concurrent_hand_overs_for_the_same_amount_are_listed_until_a_manager_says_what_was_paid(
      int paidPence, String left) {
    String id = oak.order("COLLECTION", oak.burger);
    cook(id);
    OrderQuery.GetOrder read =
        new OrderQuery.GetOrder(id, new Viewer("boss", "boss", Role.OPERATOR));
    Order ready = ((OrderQuery.FoundOrder) frontEnd.cluster().answer(read)).order();
    OrderCommand collect =
        new HandOverRequest(null, null, null)
            .command(ready, OrderCommandKind.COLLECT, ActorRole.RESTAURANT, frontEnd.nowMillis());
    frontEnd.cluster().make(collect.with(collect.handOver().withTapId(1)));
    frontEnd.cluster().make(collect.with(collect.handOver().withTapId(1)));
    assertThat(oak.warnings(id)).as("the same tap").isEmpty();

    frontEnd.cluster().make(collect.with(collect.handOver().withTapId(2)));

    assertThat(oak.warnings(id)).containsExactly("PAYMENT_REPLACED 700");
    assertThat(oak.ways()).isEqualTo("CASH 700");
    oak.send(id, "payments", paid("CASH", paidPence));
    assertThat(String.join(", ", oak.warnings(id))).isEqualTo(left);
    assertThat(oak.ways()).isEqualTo("CASH " + paidPence);
  }

  @Test
  void the_cash_up_names_an_order_that_was_collected_without_a_method() {
    String id =
        oak.enter("telephone", ",'service':'COLLECTION'," + BurgerShop.DELIVER_TO, oak.burger);

    shop.work(id, "prepare", "ready", "collect");

    assertThat(oak.warnings(id)).containsExactly("METHOD_NOT_STATED 700");
    oak.send(id, "payments", paid("CASH", 700));
    assertThat(oak.warnings(id)).isEmpty();
  }

  @Test
  void too_much_money_at_the_door_is_overpaid_unless_it_is_stated_as_a_tip() {
    String tipped = outForDelivery();
    oak.send(tipped, "deliver", "{'payments':[{'method':'CASH','pence':1350}],'tipPence':100}");
    assertThat(oak.balance(tipped, "overpaidPence")).isZero();
    assertThat(oak.ledger().at("/totals/tipPence").asInt()).isEqualTo(100);

    String mistyped = outForDelivery();
    oak.send(mistyped, "deliver", paid("CASH", 50_000));
    assertThat(oak.warnings(mistyped)).containsExactly("OVERPAID 48750");
  }

  @Test
  void credit_notes_have_the_rates_of_the_takings_when_an_unpaid_dish_is_removed() {
    roundCashTo(5);
    String id = paidOnline(false, oak.basket(oak.burger, oak.cola));
    cook(id);
    oak.add(id, oak.soup);
    oak.refund(id, 100);
    stripe.run();

    oak.remove(id, 2);
    stripe.run();

    assertThat(notes(id)).map(BurgerShop::rates).containsExactly("30 at 21, 70 at 9");
    assertThat(oak.sales()).isEqualTo("270 at 21, 630 at 9");
  }

  @Test
  void a_full_refund_of_rounded_cash_leaves_no_sales_and_no_vat() {
    roundCashTo(100);
    String id = oak.sell("CASH", shop.addDish("Food", "Fries", 448));
    assertThat(oak.ways()).isEqualTo("CASH 400");

    oak.refundAll(id);

    assertThat(oak.ways()).isEmpty();
    assertThat(oak.sales()).isEmpty();
    assertThat(oak.ledger().at("/totals/taxPence").asInt(-1)).isZero();
    assertThat(oak.ledger().at("/totals/grossPence").asInt(-1)).isZero();
  }

  @Test
  void a_moved_order_frees_its_old_slot_and_fills_its_new_one() {
    shop.put("/slots", "{'perQuarter':1}");
    ObjectNode atSix = oak.basket(oak.burger).put("wantedAt", "2027-01-11T17:00:00Z");
    ObjectNode atSeven = oak.basket(oak.burger).put("wantedAt", "2027-01-11T18:00:00Z");
    String id = done(shop.order("ann", atSix)).path("id").asText();
    shop.work(id, "accept");

    oak.send(id, "amend", "{'wantedAt':'2027-01-11T18:00:00Z'}");

    assertThat(shop.order("bob", atSeven).refusal()).isEqualTo("409 QUARTER_FULL");
    assertThat(shop.order("bob", atSix).status()).isEqualTo(201);
  }

  @Test
  void what_goes_back_automatically_is_never_overpaid_and_so_is_refunded_once() {
    String id = paidOnline(true, oak.basket(oak.burger, oak.burger));
    oak.remove(id, 1);
    shop.work(id, "prepare", "ready", "collect");
    JsonNode shown = oak.read(id, "/credit-notes");
    assertThat(shown.path("overpaidPence").asInt(-1)).isZero();

    frontEnd.cluster().beforeNextDecision(stripe::run);
    String refund = "{'pence':700,'reason':'One less','shown':{'refundablePence':%s}}";
    HttpAnswer late = oak.attempt(id, "refunds", refund.formatted(shown.path("refundablePence")));
    stripe.run();

    assertThat(late.refusal()).isEqualTo("409 ORDER_CHANGED");
    assertThat(refundedAtStripe(id)).containsExactly(700L);
    assertThat(oak.sales()).isEqualTo("700 at 9");
  }

  private void roundCashTo(int pence) {
    shop.put(
        "/payments",
        "{'methods':['CASH','CARD_AT_DOOR','ONLINE'],'cashStepPence':%d}".formatted(pence));
  }

  /** Returns the id of an accepted order. */
  private String paidOnline(boolean byIdeal, ObjectNode basket) {
    String id = done(shop.order("ann", basket.put("paymentMethod", "ONLINE"))).path("id").asText();
    stripe.run();
    String checkout = stripe.statement(id).checkoutId();
    assertThat(byIdeal ? stripe.provider().payAtOnce(checkout) : stripe.provider().pay(checkout))
        .isTrue();
    stripe.ask(id);
    shop.work(id, "accept");
    return id;
  }

  /** A burger and a cola are paid online, and a further dish at the hand-over. */
  private String paidOnlineAndInCash(String dish, int pence) {
    String id = paidOnline(false, oak.basket(oak.burger, oak.cola));
    oak.add(id, dish);
    cook(id);
    oak.send(id, "collect", paid("CASH", pence));
    return id;
  }

  private void cook(String id) {
    shop.work(id, "prepare", "ready");
    stripe.run();
  }

  /** For 12.50. */
  private String outForDelivery() {
    String id = oak.order("DELIVERY", oak.burger, oak.cola);
    shop.work(id, "prepare", "ready", "hand-over", "pick-up");
    return id;
  }

  /** Another front end has read the same account, and its update is decided first. */
  private void overtakeWith(String id, Correction request) {
    FakeCluster cluster = frontEnd.cluster();
    OrderQuery.GetOrder order =
        new OrderQuery.GetOrder(id, new Viewer("boss", "boss", Role.OPERATOR));
    OrderQuery.PreparedCorrection prepared =
        (OrderQuery.PreparedCorrection)
            cluster.answer(
                new OrderQuery.PrepareCorrection(order, "first", request, frontEnd.nowMillis()));
    cluster.beforeNextDecision(() -> cluster.force(prepared.update()));
  }

  private JsonNode notes(String id) {
    return oak.read(id, "/credit-notes").path("items");
  }

  private List<Long> refundedAtStripe(String id) {
    return stripe.statement(id).refunds().stream().map(ProviderStatus.Refunded::pence).toList();
  }
}
