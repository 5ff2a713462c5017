package grapevine.frontend.api.restaurants;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.offers.Offer;
import grapevine.ordering.offers.Reward;
import grapevine.ordering.offers.SetOffer;
import grapevine.ordering.orders.AdjustReservation;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.ReservationAdjustments;
import grapevine.ordering.orders.ReservedResources;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Owners edit offers, and customers get them. */
class OfferApiTest {
  private static final String TWENTY_OFF =
      "{'name':'20% off collection','reward':{'type':'PERCENT','percent':20},"
          + "'conditions':{'minimumPence':2000,'service':'COLLECTION'}}";
  private static final String[] COMPLETE = {"accept", "prepare", "ready", "collect"};

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String curry;
  private String naan;
  private String coffee;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    shop = new Shop(frontEnd);
    // A Monday.
    shop.setClock("2027-01-04T12:30:00Z");
    curry = shop.addDish("Curries", "Korma", 880);
    naan = shop.addDish("Breads", "Naan", 300);
    coffee = shop.addDish("Coffee", "Latte", 320);
  }

  @Test
  void a_basket_is_told_what_it_lacks_and_then_gets_the_offer_without_a_majority() {
    frontEnd.cluster().loseMajority();
    create(TWENTY_OFF);
    JsonNode hint = shop.quote("ann", shop.basket(curry, curry)).at("/offerHints/0");
    assertThat(hint.path("detail").asText()).isEqualTo("Add £2.40 for 20% off.");
    assertThat(hint.path("missingPence").asInt()).isEqualTo(240);

    JsonNode order = orderAsQuoted("ann", shop.basket(curry, curry, naan));
    assertThat(order.path("discountPence").asInt()).isEqualTo(412);
    assertThat(offers(order)).containsExactly("20% off collection");
  }

  @Test
  void the_shop_lists_no_secret_code_and_nothing_that_cannot_be_used_today() {
    create(TWENTY_OFF);
    create(amount("Secret", "'code':'psst'"));
    create(amount("Shown", "'code':'Oak-1','showsCode':true,'hours':'Mon-Fri 12-2'"));
    create(amount("Paused", "'active':false"));
    create(amount("Past", "'conditions':{'lastDay':'2027-01-03'}"));
    create(amount("Future", "'conditions':{'firstDay':'2027-01-05'}"));

    JsonNode shown = done(frontEnd.get("/v1/restaurants/" + shop.id() + "/public-offers"));
    assertThat(shown.findValuesAsText("name")).containsExactly("20% off collection", "Shown");
    assertThat(shown.findValuesAsText("code")).containsExactly("OAK-1");
    assertThat(shop.get("/offers").findValuesAsText("status"))
        .containsExactly("ACTIVE", "ACTIVE", "ACTIVE", "PAUSED", "ENDED", "NOT_STARTED");
    assertThat(shop.quote("ann", shop.basket(naan)).toString()).doesNotContain("PSST", "Secret");
  }

  @Test
  void an_edited_offer_keeps_its_place_and_a_deleted_one_no_longer_applies() {
    String first = create(amount("One", "'hours':'Mon-Fri 12-2'"));
    String second = create(TWENTY_OFF);
    String line = shop.get("/offers").at("/items/0/hoursLine").asText();
    shop.put("/offers/" + first, amount("Lunch", "'hours':'" + line + "'"));
    assertThat(shop.get("/offers").findValuesAsText("id")).containsExactly(first, second);
    assertThat(offers(shop.quote("ann", shop.basket(naan)))).containsExactly("Lunch");

    String path = "/v1/restaurants/" + shop.id() + "/offers/" + first;
    done(frontEnd.send(frontEnd.request(path, "Authorization", shop.owner()).delete().build()));
    assertThat(offers(shop.quote("ann", shop.basket(naan)))).isEmpty();
    assertThat(frontEnd.put(path, json(TWENTY_OFF), "Authorization", shop.owner()).refusal())
        .isEqualTo("404 OFFER_UNKNOWN");
  }

  @Test
  void a_refusal_points_to_its_cause() {
    shop.issueVoucher("LUCKY", 100, 1, 1);
    create(amount("Mine", "'code':'OAK-1'"));
    Map.of(
            amount("A", "'code':'oak1'"),
            "409 VOUCHER_TAKEN /code",
            amount("A", "'code':'lucky'"),
            "409 VOUCHER_TAKEN /code",
            amount("A", "'code':'x'"),
            "400 FIELD_INVALID /code",
            amount("A", "'hours':'whenever'"),
            "422 EDIT_INVALID /hours",
            amount("A", "'conditions':{'lastDay':'soon'}"),
            "400 FIELD_INVALID /conditions/lastDay",
            amount("A", "'conditions':{'dishes':{'headings':['Pizza']}}"),
            "422 EDIT_INVALID /conditions/dishes",
            "{'name':'A','reward':{'type':'PERCENT','percent':120}}",
            "400 FIELD_INVALID /reward/percent",
            "{'name':'A','reward':{'type':'PERCENT','percent':12.5}}",
            "400 FIELD_INVALID /reward/percent",
            "{'name':'A','reward':{'type':'FREE_DISH'}}",
            "400 FIELD_INVALID /reward/dishes")
        .forEach(
            (body, expected) -> {
              HttpAnswer refused = post(body);
              assertThat(refused.refusal() + " " + refused.text("pointer")).isEqualTo(expected);
            });
  }

  @Test
  void a_restaurant_has_a_limited_number_of_offers() {
    for (int i = 0; i < Bounds.OFFERS; i++) {
      Reward pound = new Reward(Reward.Type.AMOUNT, null, 100L, null, null, null);
      Offer offer = new Offer("o" + i, "Pound", null, pound, null, null, false, false, true, null);
      frontEnd.cluster().make(new SetOffer(shop.id(), offer.id(), offer, 1));
    }
    assertThat(post(TWENTY_OFF).refusal()).isEqualTo("409 OFFERS_FULL");
  }

  @Test
  void a_code_says_why_it_does_not_apply_at_the_time_that_the_order_is_for() {
    create(amount("Tea time", "'code':'TEA-TIME','hours':'Mon 3pm-5pm; Thursday'"));
    ObjectNode basket = shop.basket(curry).put("voucher", "teatime");
    JsonNode now = shop.quote("ann", basket);
    assertThat(now.at("/issues/0/code").asText()).isEqualTo("VOUCHER_NOT_APPLICABLE");
    assertThat(now.at("/offerHints/0/reason").asText()).isEqualTo("OUTSIDE_HOURS");
    assertThat(shop.order("ann", basket).refusal()).isEqualTo("422 NOT_ORDERABLE");

    basket.put("wantedAt", "2027-01-04T16:00:00Z");
    assertThat(offers(orderAsQuoted("ann", basket))).containsExactly("Tea time");
  }

  @Test
  void a_voucher_is_used_only_if_it_wins_and_then_with_the_offers_that_combine() {
    shop.issueVoucher("LUCKY", 200, 1, 1);
    create(TWENTY_OFF);
    ObjectNode large = shop.basket(curry, curry, curry).put("voucher", "LUCKY");
    assertThat(shop.quote("ann", large).at("/offerHints/0/reason").asText())
        .isEqualTo("BETTER_OFFER");
    frontEnd.cluster().loseMajority();
    assertThat(offers(orderAsQuoted("ann", large))).containsExactly("20% off collection");
    frontEnd.cluster().regainMajority();

    create(freeDish("Free naan", "Breads", "'combines':true"));
    ObjectNode small = shop.basket(curry, naan).put("voucher", "LUCKY");
    assertThat(offers(orderAsQuoted("ann", small))).containsExactly("Free naan", "LUCKY");
    assertThat(shop.order("bob", small).refusal()).isEqualTo("409 VOUCHER_USED_UP");
  }

  @Test
  void only_a_first_order_gets_its_offer_and_a_cancelled_one_gives_it_back() {
    create(amount("Welcome", "'conditions':{'firstOrder':true}"));
    cancel("ann", orderAsQuoted("ann", shop.basket(curry)));
    assertThat(offers(orderAsQuoted("ann", shop.basket(curry)))).containsExactly("Welcome");
    assertThat(offers(orderAsQuoted("ann", shop.basket(curry)))).isEmpty();
    // The price of Ann's second order is cached, and must not be Bob's.
    assertThat(offers(done(shop.order("bob", shop.basket(curry))))).containsExactly("Welcome");
  }

  @Test
  void every_third_coffee_is_free_and_only_that_order_needs_a_majority() {
    createThirdCoffee();
    frontEnd.cluster().loseMajority();
    complete(orderAsQuoted("ann", shop.basket(coffee)));
    complete(orderAsQuoted("ann", shop.basket(naan)));
    cancel("ann", orderAsQuoted("ann", shop.basket(coffee)));
    assertThat(shop.quote("ann", shop.basket(coffee)).at("/offerHints/0/detail").asText())
        .isEqualTo("This order counts as 2 of 3 towards the offer \"Third coffee\".");
    complete(orderAsQuoted("ann", shop.basket(coffee)));
    frontEnd.cluster().regainMajority();

    cancel("ann", orderAsQuoted("ann", shop.basket(coffee)));
    assertThat(orderAsQuoted("ann", shop.basket(coffee)).path("totalPence").asInt()).isZero();
    assertThat(ordersCounted("ann")).isZero();
    assertThat(ordersCounted("bob")).isZero();
  }

  @Test
  void an_order_that_is_refunded_in_full_earns_no_stamp() {
    createThirdCoffee();
    for (String refund : List.of("{'reason':'Cold'}", "{'reason':'Late','pence':10}")) {
      JsonNode order = orderAsQuoted("ann", shop.basket(coffee));
      complete(order);
      done(
          shop.post(
              "/v1/orders/" + order.path("id").asText() + "/refunds", json(refund), shop.owner()));
    }

    assertThat(ordersCounted("ann")).isOne();
  }

  @Test
  void an_order_whose_dishes_are_all_refunded_earns_no_stamp_although_its_tip_stays() {
    createThirdCoffee();
    JsonNode order = orderAsQuoted("ann", shop.basket(coffee, naan).put("tipPence", 100));
    complete(order);
    refund(order, "'lines':[{'line':0,'quantity':1}]");
    assertThat(ordersCounted("ann")).isOne();

    refund(order, "'lines':[{'line':1,'quantity':1}]");

    assertThat(ordersCounted("ann")).isZero();
  }

  @Test
  void a_refund_of_all_dishes_returns_the_voucher_once() {
    shop.issueVoucher("LUCKY", 200, 1, 1);
    ObjectNode basket = shop.basket(curry).put("voucher", "LUCKY");
    JsonNode order = orderAsQuoted("ann", basket);
    complete(order);
    refund(order, "'pence':100");
    assertThat(shop.order("ann", basket).refusal()).isEqualTo("409 VOUCHER_USED_UP");

    refund(order, "'pence':580");
    assertThat(offers(orderAsQuoted("ann", basket))).containsExactly("LUCKY");

    String path = "/v1/orders/" + order.path("id").asText() + "/cancel";
    done(shop.post(path, json("{'reason':'Wrong'}"), frontEnd.bearer("olga", Role.OPERATOR)));
    adjustReservations();
    assertThat(shop.order("bob", basket).refusal()).isEqualTo("409 VOUCHER_USED_UP");
  }

  @Test
  void a_refund_of_the_tip_does_not_return_a_voucher_that_has_paid_for_all_dishes() {
    shop.issueVoucher("LUCKY", 900, 1, 1);
    ObjectNode basket = shop.basket(curry).put("voucher", "LUCKY").put("tipPence", 100);
    JsonNode order = orderAsQuoted("ann", basket);
    complete(order);

    refund(order, "'pence':100");

    assertThat(shop.order("ann", basket).refusal()).isEqualTo("409 VOUCHER_USED_UP");
  }

  @Test
  void a_voucher_that_has_paid_for_all_dishes_stays_used_if_the_fee_goes_back_by_amount() {
    shop.issueVoucher("LUCKY", 900, 1, 1);
    shop.put("/terms", "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':300}]}");
    ObjectNode basket = shop.basket(curry).put("voucher", "LUCKY").put("service", "DELIVERY");
    JsonNode order = orderAsQuoted("ann", basket);
    String id = order.path("id").asText();
    shop.work(id, "accept", "prepare", "ready", "hand-over", "pick-up", "deliver");

    refund(order, "'pence':" + order.path("totalPence"));

    assertThat(shop.order("ann", basket).refusal()).isEqualTo("409 VOUCHER_USED_UP");
  }

  @Test
  void a_voucher_that_has_paid_for_all_dishes_comes_back_when_refunds_have_named_them() {
    shop.issueVoucher("LUCKY", 1900, 1, 1);
    ObjectNode basket = shop.basket(curry, naan).put("voucher", "LUCKY").put("tipPence", 100);
    JsonNode order = orderAsQuoted("ann", basket);
    complete(order);

    refund(order, "'lines':[{'line':0,'quantity':1}],'tipPence':40");
    assertThat(shop.order("ann", basket).refusal()).isEqualTo("409 VOUCHER_USED_UP");
    String notes = "/v1/orders/" + order.path("id").asText() + "/credit-notes";
    assertThat(done(frontEnd.get(notes, "Authorization", shop.owner())).path("freeLines"))
        .hasToString(json("[{'line':1,'quantity':1,'pence':0}]"));

    refund(order, "'lines':[{'line':1,'quantity':1}],'pence':60");
    assertThat(offers(orderAsQuoted("ann", basket))).containsExactly("LUCKY");
  }

  @Test
  void a_free_dish_is_refunded_only_with_some_money_and_only_it_goes_with_an_amount() {
    createThirdCoffee();
    complete(orderAsQuoted("ann", shop.basket(coffee)));
    complete(orderAsQuoted("ann", shop.basket(coffee)));
    JsonNode rewarded = orderAsQuoted("ann", shop.basket(coffee, naan));
    complete(rewarded);
    String path = "/v1/orders/" + rewarded.path("id").asText() + "/refunds";
    String alone = "{'reason':'Cold','lines':[{'line':0,'quantity':1}]}";
    String paidWithAmount = "{'reason':'Cold','lines':[{'line':1,'quantity':1}],'pence':10}";

    assertThat(shop.post(path, json(alone), shop.owner()).json().toString())
        .contains("paid nothing for these dishes");
    assertThat(shop.post(path, json(paidWithAmount), shop.owner()).json().toString())
        .contains("Give either pence");

    refund(rewarded, "'lines':[{'line':0,'quantity':1},{'line':1,'quantity':1}]");
    assertThat(offers(orderAsQuoted("ann", shop.basket(coffee)))).containsExactly("Third coffee");
  }

  @Test
  void a_reward_comes_back_with_the_whole_order_but_not_with_the_dish_beside_it() {
    createThirdCoffee();
    for (String customer : List.of("ann", "bob")) {
      complete(orderAsQuoted(customer, shop.basket(coffee)));
      complete(orderAsQuoted(customer, shop.basket(coffee)));
      JsonNode rewarded = orderAsQuoted(customer, shop.basket(coffee, naan));
      complete(rewarded);
      refund(
          rewarded, customer.equals("ann") ? "'pence':300" : "'lines':[{'line':1,'quantity':1}]");
    }

    assertThat(offers(orderAsQuoted("ann", shop.basket(coffee)))).containsExactly("Third coffee");
    assertThat(offers(orderAsQuoted("ann", shop.basket(coffee)))).isEmpty();
    assertThat(offers(orderAsQuoted("bob", shop.basket(coffee)))).isEmpty();
  }

  @Test
  void a_reward_for_the_only_dish_comes_back_only_if_the_refund_names_the_dish() {
    createThirdCoffee();
    shop.put("/terms", "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':300}]}");
    for (String customer : List.of("ann", "bob")) {
      complete(orderAsQuoted(customer, shop.basket(coffee)));
      complete(orderAsQuoted(customer, shop.basket(coffee)));
      JsonNode rewarded = orderAsQuoted(customer, shop.basket(coffee).put("service", "DELIVERY"));
      String id = rewarded.path("id").asText();
      shop.work(id, "accept", "prepare", "ready", "hand-over", "pick-up", "deliver");
      String dish = customer.equals("ann") ? ",'lines':[{'line':0,'quantity':1}]" : "";
      refund(rewarded, "'pence':350" + dish);
    }

    assertThat(offers(orderAsQuoted("ann", shop.basket(coffee)))).containsExactly("Third coffee");
    assertThat(offers(orderAsQuoted("bob", shop.basket(coffee)))).isEmpty();
  }

  @Test
  void a_code_may_have_any_letters_and_is_found_however_it_is_typed() {
    create(amount("Green", "'code':'gr\u00fcn10'"));

    for (String typed : List.of("gr\u00fcn10", "GRU\u0308N-10", "grun10")) {
      JsonNode order = orderAsQuoted("ann", shop.basket(curry).put("voucher", typed));
      assertThat(offers(order)).containsExactly("Green");
    }
  }

  @Test
  void orders_that_are_open_together_lose_no_stamp() {
    createThirdCoffee();
    complete(orderAsQuoted("ann", shop.basket(coffee)));
    JsonNode second = orderAsQuoted("ann", shop.basket(coffee));
    JsonNode third = orderAsQuoted("ann", shop.basket(coffee));
    complete(second);
    complete(third);

    assertThat(offers(orderAsQuoted("ann", shop.basket(coffee)))).containsExactly("Third coffee");
    assertThat(ordersCounted("ann")).isOne();
  }

  @Test
  void a_regular_gets_the_reward_card_after_card() {
    createThirdCoffee();
    for (int n = 1; n <= 12; n++) {
      frontEnd.skipMillis(60_000);
      JsonNode order = orderAsQuoted("ann", shop.basket(coffee));
      assertThat(offers(order)).as("order %d", n).hasSize(n % 3 == 0 ? 1 : 0);
      complete(order);
    }
  }

  @Test
  @Tag("slow")
  void many_orders_elsewhere_take_no_stamp_away_and_make_nobody_a_new_customer() {
    createThirdCoffee();
    complete(orderAsQuoted("ann", shop.basket(coffee)));
    create(amount("Welcome", "'conditions':{'firstOrder':true}"));
    shop.setClock("2027-01-05T12:30:00Z");
    Shop other = new Shop(frontEnd);
    ObjectNode pie = other.basket(other.addDish("Pies", "Pie", 500));
    for (int n = 0; n < 201; n++) {
      done(other.order("ann", pie));
    }

    assertThat(offers(shop.quote("ann", shop.basket(coffee)))).isEmpty();
    assertThat(ordersCounted("ann")).isOne();
  }

  @Test
  void in_a_partition_a_customer_orders_without_the_reward_and_keeps_it() {
    createThirdCoffee();
    complete(orderAsQuoted("ann", shop.basket(coffee)));
    complete(orderAsQuoted("ann", shop.basket(coffee)));
    frontEnd.cluster().loseMajority();

    HttpAnswer refused = shop.order("ann", shop.basket(coffee).put("expectedTotalPence", 0));
    assertThat(refused.refusal()).isEqualTo("503 NO_MAJORITY");
    assertThat(refused.json().at("/quote/totalPence").asInt()).isEqualTo(320);
    complete(done(shop.order("ann", shop.basket(coffee).put("expectedTotalPence", 320))));
    assertThat(offers(done(shop.order("ann", shop.basket(coffee))))).isEmpty();

    frontEnd.cluster().regainMajority();
    assertThat(offers(orderAsQuoted("ann", shop.basket(coffee)))).containsExactly("Third coffee");
    assertThat(ordersCounted("ann")).isOne();
  }

  @Test
  void a_front_end_that_misses_the_majority_says_so_in_the_quote() {
    create(amount("Welcome", "'conditions':{'firstOrder':true}"));
    frontEnd.cluster().cutOff("rm2", "rm3");
    JsonNode quote = shop.quote("ann", shop.basket(curry));
    assertThat(quote.at("/offerHints/0/reason").asText()).isEqualTo("NO_MAJORITY");
    assertThat(offers(orderAsQuoted("ann", shop.basket(curry)))).isEmpty();
  }

  @Test
  void the_loser_of_a_race_for_the_last_use_is_shown_the_new_price() {
    String id = create(amount("First come", "'conditions':{'limit':1}"));
    JsonNode first = orderAsQuoted("ann", shop.basket(curry));
    PlaceOrder rival =
        frontEnd.cluster().rows().stream()
            .flatMap(row -> row.as(PlaceOrder.class).stream())
            .findFirst()
            .orElseThrow();
    assertThat(rival.offerClaims().uses()).containsOnlyKeys(id);
    assertThat(shop.get("/offers").at("/items/0/status").asText()).isEqualTo("USED_UP");
    cancel("ann", first);
    // A merge brings Ann's order back between Bob's quote and his decision.
    AdjustReservation back =
        new AdjustReservation(rival.orderId(), 2, ReservedResources.ALL, new TreeMap<>(), false, 1);
    frontEnd.cluster().beforeNextDecision(() -> frontEnd.cluster().force(back));

    HttpAnswer lost = shop.order("bob", shop.basket(curry).put("expectedTotalPence", 780));
    assertThat(lost.refusal()).isEqualTo("409 PRICE_CHANGED");
    assertThat(lost.json().at("/quote/totalPence").asInt()).isEqualTo(880);
    assertThat(shop.get("/offers").at("/items/0/used").asInt()).isOne();
  }

  @Test
  void a_telephone_order_gets_the_offers_that_its_quote_can_know() {
    create(amount("Welcome", "'combines':true,'conditions':{'firstOrder':true}"));
    create(TWENTY_OFF);
    ObjectNode basket = shop.basket(curry, curry, curry);
    JsonNode quote =
        done(
            frontEnd.post(
                "/v1/telephone-orders/quotes", basket.toString(), "Authorization", shop.owner()));
    basket.set("expectedTotalPence", quote.at("/quote/totalPence"));
    basket.putObject("deliverTo").put("name", "Cy").put("phone", "07700 900123");
    assertThat(offers(done(shop.post("/v1/telephone-orders", basket.toString(), shop.owner()))))
        .containsExactly("20% off collection");
  }

  @Test
  void a_dish_that_runs_out_takes_its_discount_along_into_receipt_and_takings() {
    create(TWENTY_OFF);
    create(freeDish("Free naan", "Breads", "'combines':true"));
    complete(orderAsQuoted("bob", shop.basket(curry, naan)));
    String id = orderAsQuoted("ann", shop.basket(curry, curry, curry, naan)).path("id").asText();
    shop.work(id, "accept");
    String fewer = json("{'lines':[{'line':0,'quantity':0},{'line':3,'quantity':0}]}");
    done(shop.post("/v1/orders/" + id + "/shorten", fewer, shop.owner()));
    shop.work(id, "prepare", "ready", "collect");

    JsonNode receipt =
        done(frontEnd.get("/v1/orders/" + id + "/receipt", "Authorization", shop.owner()));
    assertThat(receipt.path("offers").findValuesAsText("name"))
        .containsExactly("20% off collection");
    assertThat(receipt.path("totalPence").asInt()).isEqualTo(1760 - 352);
    JsonNode costs = shop.get("/takings").path("offers");
    assertThat(costs.findValuesAsText("name")).containsExactly("20% off collection", "Free naan");
    assertThat(costs.findValuesAsText("discountPence")).containsExactly("352", "300");
  }

  private void createThirdCoffee() {
    create(
        freeDish(
            "Third coffee",
            "coffee",
            "'conditions':{'everyNthOrder':3,'dishes':{'itemIds':['" + coffee + "']}}"));
  }

  private int ordersCounted(String customer) {
    return shop.quote(customer, shop.basket(coffee)).at("/offerHints/0/ordersCounted").asInt(-1);
  }

  /** As every released client orders: with the total of its quote. */
  private JsonNode orderAsQuoted(String customer, ObjectNode basket) {
    JsonNode quote = shop.quote(customer, basket);
    ObjectNode agreed = basket.deepCopy().set("expectedTotalPence", quote.path("totalPence"));
    JsonNode order = done(shop.order(customer, agreed));
    assertThat(order.path("breakdown")).isEqualTo(quote.path("breakdown"));
    return order;
  }

  private void complete(JsonNode order) {
    shop.work(order.path("id").asText(), COMPLETE);
  }

  private void refund(JsonNode order, String what) {
    String path = "/v1/orders/" + order.path("id").asText() + "/refunds";
    done(shop.post(path, json("{'reason':'Cold'," + what + "}"), shop.owner()));
    adjustReservations();
  }

  /** As the job of the replica managers does. */
  private void adjustReservations() {
    ReservationAdjustments adjustments = new ReservationAdjustments(frontEnd.cluster().states());
    adjustments.next().forEach(frontEnd.cluster()::force);
    assertThat(adjustments.isAny()).isFalse();
  }

  private void cancel(String customer, JsonNode order) {
    String path = "/v1/orders/" + order.path("id").asText() + "/cancel";
    done(shop.post(path, "{}", frontEnd.bearer(customer, Role.CUSTOMER)));
  }

  private static List<String> offers(JsonNode priced) {
    return priced.at("/breakdown/offers").findValuesAsText("name");
  }

  private static String amount(String name, String more) {
    return "{'name':'" + name + "','reward':{'type':'AMOUNT','pence':100}," + more + "}";
  }

  private static String freeDish(String name, String heading, String more) {
    return "{'name':'%s','reward':{'type':'FREE_DISH','dishes':{'headings':['%s']}},%s}"
        .formatted(name, heading, more);
  }

  private String create(String offer) {
    return done(post(offer)).path("id").asText();
  }

  private HttpAnswer post(String offer) {
    return shop.post("/v1/restaurants/" + shop.id() + "/offers", json(offer), shop.owner());
  }

  private static String json(String singleQuoted) {
    return singleQuoted.replace('\'', '"');
  }
}
