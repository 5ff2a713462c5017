package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.deliveries.ClaimDelivery;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a public courier is shown and gets. A delivery pays 2.49 and a prepaid tip of 2.00. */
@NullMarked
class CourierPayApiTest {
  private static final int FEE = MarketplaceShop.DELIVERY;
  private static final int TIP = 200;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private OnlinePayments payments;
  private MarketplaceShop oak;

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd);
    oak = MarketplaceShop.openInJanuary(frontEnd);
  }

  @Test
  void the_offer_shows_the_pay_which_the_customer_does_not_see() {
    String id = ready(oak);

    assertThat(offer().toString()).isEqualTo("{\"feePence\":249,\"tipPence\":200}");
    assertThat(done(Person.account(frontEnd, "ann", Role.CUSTOMER).get(path(id))).has("courierPay"))
        .isFalse();
  }

  @Test
  void a_site_for_one_restaurant_promises_nothing() {
    done(operator().put("/v1/settings", "{'business':'ONE_RESTAURANT'}"));
    String id = ready(oak);

    assertThat(done(oak.owner().get(path(id))).has("courierPay")).isFalse();
  }

  @Test
  void a_claim_is_refused_if_the_pay_is_not_what_was_shown() {
    String id = ready(oak);
    String shown = "{'courierPay':%s}".formatted(offer());
    chargeForDelivery(100, id);

    assertThat(cat().post(path(id) + "/claim", shown).text("code")).isEqualTo("ORDER_CHANGED");
    done(cat().post(path(id) + "/claim", "{'courierPay':%s}".formatted(offer())));
    chargeForDelivery(1, id);
    cat().work(id, "pick-up", "deliver");

    assertThat(owed("cat")).isEqualTo(100 + TIP);
  }

  @Test
  void free_delivery_for_a_large_basket_does_not_lower_the_pay() {
    oak.shop.put(
        "/terms",
        "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':300},{'minimumAmountPence':1000,'feePence':0}]}");
    JsonNode order = cat().work(ready(oak), "claim", "pick-up", "deliver");

    assertThat(order.path("deliveryFeePence").asInt(-1)).isZero();
    assertThat(owed("cat")).isEqualTo(300 + TIP);
    assertThat(balance()).isEqualTo(300 + TIP);
  }

  @Test
  void the_restaurant_funds_the_least_fee() {
    done(setTerms("/v1", "COURIER", 400));
    cat().work(ready(oak), "claim", "pick-up", "deliver");

    assertThat(List.of(owed("cat"), balance())).containsOnly(400 + TIP);
    assertThat(setTerms("/v1", "RESTAURANT", 400).status()).isEqualTo(400);
  }

  @Test
  void a_refund_does_not_lower_the_pay() {
    String id = ready(oak);
    cat().work(id, "claim", "pick-up", "deliver");
    done(oak.owner().post(path(id) + "/refunds", "{'reason':'Cold'}"));

    assertThat(List.of(owed("cat"), balance())).containsOnly(FEE + TIP);
  }

  @Test
  void a_refund_of_the_tip_does_not_lower_the_pay() {
    String id = ready(oak);
    cat().work(id, "claim", "pick-up", "deliver");
    done(oak.owner().post(path(id) + "/refunds", "{'tipPence':" + TIP + ",'reason':'Typo'}"));

    assertThat(List.of(owed("cat"), balance())).containsOnly(FEE + TIP);
  }

  @Test
  void the_pay_is_earned_at_the_pick_up_whatever_follows() {
    cat().work(ready(oak), "claim");
    assertThat(owed("cat")).isZero();

    String reassigned = ready(oak);
    cat().work(reassigned, "claim", "pick-up");
    oak.shop.work(reassigned, "hand-over", "deliver");
    String failed = ready(oak);
    cat().work(failed, "claim", "pick-up");
    done(cat().post(path(failed) + "/fail", "{'reason':'Nobody at home'}"));

    assertThat(List.of(owed("cat"), balance())).containsOnly(2 * (FEE + TIP));
  }

  @ParameterizedTest
  @ValueSource(strings = {"hand-over", "hand-over pick-up deliver", "take-back", "cancel"})
  void a_pick_up_that_arrives_after_the_kitchen_has_taken_the_delivery_away_is_paid(String steps) {
    String id = ready(oak);
    cat().work(id, "claim");
    oak.shop.work(id, steps.split(" "));
    String status = done(oak.owner().get(path(id))).path("status").asText();

    for (int tries = 0; tries < 2; tries++) {
      assertThat(cat().command(id, "pick-up").json().path("pickUpRecorded").asBoolean()).isTrue();
    }

    assertThat(owed("cat")).isEqualTo(FEE + TIP);
    assertThat(deliveries(oak).at("/0/latePickUp").asBoolean()).isTrue();
    assertThat(done(oak.owner().get(path(id))).path("status").asText()).isEqualTo(status);
  }

  @Test
  void no_pick_up_is_paid_without_a_claim_after_giving_it_up_or_before_the_food_was_ready() {
    String unclaimed = ready(oak);
    String released = ready(oak);
    cat().work(released, "claim", "release");
    String uncooked = oak.accept("ann", basket(oak)).path("id").asText();
    cat().work(uncooked, "claim");
    oak.shop.work(uncooked, "take-back");

    assertThat(List.of(unclaimed, released, uncooked))
        .map(id -> cat().command(id, "pick-up").status())
        .containsOnly(404);
    assertThat(owed("cat")).isZero();
  }

  @Test
  void a_tip_at_the_door_is_added_and_follows_its_correction() {
    String id = ready(oak);
    int due = cat().work(id, "claim", "pick-up").path("toCollectPence").asInt();
    String paid = "{'payments':[{'method':'CASH','pence':%d}],'tipPence':%d}";
    done(cat().post(path(id) + "/deliver", paid.formatted(due + 2000, 2000)));
    assertThat(owed("cat")).isEqualTo(FEE + TIP + 2000);

    done(oak.owner().post(path(id) + "/payments", paid.formatted(due + 50, 50)));
    assertThat(owed("cat")).isEqualTo(FEE + TIP + 50);
    assertThat(done(cat().get("/v1/deliveries/history")).at("/items/0/courierPay/tipPence").asInt())
        .isEqualTo(TIP + 50);

    done(oak.owner().post(path(id) + "/payments", "{'payments':[],'tipPence':0}"));
    assertThat(owed("cat")).isEqualTo(FEE + TIP);
  }

  @Test
  void a_tip_that_is_to_be_paid_at_the_door_is_earned_only_there() {
    String failed = readyForCash();
    assertThat(offer().path("tipPence").asInt(-1)).isZero();
    cat().work(failed, "claim", "pick-up");
    done(cat().post(path(failed) + "/fail", "{'reason':'Nobody at home'}"));
    assertThat(owed("cat")).isEqualTo(FEE);

    String id = readyForCash();
    int due = cat().work(id, "claim", "pick-up", "deliver").path("totalPence").asInt();
    assertThat(owed("cat")).isEqualTo(2 * FEE + TIP);

    String paid = "{'payments':[{'method':'CASH','pence':%d}],'tipPence':20}";
    done(oak.owner().post(path(id) + "/payments", paid.formatted(due - TIP + 20)));
    assertThat(owed("cat")).isEqualTo(2 * FEE + 20);
  }

  @ParameterizedTest
  @CsvSource({"ONLINE, 50", "CASH, 200"})
  void a_tip_that_is_refunded_before_the_claim_leaves_the_pay_only_through_stripe(
      String method, int tipPence) {
    String id = ready(oak);
    String refund = "{'tipPence':150,'reason':'Typo','method':'%s'}".formatted(method);
    done(oak.owner().post(path(id) + "/refunds", refund));
    payments.run();

    assertThat(offer().path("tipPence").asInt()).isEqualTo(tipPence);
    cat().work(id, "claim", "pick-up", "deliver");
    assertThat(owed("cat")).isEqualTo(FEE + tipPence);
  }

  @ParameterizedTest
  @ValueSource(strings = {"take-back prepare ready", "hand-over prepare ready"})
  void no_pick_up_is_paid_if_the_courier_has_lost_the_delivery_before_it_was_ready(String steps) {
    String id = oak.accept("ann", basket(oak)).path("id").asText();
    cat().work(id, "claim");
    oak.shop.work(id, steps.split(" "));

    assertThat(cat().command(id, "pick-up").json().has("pickUpRecorded")).isFalse();
    assertThat(owed("cat")).isZero();
  }

  @Test
  void no_pick_up_is_paid_more_than_a_day_after_the_food_was_ready() {
    String id = ready(oak);
    cat().work(id, "claim");
    oak.shop.work(id, "hand-over", "pick-up", "deliver");
    frontEnd.setClock(Rfc3339.toMillis("2027-01-31T18:05:00Z"));

    assertThat(cat().command(id, "pick-up").json().has("pickUpRecorded")).isFalse();
    assertThat(owed("cat")).isZero();
  }

  @Test
  void a_courier_who_takes_over_on_the_road_is_paid_and_the_statement_says_who_has_delivered() {
    String id = ready(oak);
    cat().work(id, "claim", "pick-up", "release");
    Person.account(frontEnd, "dan", Role.COURIER).work(id, "claim", "deliver");

    assertThat(List.of(owed("cat"), owed("dan"))).containsOnly(FEE + TIP);
    JsonNode all = done(operator().get(oak.path() + "/statements/2027-01/deliveries"));
    assertThat(all.findValuesAsText("delivered")).containsExactly("false", "true");
  }

  @Test
  void only_an_operator_lowers_the_pay_and_the_courier_reads_why() {
    String id = ready(oak);
    cat().work(id, "claim", "pick-up", "deliver");
    String deduction = "{'courierId':'cat','pence':%d,'reason':'DAMAGED'}";
    String path = path(id) + "/courier-deduction";

    assertThat(oak.owner().put(path, deduction.formatted(300)).status()).isEqualTo(403);
    assertThat(operator().put(path, "{'courierId':'cat','pence':300}").status()).isEqualTo(400);
    assertThat(operator().put(path, deduction.formatted(FEE + TIP + 1)).text("pointer"))
        .isEqualTo("/pence");
    frontEnd.setClock(Rfc3339.toMillis("2027-02-03T18:00:00Z"));
    assertThat(owed("cat")).isEqualTo(FEE + TIP);
    done(operator().put(path, deduction.formatted(300)));

    assertThat(List.of(owed("cat"), balance())).containsOnly(FEE + TIP - 300);
    assertThat(deliveries(oak).at("/0/reason").asText()).isEqualTo("DAMAGED");
    assertThat(oak.statement("2027-01").path("lateOrders").asInt()).isOne();
    assertThat(done(operator().get("/v1/record?kind=COURIER_PAY_DEDUCTED")).path("items"))
        .hasSize(1);
    done(operator().put(path, deduction.formatted(0)));
    assertThat(owed("cat")).isEqualTo(FEE + TIP);
  }

  @Test
  void the_statement_adds_up_although_one_restaurant_keeps_fee_and_tip() {
    MarketplaceShop elm = new MarketplaceShop(frontEnd, false);
    elm.takeOnlinePayments();
    done(setTerms(elm.path(), "RESTAURANT", 0));
    cat().work(ready(oak), "claim", "pick-up", "deliver");
    String kept = ready(elm);
    assertThat(offer().path("tipPence").asInt(-1)).isZero();
    cat().work(kept, "claim", "pick-up", "deliver");

    JsonNode row = row("cat");
    assertThat(List.of("deliveries", "feePence", "tipPence", "owedPence"))
        .map(field -> row.path(field).asInt())
        .containsExactly(2, FEE, TIP, FEE + TIP);
    assertThat(row.path("restaurantIds")).hasSize(2);
    assertThat(deliveries(elm).at("/0/to").asText()).isEqualTo("RESTAURANT");
    assertThat(deliveries(oak).at("/0/owedPence").asInt()).isEqualTo(FEE + TIP);
  }

  @Test
  void a_courier_reads_only_their_own_deliveries_also_after_their_approval_has_ended() {
    cat().work(ready(oak), "claim", "pick-up");
    Person.account(frontEnd, "dan", Role.COURIER).work(ready(oak), "claim", "pick-up");
    done(operator().put("/v1/accounts/cat/approval", "{'approved':false}"));
    frontEnd.skipMillis(6_000);

    assertThat(cat().get("/v1/deliveries").status()).isEqualTo(403);
    assertThat(owed("cat")).isEqualTo(FEE + TIP);
    assertThat(deliveries(oak).findValuesAsText("courierId")).containsExactly("cat");
    assertThat(cat().get(oak.path() + "/statements/2027-01/deliveries?courierId=dan").status())
        .isEqualTo(403);
  }

  @Test
  void a_month_of_older_claims_keeps_its_result_and_does_not_name_the_new_default() {
    String id = ready(oak);
    Person cat = cat();
    frontEnd.cluster().force(new ClaimDelivery(id, "cat", true, null));
    cat.work(id, "pick-up", "deliver");
    frontEnd.setClock(Rfc3339.toMillis("2027-02-03T18:00:00Z"));
    cat().work(ready(oak), "claim", "pick-up", "deliver");
    frontEnd.setClock(Rfc3339.toMillis("2027-03-03T18:00:00Z"));

    assertThat(List.of(owed("cat"), balance())).containsOnly(0);
    assertThat(List.of("2027-01", "2027-02"))
        .map(month -> oak.statement(month).at("/terms/0/terms/deliveryTo").asText())
        .containsExactly("RESTAURANT", "COURIER");
  }

  @Test
  void the_waiting_day_stores_nothing_that_the_previous_release_cannot_read() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);
    done(setTerms("/v1", "COURIER", 0));
    String id = readyForCash();
    cat().work(id, "claim");
    oak.shop.work(id, "take-back");
    cat().work(id, "claim", "release", "claim", "pick-up", "deliver");

    assertThat(owed("cat")).isEqualTo(FEE + TIP);
    assertThat(oak.statement("2027-01").path("shares").has("refunds")).isFalse();
    assertThat(frontEnd.cluster().rows())
        .map(row -> new String(row.body().bytes(), StandardCharsets.UTF_8))
        .anyMatch(row -> row.contains("publicCourier"))
        .noneMatch(row -> row.matches("(?s).*(courierFee|promises|pickedUpBy).*"));
  }

  private static ObjectNode basket(MarketplaceShop at) {
    return at.shop
        .basket(at.pie)
        .put("service", "DELIVERY")
        .put("paymentMethod", "CASH")
        .put("tipPence", TIP);
  }

  private String ready(MarketplaceShop at) {
    return at.ready("ann", basket(at).put("paymentMethod", "ONLINE"), payments);
  }

  private String readyForCash() {
    return oak.ready("ann", basket(oak), payments);
  }

  private void chargeForDelivery(int pence, String id) {
    oak.shop.put(
        "/terms",
        "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':%d}]}"
            .formatted(pence));
    done(
        oak.owner()
            .post(
                path(id) + "/amend",
                "{'newFee':true,'deliverTo':{'name':'Ann','line1':'%d North Road','phone':'07700 900123'}}"
                    .formatted(pence)));
  }

  private HttpAnswer setTerms(String path, String deliveryTo, int leastFeePence) {
    String terms =
        "{'from':'2027-01-01','terms':{'commissionBasisPoints':0,'perOrderPence':0,'serviceFeeTo':'RESTAURANT','deliveryTo':'%s','vouchersPaidBy':'OPERATOR','leastFeePence':%d}}";
    return operator().put(path + "/marketplace-terms", terms.formatted(deliveryTo, leastFeePence));
  }

  private JsonNode offer() {
    return done(cat().get("/v1/deliveries")).requiredAt("/items/0/courierPay");
  }

  private JsonNode deliveries(MarketplaceShop at) {
    return done(cat().get(at.path() + "/statements/2027-01/deliveries")).path("items");
  }

  private JsonNode row(String courier) {
    return done(Person.account(frontEnd, courier, Role.COURIER).get("/v1/statements/2027-01"))
        .at("/couriers/0");
  }

  private int owed(String courier) {
    return row(courier).path("owedPence").asInt();
  }

  private int balance() {
    return oak.statement("2027-01").at("/shares/balancePence").asInt();
  }

  private Person cat() {
    return Person.account(frontEnd, "cat", Role.COURIER);
  }

  private Person operator() {
    return Person.account(frontEnd, "boss", Role.OPERATOR);
  }

  private static String path(String orderId) {
    return "/v1/orders/" + orderId;
  }
}
