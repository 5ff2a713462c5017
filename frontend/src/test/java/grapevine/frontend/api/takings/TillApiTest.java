package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.DutchShop.BEER;
import static grapevine.frontend.fake.DutchShop.parts;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.DutchShop;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** How customers really paid, and what the till then holds. */
@NullMarked
class TillApiTest {
  private static final String SPLIT =
      "'payments':[{'method':'CASH','pence':500},{'method':'CARD_AT_DOOR','pence':682}]";
  private static final String BY_CARD = "{'payments':[{'method':'CARD_AT_DOOR','pence':1182}]}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private DutchShop dutch;
  private Shop shop;

  @BeforeEach
  void open() {
    dutch = new DutchShop(frontEnd);
    shop = dutch.shop;
    shop.put("/payments", "{'methods':['CASH','CARD_AT_DOOR'],'cashStepPence':5}");
  }

  @Test
  void a_driver_who_was_paid_by_card_owes_no_cash() {
    String id = dutch.order("DELIVERY", "CASH");
    shop.work(id, "accept", "prepare", "ready", "hand-over", "pick-up");

    JsonNode order = done(dutch.send(id, "deliver", BY_CARD));

    assertThat(order.at("/payment/method").asText()).isEqualTo("CARD_AT_DOOR");
    assertThat(order.path("paid").asBoolean()).isTrue();
    assertThat(dutch.ledger().path("drivers")).isEmpty();
    assertBooks("CARD_AT_DOOR 1182", 0);
  }

  @Test
  void a_sale_in_two_parts_is_refunded_in_both() {
    assertThat(dutch.sell(SPLIT, dutch.pizza, dutch.beer).text("detail")).contains("must add up");
    String id = sold(SPLIT, dutch.pizza);
    assertBooks("CASH 500, CARD_AT_DOOR 682", 500);

    done(dutch.send(id, "refunds", "{'reason':'Cold'}"));

    assertBooks("", 0);
  }

  @Test
  void a_dish_that_is_added_to_a_paid_sale_is_due_at_the_hand_over() {
    String id = sold("'paymentMethod':'CARD_AT_DOOR'", dutch.pizza);
    JsonNode entries = shop.get("/ledger").path("items");

    JsonNode order = done(dutch.addBeer(id));
    assertThat(order.path("toCollectPence").asInt()).isEqualTo(BEER);
    assertThat(order.path("paid").asBoolean()).isFalse();
    shop.work(id, "prepare", "ready");
    done(dutch.send(id, "collect", "{'payments':[{'method':'CASH','pence':450}]}"));

    assertThat(dutch.read(id).path("paid").asBoolean()).isTrue();
    assertBooks("CASH 450, CARD_AT_DOOR 1182", 450);
    assertThat(shop.get("/ledger").path("items")).containsAll(entries);
  }

  @Test
  void a_manager_corrects_the_method_until_the_day_is_cashed_up() {
    String id = sold("'paymentMethod':'CASH','handedOver':true", dutch.pizza);
    assertThat(shop.get("/orders").path("items")).as("the board").isEmpty();
    assertBooks("CASH 1180", 1180);

    done(dutch.send(id, "payments", BY_CARD));

    assertBooks("CARD_AT_DOOR 1182", 0);
    JsonNode logged =
        done(Person.account(frontEnd, "boss", Role.OPERATOR).get("/v1/record")).at("/items/0");
    assertThat(parts(logged.at("/details/before"))).isEqualTo("CASH 1180");
    cashUp();
    assertThat(dutch.send(id, "payments", "{" + SPLIT + "}").refusal()).isEqualTo("409 DAY_CLOSED");
    assertThat(dutch.send(id, "void", "{'reason':'Late'}").refusal()).isEqualTo("409 DAY_CLOSED");
  }

  @Test
  void a_void_takes_the_sale_and_its_money_back_and_is_listed() {
    String id = sold("'paymentMethod':'CASH','handedOver':true", dutch.pizza);

    assertThat(done(dutch.send(id, "void", "{'reason':'Wrong tap'}")).path("status").asText())
        .isEqualTo("CANCELLED");

    assertBooks("", 0);
    assertThat(dutch.ledger().at("/totals/grossPence").asInt(-1)).isZero();
    JsonNode listed = dutch.ledger().at("/till/items/0");
    assertThat(listed.path("pence").asInt()).isEqualTo(1180);
    assertThat(listed.path("reason").asText()).isEqualTo("Wrong tap");
    assertThat(dutch.send(id, "refunds", "{'reason':'Again'}").refusal())
        .endsWith("REFUND_TOO_LARGE");
  }

  @Test
  void cash_for_a_supplier_leaves_the_till_but_not_the_takings() {
    sold("'paymentMethod':'CASH'", dutch.pizza);
    String path = "/v1/restaurants/" + shop.id() + "/till-movements";

    done(dutch.post(path, "{'pence':-1000,'reason':'Basil'}"));

    assertBooks("CASH 1180", 180);
    cashUp();
    assertThat(dutch.ledger().at("/days/0/cashInTillPence").asInt()).isEqualTo(180);
    assertThat(dutch.post(path, "{'pence':500,'reason':'Change'}").refusal())
        .isEqualTo("409 DAY_CLOSED");
  }

  @Test
  void a_refunded_dish_goes_back_in_whole_coins_and_takes_its_own_vat() {
    String id = sold("'paymentMethod':'CASH','handedOver':true", dutch.pizza, dutch.beer);

    done(dutch.send(id, "refunds", "{'lines':[{'line':1,'quantity':1}],'reason':'Flat'}"));

    assertBooks("CASH 1180", 1180);
    assertThat(dutch.ledger().at("/totals/rates").findValuesAsText("grossPence"))
        .containsExactly("1182");
    assertThat(dutch.ledger().at("/totals/roundingPence").asInt()).isEqualTo(-2);
  }

  @Test
  void a_removed_dish_is_owed_in_whole_coins() {
    String id = sold("'paymentMethod':'CASH'", dutch.pizza, dutch.beer);

    done(dutch.send(id, "shorten", "{'lines':[{'line':1,'quantity':0}]}"));

    JsonNode notes =
        done(frontEnd.get("/v1/orders/" + id + "/credit-notes", "Authorization", shop.owner()));
    assertThat(notes.path("overpaidPence").asInt()).isEqualTo(450);
    done(dutch.send(id, "refunds", "{'pence':450,'reason':'No beer'}"));
    assertBooks("CASH 1180", 1180);
    assertThat(dutch.ledger().at("/totals/rates").findValuesAsText("grossPence"))
        .containsExactly("1182");
  }

  @Test
  void a_program_that_sets_only_the_methods_leaves_the_rounding_on() {
    assertThat(shop.put("/payments", "{'methods':['CASH']}").path("cashStepPence").asInt())
        .isEqualTo(5);
    assertThat(shop.put("/payments", "{'methods':['CASH'],'cashStepPence':1}").has("cashStepPence"))
        .isFalse();
  }

  private String sold(String paid, String... itemIds) {
    return done(dutch.sell(paid, itemIds)).path("id").asText();
  }

  private void cashUp() {
    done(dutch.post("/v1/restaurants/" + shop.id() + "/cash-ups", "{'day':'2027-01-11'}"));
  }

  private void assertBooks(String ways, int inTill) {
    JsonNode ledger = dutch.ledger();
    assertThat(parts(ledger.path("ways"))).isEqualTo(ways);
    assertThat(ledger.path("cashInTillPence").asInt()).isEqualTo(inTill);
    assertThat(ledger.at("/totals/outstandingPence").asInt(-1)).isZero();
  }
}
