package grapevine.frontend.api.orders;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.SetSlotCapacity;
import java.time.DayOfWeek;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Staff enter an order for a customer at the counter or at a table. */
@NullMarked
class CounterOrderTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Shop shop;
  private String pie;
  private String beer;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    frontEnd.setClock(DayOfWeek.TUESDAY, "18:00");
    shop = new Shop(frontEnd);
    pie = shop.addDish("Pies", "Leek pie", 600);
    beer = shop.addDish("Drinks", "Ale", 400);
  }

  @Test
  void a_walk_in_needs_no_name_and_is_in_the_till_before_it_is_cooked() {
    JsonNode order = done(enter(inCash(pie)));

    assertThat(order.path("status").asText()).isEqualTo("ACCEPTED");
    assertThat(order.path("service").asText()).isEqualTo("COLLECTION");
    assertThat(order.path("paid").asBoolean()).isTrue();
    assertThat(order.path("toCollectPence").asInt(-1)).isZero();
    assertThat(order.has("byTelephone")).isFalse();
    assertThat(till()).isEqualTo(600);
    assertThat(receipt(order).path("kind").asText()).isEqualTo("RECEIPT");

    shop.work(order.path("id").asText(), "prepare", "ready", "collect");
    assertThat(till()).as("handing over takes no money").isEqualTo(600);
  }

  @Test
  void without_a_payment_method_it_is_paid_when_it_is_handed_over() {
    JsonNode order = done(enter(inCash(pie).without("paymentMethod")));

    assertThat(order.path("toCollectPence").asInt()).isEqualTo(600);
    assertThat(shop.get("/takings").at("/ledger/totals/grossPence").asInt(-1)).isZero();
  }

  @Test
  void a_paid_order_that_shrinks_or_is_cancelled_is_owed_until_the_refund_is_recorded() {
    String path = "/v1/orders/" + enter(inCash(pie, beer)).text("id");

    command(path + "/shorten", "{'lines':[{'line':1,'quantity':0}]}");
    assertThat(outstanding()).isEqualTo(-400);
    command(path + "/refunds", "{'pence':400,'reason':'No ale'}");
    assertThat(List.of(till(), outstanding())).containsExactly(600, 0);

    command(path + "/cancel", "{'reason':'Wrong dish'}");
    assertThat(shop.get("/takings").at("/money/overpaidPence").asInt()).isEqualTo(600);
    command(path + "/refunds", "{'reason':'Wrong dish'}");
    assertThat(List.of(till(), outstanding())).containsExactly(0, 0);
  }

  @Test
  void a_table_has_its_own_rates_where_the_owner_states_them() {
    shop.put(
        "/vat",
        "{'number':'GB123456789','address':'Here','rates':[{'of':'ALL_DISHES','percent':5},"
            + "{'of':'HEADING','which':'Pies','percent':20,'atTable':true}]}");

    JsonNode atTable = done(enter(inCash(pie, beer).put("table", " Window ")));

    assertThat(atTable.path("table").asText()).isEqualTo("Window");
    assertThat(receipt(atTable).path("lines").findValuesAsText("vatPercent"))
        .containsExactly("20", "5");
    assertThat(done(enter(inCash(pie))).path("vat").findValuesAsText("percent"))
        .containsExactly("5");
  }

  @Test
  void only_offers_that_say_so_apply_at_the_counter() {
    String offers = "/v1/restaurants/" + shop.id() + "/offers";
    command(offers, "{'name':'Collect','reward':{'type':'PERCENT','percent':50}}");
    command(offers, "{'name':'Web','code':'WEB','reward':{'type':'AMOUNT','pence':100}}");
    assertThat(enter(inCash(pie)).json().path("totalPence").asInt()).isEqualTo(600);
    assertThat(enter(inCash(pie).put("voucher", "web")).json().at("/issues/0/detail").asText())
        .isEqualTo("The code WEB does not apply at the counter.");

    command(offers, "{'name':'All','atCounter':true,'reward':{'type':'PERCENT','percent':10}}");
    assertThat(enter(inCash(pie)).json().path("totalPence").asInt()).isEqualTo(540);
  }

  @Test
  void nothing_that_stops_online_orders_sends_a_walk_in_away() {
    frontEnd.cluster().force(new SetSlotCapacity(shop.id(), 0));
    shop.put("/profile", "{'name':'Oak','postcode':'DH1 3LE','collection':false}");
    shop.put("/payments", "{'methods':['CARD_AT_DOOR']}");
    shop.put("/hours", "{'hours':'Mon 09:00-10:00'}");

    assertThat(enter(inCash(pie)).status()).isEqualTo(201);
  }

  @Test
  void the_takings_show_each_channel() {
    ObjectNode call = shop.basket(pie);
    call.putObject("deliverTo").put("name", "Ada");
    String online = shop.order("ann", shop.basket(pie, pie)).text("id");
    shop.work(online, "accept");

    for (String id :
        List.of(
            online,
            shop.post("/v1/telephone-orders", call.toString(), shop.owner()).text("id"),
            enter(inCash(beer)).text("id"),
            enter(inCash(pie, beer).put("table", "4")).text("id"))) {
      shop.work(id, "prepare", "ready", "collect");
    }

    assertThat(shop.get("/takings").path("channels"))
        .map(it -> it.path("channel").asText() + " " + it.path("totalPence"))
        .containsExactly("ONLINE 1200", "TELEPHONE 600", "COUNTER 400", "TABLE 1000");
  }

  @Test
  void a_retry_is_the_same_order_and_another_table_is_no_retry() {
    String[] headers = {"Authorization", shop.owner(), "Idempotency-Key", "k"};
    String body = inCash(pie).put("table", "4").toString();
    String id = frontEnd.post("/v1/counter-orders", body, headers).text("id");

    assertThat(frontEnd.post("/v1/counter-orders", body, headers).text("id")).isEqualTo(id);
    assertThat(
            frontEnd
                .post("/v1/counter-orders", inCash(pie).put("table", "5").toString(), headers)
                .refusal())
        .isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
    assertThat(till()).isEqualTo(600);
  }

  @Test
  void it_is_no_delivery_is_not_paid_online_and_needs_somebody_of_this_kitchen() {
    assertThat(enter(inCash(pie).put("service", "DELIVERY")).status()).isEqualTo(400);
    assertThat(enter(inCash(pie).put("paymentMethod", "ONLINE")).refusal())
        .endsWith("PAYMENT_METHOD_REFUSED");
    assertThat(
            shop.post(
                    "/v1/counter-orders",
                    inCash(pie).toString(),
                    frontEnd.bearer("ann", Role.CUSTOMER))
                .refusal())
        .isEqualTo("403 NOT_ALLOWED");
  }

  private ObjectNode inCash(String... dishes) {
    return shop.basket(dishes).put("paymentMethod", "CASH").without(List.of("postcode", "service"));
  }

  private HttpAnswer enter(ObjectNode order) {
    return shop.post("/v1/counter-orders", order.toString(), shop.owner());
  }

  private void command(String path, String body) {
    done(shop.post(path, body.replace('\'', '"'), shop.owner()));
  }

  private JsonNode receipt(JsonNode order) {
    String path = "/v1/orders/" + order.path("id").asText() + "/receipt";
    return done(frontEnd.get(path, "Authorization", shop.owner()));
  }

  private int till() {
    return shop.get("/takings").at("/ledger/cashInTillPence").asInt(-1);
  }

  private int outstanding() {
    return shop.get("/takings").at("/ledger/totals/outstandingPence").asInt(-1);
  }
}
