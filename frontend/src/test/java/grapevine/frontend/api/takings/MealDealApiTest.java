package grapevine.frontend.api.takings;

import static grapevine.frontend.api.takings.MoneyTakenApiTest.rows;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Meal deals and dishes for adults only, from the menu to the books. The deal costs 450 pence: a
 * sandwich (400 pence, 0 %) with a cola (200, 20 %), or for 150 more with a beer (400, 20 %).
 */
class MealDealApiTest {
  private static final String DAY = "?from=2027-03-30";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private OnlinePayments payments;
  private Shop shop;
  private String sandwich;
  private String cola;
  private String beer;
  private String deal;

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd);
    frontEnd.cluster().reportAllChanges();
    shop = new Shop(frontEnd);
    shop.setClock("2027-03-30T12:00:00Z");
    sandwich = dish("Cold", "Sandwich", 400, "'allergens':['gluten'],'diet':['vegetarian']");
    cola = dish("Drinks", "Cola", 200, "'allergens':[],'allergensStated':true,'diet':['vegan']");
    beer = dish("Drinks", "Beer", 400, "'allergens':['sulphites'],'rules':{'adultsOnly':true}");
    String drinks = choice("Cola", cola, 0) + "," + choice("Beer", beer, 150);
    String main = option("Main", 1, choice("Sandwich", sandwich, 0));
    deal =
        dish("Deals", "Lunch", 450, "'options':[" + main + "," + option("Drink", 1, drinks) + "]");
    shop.put(
        "/vat",
        "{'number':'123456789','address':'1 Elvet','rates':[{'of':'HEADING','which':'Drinks','percent':20},{'of':'HEADING','which':'Cold','percent':0}]}");
  }

  @Test
  void a_deal_has_the_rates_allergens_and_diets_of_its_dishes() {
    JsonNode order = done(shop.order("ann", basket(deal, 2, "Sandwich", "Cola")));
    shop.work(id(order), "accept", "prepare", "ready", "collect");

    assertThat(rows(order.path("vat"), "percent", "grossPence", "vatPence"))
        .containsExactly("20 300 50", "0 600 0");
    assertThat(order.at("/lines/0/allergens")).hasToString("[\"gluten\"]");
    assertThat(order.at("/lines/0/diet")).hasToString("[\"vegetarian\"]");
    assertThat(order.has("checkId")).isFalse();
    JsonNode receipt = done(owner().get(path(order) + "/receipt"));
    assertThat(receipt.path("kind").asText()).isEqualTo("VAT_RECEIPT");
    assertThat(rows(receipt.at("/lines/0/options"), "name", "pence", "vatPercent"))
        .containsExactly("Sandwich 600 0", "Cola 300 20");
    assertThat(
            rows(
                shop.get("/takings" + DAY).path("dishes"),
                "name",
                "quantity",
                "inDeals",
                "totalPence"))
        .containsExactlyInAnyOrder("Lunch 2 - 900", "Sandwich 0 2 0", "Cola 0 2 0");
    assertThat(shown(deal).path("allergens")).hasToString("[\"gluten\"]");
    assertThat(shown(deal).path("someVariantsContain")).hasToString("[\"sulphites\"]");
  }

  @Test
  void a_meal_that_names_only_its_drink_keeps_the_rest_of_its_price_and_claims_nothing() {
    String meal =
        dish(
            "Hot",
            "Burger meal",
            900,
            "'taxPercent':5,'options':[" + option("Drink", 1, choice("Cola", cola, 0)) + "]");

    JsonNode quote = shop.quote("ann", basket(meal, 1, "Cola"));

    assertThat(rows(quote.path("vat"), "percent", "grossPence"))
        .containsExactlyInAnyOrder("20 200", "5 700");
    assertThat(quote.at("/lines/0").has("allergens")).isFalse();
    assertThat(quote.at("/lines/0/diet")).isEmpty();
  }

  @Test
  void a_deal_takes_the_same_dish_twice_from_its_stock() {
    String two =
        dish(
            "Deals",
            "Any two",
            700,
            "'options':[" + option("Two", 2, choice("Sandwich", sandwich, 0)) + "]");
    shop.put("/menu/items/" + sandwich + "/stock", "{'portions':3}");
    ObjectNode basket = basket(two, 1, "Sandwich", "Sandwich");

    JsonNode order = done(shop.order("ann", basket));

    assertThat(rows(order.at("/lines/0/parts"), "name", "sharePence"))
        .containsExactly("Sandwich 350", "Sandwich 350");
    assertThat(shown(sandwich).path("portionsLeft").asInt()).isEqualTo(1);
    assertThat(rows(shop.quote("bob", basket).path("issues"), "code", "detail"))
        .containsExactly("SOLD_OUT only 1 left of Sandwich");
    JsonNode again =
        done(Person.account(frontEnd, "ann", Role.CUSTOMER).get(path(order) + "/basket"));
    assertThat(again.findValue("choices")).hasSize(2);

    done(shop.order("bob", shop.basket(sandwich)));
    assertThat(shown(two).path("inStock").asBoolean()).isFalse();
    done(owner().post(path(order) + "/reject", "{'reason':'Closed'}"));
    assertThat(shown(sandwich).path("portionsLeft").asInt()).isEqualTo(2);
  }

  @Test
  void a_deal_follows_dishes_that_run_out_have_hours_or_leave_the_menu() {
    ObjectNode basket = basket(deal, 1, "Sandwich", "Cola");
    shop.put("/menu/items/" + cola + "/availability", "{'inStock':false}");
    assertThat(issues(basket)).containsExactly("CHOICE_SOLD_OUT /lines/0/choices/1");
    assertThat(shown(deal).at("/options/1/choices/0").has("soldOut")).isTrue();

    shop.put("/menu/items/" + cola + "/availability", "{'inStock':true}");
    shop.put("/menu/items/" + cola, "{'rules':{'availability':{'hours':'Mon-Sun 17:00-19:00'}}}");
    assertThat(issues(basket)).containsExactly("ITEM_OUTSIDE_HOURS /lines/0/choices/1");

    shop.put("/menu/items/" + cola, "{'onMenu':false}");
    assertThat(rows(shown(deal).at("/options/1/choices"), "name")).containsExactly("Beer");
    assertThat(issues(basket(deal, 1, "Sandwich", "Beer"))).isEmpty();

    shop.put("/menu/items/" + sandwich, "{'onMenu':false}");
    shop.put("/menu/items/" + deal, "{'pricePence':500}");
    assertThat(shown(deal).path("inStock").asBoolean()).isFalse();
    assertThat(issues(basket)).contains("ITEM_OUT_OF_STOCK /lines/0/itemId");
  }

  @Test
  void a_deal_cannot_name_an_unknown_dish_or_a_deal() {
    for (String wrong : List.of("nothing", deal)) {
      HttpAnswer answer =
          added(
              "Deals",
              "Wrong",
              100,
              "'options':[" + option("Main", 1, choice("It", wrong, 0)) + "]");
      assertThat(answer.text("pointer")).isEqualTo("/options/0/choices/0/dish");
    }
  }

  @Test
  void a_deal_asks_for_the_required_options_of_its_dish_and_has_their_allergens() {
    String choices =
        "'choices':[{'id':'cheese','name':'Cheese','allergens':['milk'],'diet':['vegetarian']},{'id':'tuna','name':'Tuna','allergens':['fish']}]";
    for (String kind : List.of("'min':1,'max':1", "'variants':true")) {
      shop.put(
          "/menu/items/" + sandwich,
          "{'options':[{'name':'Filling'," + kind + "," + choices + "}]}");

      assertThat(
              rows(
                  shop.quote("ann", basket(deal, 1, "Sandwich", "Cola")).path("issues"),
                  "code",
                  "detail"))
          .containsExactly("CHOICES_TOO_FEW Filling for Sandwich: choose at least 1");
      assertThat(shown(deal).path("allergens") + " " + shown(deal).path("someVariantsContain"))
          .contains("fish", "milk");
      JsonNode tuna =
          shop.quote("ann", basket(deal, 1, "Cola", "Sandwich", "1/tuna")).at("/lines/0");
      assertThat(tuna.path("allergens")).as(kind).hasToString("[\"fish\",\"gluten\"]");
      assertThat(tuna.path("diet")).as(kind).isEmpty();
      JsonNode cheese =
          shop.quote("ann", basket(deal, 1, "Sandwich", "Cola", "0/cheese")).at("/lines/0");
      assertThat(cheese.path("allergens")).as(kind).hasToString("[\"gluten\",\"milk\"]");
      assertThat(cheese.path("diet")).as(kind).hasToString("[\"vegetarian\"]");
    }
  }

  @Test
  void each_portion_has_its_own_extras_on_top_of_the_deal_at_the_rate_of_its_dish() {
    addExtras(sandwich);
    String two =
        dish(
            "Deals",
            "Two",
            700,
            "'options':[" + option("Two", 2, choice("Sandwich", sandwich, 0)) + "]");

    JsonNode order =
        done(
            shop.order("ann", basket(two, 2, "1/egg", "Sandwich", "Sandwich", "2/lime", "1/lime")));
    shop.work(id(order), "accept", "prepare", "ready", "collect");

    assertThat(order.at("/lines/0/choices"))
        .hasToString("[\"Sandwich + Egg + Lime\",\"Sandwich + Lime\"]");
    assertThat(order.at("/lines/0/parts/0/choices")).hasToString("[\"Egg\",\"Lime\"]");
    assertThat(order.at("/lines/0/knownAllergens"))
        .hasToString("{\"contains\":[\"eggs\",\"gluten\"],\"notStatedFor\":[\"Lime\"]}");
    assertThat(order.path("subtotalPence").asLong()).isEqualTo(2 * (700 + 80 + 20 + 20));
    assertThat(
            rows(
                done(owner().get(path(order) + "/receipt")).at("/lines/0/options"),
                "name",
                "pence",
                "vatPercent"))
        .containsExactly("Sandwich + Egg + Lime 900 0", "Sandwich + Lime 740 0");
    assertThat(again(order))
        .hasToString("[\"sandwich\",\"0/egg\",\"0/lime\",\"sandwich\",\"3/lime\"]");
  }

  @Test
  void wrong_and_sold_out_choices_of_a_part_are_refused() {
    addExtras(sandwich);
    shop.put("/menu/items/" + sandwich + "/choices/egg/availability", "{'inStock':false}");

    assertThat(
            issues(
                basket(
                    deal,
                    1,
                    "Sandwich",
                    "Cola",
                    "0/egg",
                    "1/lime",
                    "2/lime",
                    "0/lime",
                    "0/lime",
                    "0/")))
        .containsExactlyInAnyOrder(
            "CHOICE_SOLD_OUT /lines/0/choices/2",
            "CHOICE_UNKNOWN /lines/0/choices/3",
            "CHOICE_UNKNOWN /lines/0/choices/4",
            "CHOICE_REPEATED /lines/0/choices/6",
            "CHOICE_UNKNOWN /lines/0/choices/7");
  }

  @Test
  void a_failed_id_check_removes_a_part_with_its_extras_and_ordering_again_brings_both_back() {
    addExtras(sandwich);
    addExtras(beer);
    JsonNode order =
        done(
            shop.order(
                "ann",
                basket(deal, 1, "Sandwich", "Beer", "0/egg", "1/lime").put("ageConfirmed", true)));
    shop.work(id(order), "accept", "prepare", "ready", "fail-id-check");

    JsonNode after = done(owner().get(path(order)));
    assertThat(after.at("/lines/0/choices")).hasToString("[\"Sandwich + Egg\"]");
    assertThat(after.path("subtotalPence").asLong()).isEqualTo(300 + 80);
    assertThat(again(order)).hasToString("[\"sandwich\",\"0/egg\",\"beer\",\"2/lime\"]");
  }

  @Test
  void a_renamed_dish_has_its_new_name_in_deals_and_groups_that_had_the_old_one() {
    String group = option("Drink", 1, choice("Cola", cola, 0) + "," + choice("Pop", cola, 0));
    done(owner().post("/v1/restaurants/" + shop.id() + "/menu/option-groups", group));

    shop.put("/menu/items/" + cola, "{'name':'Lemonade'}");

    JsonNode line = shop.quote("ann", basket(deal, 1, "Sandwich", "Cola")).at("/lines/0");
    assertThat(line.path("choices")).hasToString("[\"Sandwich\",\"Lemonade\"]");
    assertThat(rows(shop.get("/menu/option-groups").at("/items/0/choices"), "name"))
        .containsExactly("Lemonade", "Pop");
  }

  @Test
  void a_released_client_can_save_a_deal_that_repeats_its_only_dish() {
    String two =
        dish("Deals", "Two", 700, "'options':[" + option("Two", 2, choice("Cola", cola, 0)) + "]");

    JsonNode saved =
        shop.put(
            "/menu/items/" + two,
            "{'options':[" + option("Two", 2, "{'id':'cola','name':'Cola'}") + "]}");

    assertThat(saved.at("/options/0/choices/0/dish/itemId").asText()).isEqualTo(cola);
  }

  @Test
  void a_customer_must_confirm_the_age_but_a_caller_need_not() {
    ObjectNode basket = basket(deal, 1, "Sandwich", "Beer");
    JsonNode quote = shop.quote("ann", basket);
    assertThat(quote.path("orderable").asBoolean()).isTrue();
    assertThat(quote.path("ageConfirmationRequired").asBoolean()).isTrue();
    assertThat(shop.quote("ann", shop.basket(cola)).has("ageConfirmationRequired")).isFalse();

    HttpAnswer refused = shop.order("ann", basket);
    assertThat(rows(refused.json().path("issues"), "code", "pointer"))
        .containsExactly("AGE_NOT_CONFIRMED /ageConfirmed");
    assertThat(done(shop.order("ann", basket.put("ageConfirmed", true))).has("checkId")).isTrue();
    assertThat(shop.order("ann", basket.put("ageConfirmed", false)).status()).isEqualTo(422);

    ObjectNode call = shop.basket(beer);
    call.putObject("deliverTo").put("name", "Ann").put("phone", "07700 900123");
    assertThat(
            done(shop.post("/v1/telephone-orders", call.toString(), shop.owner())).has("checkId"))
        .isTrue();
  }

  @Test
  void a_driver_takes_off_what_is_for_adults_and_collects_the_rest() {
    ObjectNode basket = withBeer().put("service", "DELIVERY");
    JsonNode order = done(shop.order("ann", basket));
    long rest = order.path("totalPence").asLong() - 400 - 2 * 300;
    Person driver = Person.account(frontEnd, "cat", Role.COURIER);
    String failed = path(order) + "/fail-id-check";
    shop.work(id(order), "accept");
    driver.work(id(order), "claim");
    assertThat(driver.post(failed, "{}").refusal()).isEqualTo("409 ILLEGAL_MOVE");
    shop.work(id(order), "prepare", "ready");
    driver.work(id(order), "pick-up");
    assertThat(done(driver.get(path(order))).at("/checkId/restToCollectPence").asLong())
        .isEqualTo(rest);

    JsonNode after = done(driver.post(failed, "{}"));

    assertThat(after.path("toCollectPence").asLong()).isEqualTo(rest);
    assertThat(after.has("checkId")).isFalse();
    assertThat(rows(after.path("lines"), "name", "quantity", "linePence"))
        .containsExactly("Lunch 2 600", "Beer 0 0");
    assertThat(after.at("/lines/0/choices")).hasToString("[\"Sandwich\"]");
    assertThat(rows(done(driver.post(failed, "{}")).path("events"), "status", "by"))
        .containsOnlyOnce("SHORTENED courier");
    driver.work(id(order), "deliver");
    assertThat(shop.get("/takings" + DAY).at("/ledger/totals/grossPence").asLong()).isEqualTo(rest);
    assertThat(shop.get("/takings" + DAY).at("/ledger/totals/taxPence").asLong()).isZero();
    assertThat(done(owner().get(path(order))).path("toCollectPence").asLong()).isEqualTo(rest);
  }

  @Test
  void what_was_paid_online_for_it_is_refunded_when_the_counter_takes_it_off() {
    Person operator = Person.account(frontEnd, "boss", Role.OPERATOR);
    done(operator.put("/v1/restaurants/" + shop.id() + "/stripe-account", "{'account':'acct_17'}"));
    shop.put("/payments", "{'methods':['CASH','ONLINE']}");
    JsonNode order = done(shop.order("ann", withBeer().put("paymentMethod", "ONLINE")));
    payments.run();
    payments.provider().pay(payments.statement(id(order)).checkoutId());
    payments.ask(id(order));
    shop.work(id(order), "accept", "prepare", "ready");
    payments.run();

    shop.work(id(order), "fail-id-check", "collect");
    payments.run();

    JsonNode takings = shop.get("/takings" + DAY);
    assertThat(takings.at("/money/toCardsPence").asLong()).isEqualTo(1000);
    assertThat(takings.at("/ledger/totals/grossPence").asLong()).isEqualTo(600);
    assertThat(takings.at("/ledger/totals/taxPence").asLong()).isZero();
    assertThat(takings.at("/ledger/totals/outstandingPence").asLong()).isZero();
    assertThat(rows(takings.path("dishes"), "name")).containsExactly("Lunch", "Sandwich");
  }

  @Test
  void an_order_with_nothing_else_must_be_cancelled_instead() {
    JsonNode order = done(shop.order("ann", shop.basket(beer).put("ageConfirmed", true)));
    shop.work(id(order), "accept", "prepare", "ready");

    assertThat(order.path("checkId")).hasToString("{\"restLeft\":false,\"restToCollectPence\":0}");
    assertThat(owner().post(path(order) + "/fail-id-check", "{}").text("detail"))
        .startsWith("Everything in this order is for adults only");
  }

  private void addExtras(String itemId) {
    shop.put(
        "/menu/items/" + itemId,
        "{'options':[{'name':'Extras','min':0,'max':2,'choices':[{'id':'egg','name':'Egg','pricePence':80,'allergens':['eggs']},{'id':'lime','name':'Lime','pricePence':20}]}]}");
  }

  /** The choices with which the order's first line is ordered again. */
  private JsonNode again(JsonNode order) {
    return done(Person.account(frontEnd, "ann", Role.CUSTOMER).get(path(order) + "/basket"))
        .at("/request/lines/0/choices");
  }

  /** Two deals with beer, and one beer more. */
  private ObjectNode withBeer() {
    ObjectNode basket = basket(deal, 2, "Sandwich", "Beer").put("ageConfirmed", true);
    basket.withArray("lines").add(shop.basket(beer).at("/lines/0"));
    return basket;
  }

  private ObjectNode basket(String itemId, int quantity, String... choices) {
    ObjectNode basket = shop.basket(itemId);
    ObjectNode line = ((ObjectNode) basket.at("/lines/0")).put("quantity", quantity);
    for (String name : choices) {
      line.withArray("choices").add(name.toLowerCase(Locale.ROOT));
    }
    return basket;
  }

  private List<String> issues(ObjectNode basket) {
    return rows(shop.quote("ann", basket).path("issues"), "code", "pointer");
  }

  private JsonNode shown(String itemId) {
    return shop.get("/menu").findParents("inStock").stream()
        .filter(item -> id(item).equals(itemId))
        .findFirst()
        .orElseThrow();
  }

  private String dish(String heading, String name, int pence, String more) {
    return id(done(added(heading, name, pence, more)));
  }

  private HttpAnswer added(String heading, String name, int pence, String more) {
    String dish =
        "{'category':'"
            + heading
            + "','name':'"
            + name
            + "','pricePence':"
            + pence
            + ","
            + more
            + "}";
    return owner().post("/v1/restaurants/" + shop.id() + "/menu/items", dish);
  }

  private static String option(String name, int count, String choices) {
    return "{'name':'"
        + name
        + "','min':"
        + count
        + ",'max':"
        + count
        + ",'choices':["
        + choices
        + "]}";
  }

  private static String choice(String name, String itemId, int pence) {
    return "{'id':'"
        + name
        + "','name':'"
        + name
        + "','pricePence':"
        + pence
        + ",'dish':{'itemId':'"
        + itemId
        + "'}}";
  }

  private Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  private static String id(JsonNode node) {
    return node.path("id").asText();
  }

  private static String path(JsonNode order) {
    return "/v1/orders/" + id(order);
  }
}
