package grapevine.frontend.api.orders;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderQuery;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A device sends an order that staff took earlier, with the prices that it charged. */
@NullMarked
class DeviceOrderTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String pie;
  private String ale;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    frontEnd.setClock(DayOfWeek.TUESDAY, "18:00");
    shop = new Shop(frontEnd);
    pie = shop.addDish("Pies", "Leek pie", 600);
    ale = shop.addDish("Drinks", "Ale", 400);
    shop.put(
        "/vat",
        "{'number':'GB123456789','address':'Here','rates':[{'of':'ALL_DISHES','percent':20}]}");
  }

  @Test
  void a_sale_keeps_its_time_and_has_the_id_that_its_device_has_computed() {
    String at = ago(Duration.ofMinutes(40));

    JsonNode order = done(send("k1", sale(pie, 600).put("at", at)));

    assertThat(order.path("id").asText())
        .isEqualTo(DerivedIds.orderId(DerivedIds.deviceCallId(shop.id(), "k1")));
    assertThat(order.path("placedAt").asText()).isEqualTo(at);
    assertThat(till()).isEqualTo(600);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_sale_arrives_once_whether_it_was_first_sent_with_its_prices_or_without() {
    done(send("k1", sale(pie, 600).without("charged")));

    assertThat(send("k1", sale(pie, 600)).status()).isEqualTo(200);
    assertThat(send("k1", sale(ale, 400)).text("code")).isEqualTo("IDEMPOTENCY_KEY_REUSED");
    assertThat(till()).isEqualTo(600);
  }

  @Test
  void a_sale_at_an_old_price_is_taxed_as_charged_and_the_owner_sees_the_difference() {
    JsonNode order = done(send("k1", sale(pie, 540)));

    assertThat(order.at("/vat/0/vatPence").asInt()).isEqualTo(90);
    assertThat(till()).isEqualTo(540);
    assertThat(warnings()).containsExactly("OTHER_PRICE -60");
  }

  @Test
  void an_unknown_dish_gets_the_rate_that_all_dishes_have() {
    assertThat(done(send("k1", sale("gone", 240))).at("/vat/0/vatPence").asInt()).isEqualTo(40);
  }

  @Test
  void a_withdrawn_dish_keeps_its_rate_in_a_menu_with_several() {
    shop.put("/vat", "{'rates':[{'of':'DISH','which':'%s','percent':5}]}".formatted(pie));
    shop.put("/menu/items/" + pie, "{'onMenu':false}");

    JsonNode order = done(send("k1", sale(pie, 630)));

    assertThat(order.path("vat").findValuesAsText("vatPence")).containsExactly("30");
    assertThat(warnings()).containsExactly("OFF_MENU 630");
  }

  @Test
  void a_withdrawn_meal_deal_keeps_the_rates_of_its_dishes() {
    shop.put("/vat", "{'rates':[{'of':'DISH','which':'%s','percent':0}]}".formatted(pie));
    String step =
        "{'name':'%1$s','min':1,'max':1,'choices':[{'name':'%1$s','dish':{'itemId':'%2$s'}}]}";
    String body =
        "{'category':'Deals','name':'Lunch','pricePence':900,'onMenu':false,'options':[%s,%s]}"
            .formatted(step.formatted("Pie", pie), step.formatted("Ale", ale));
    JsonNode deal =
        done(
            shop.post(
                "/v1/restaurants/" + shop.id() + "/menu/items",
                body.replace('\'', '"'),
                shop.owner()));
    ObjectNode sale = sale(deal.path("id").asText(), 900);
    ((ObjectNode) sale.at("/counter/lines/0"))
        .putArray("choices")
        .add(deal.at("/options/0/choices/0/id"))
        .add(deal.at("/options/1/choices/0/id"));

    JsonNode order = done(send("k1", sale));

    assertThat(order.path("vat").findValuesAsText("grossPence"))
        .containsExactlyInAnyOrder("540", "360");
    assertThat(order.path("vat").findValuesAsText("vatPence")).containsExactlyInAnyOrder("0", "60");
  }

  @Test
  void an_unknown_dish_keeps_its_name_and_gets_no_rate_in_a_menu_with_several() {
    shop.put("/vat", "{'rates':[{'of':'DISH','which':'%s','percent':5}]}".formatted(pie));
    JsonNode order = done(send("k1", sale("gone", 250)));

    assertThat(order.at("/lines/0/name").asText()).isEqualTo("As sold");
    assertThat(shop.get("/takings").at("/ledger/totals/unratedPence").asInt()).isEqualTo(250);
    assertThat(warnings()).containsExactly("OFF_MENU 250");
  }

  @Test
  void a_choice_that_is_gone_keeps_its_label_and_the_rate_of_its_dish() {
    ObjectNode sale = sale(pie, 660);
    ((ObjectNode) sale.at("/counter/lines/0")).putArray("choices").add("gravy");
    ((ObjectNode) sale.at("/charged/lines/0")).putArray("choices").add("Gravy");

    JsonNode order = done(send("k1", sale));

    assertThat(order.at("/lines/0/choices/0").asText()).isEqualTo("Gravy");
    assertThat(order.at("/vat/0/vatPence").asInt()).isEqualTo(110);
  }

  @Test
  void a_sale_is_recorded_although_its_dish_has_run_out() {
    shop.put("/menu/items/" + pie + "/stock", "{'portions':1}");
    done(send("k1", sale(pie, 600)));

    done(send("k2", sale(pie, 600)));

    assertThat(till()).isEqualTo(1200);
  }

  @Test
  void an_offer_counts_if_the_device_gave_it_and_its_absence_is_no_difference() {
    post("/offers", "{'name':'All','atCounter':true,'reward':{'type':'PERCENT','percent':10}}");
    ObjectNode withOffer = sale(pie, 600);
    withOffer.withObject("/charged").put("discountPence", 60);

    assertThat(done(send("k1", withOffer)).at("/breakdown/offers/0/name").asText())
        .isEqualTo("All");
    assertThat(done(send("k2", sale(pie, 600))).path("totalPence").asInt()).isEqualTo(600);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_discount_that_no_offer_explains_is_recorded_and_shown() {
    ObjectNode sale = sale(pie, 600);
    sale.withObject("/charged").put("discountPence", 100);
    sale.withObject("/counter").put("voucher", "ENDED");

    done(send("k1", sale));

    assertThat(till()).isEqualTo(500);
    assertThat(warnings()).containsExactly("OTHER_PRICE -100");
  }

  @Test
  void cash_is_rounded_as_the_device_rounded_it() {
    ObjectNode sale = sale(pie, 598);
    sale.withObject("/charged").put("cashStepPence", 5);

    done(send("k1", sale));

    assertThat(till()).isEqualTo(600);
  }

  @Test
  void a_sale_of_a_day_that_is_cashed_up_becomes_an_adjustment_but_its_cash_is_in_that_days_till() {
    LocalDate yesterday = LocalDate.parse(shop.get("/takings").path("from").asText()).minusDays(1);
    post("/cash-ups", "{'day':'%s'}".formatted(yesterday));

    done(send("k1", sale(pie, 600).put("at", ago(Duration.ofDays(1)))));

    assertThat(shop.get("/takings?from=" + yesterday).at("/ledger/cashInTillPence").asInt(-1))
        .isEqualTo(600);
    assertThat(shop.get("/takings").at("/ledger/kinds/0/kind").asText()).isEqualTo("ADJUSTMENT");
    assertThat(till()).isZero();
    assertThat(warnings()).containsExactly("AFTER_CASH_UP 600");
  }

  @Test
  void a_time_from_a_wrong_clock_does_not_hide_the_sale() {
    done(send("k1", sale(pie, 600).put("at", "2001-01-01T12:00:00Z")));
    done(send("k2", sale(ale, 400).put("at", ago(Duration.ofDays(-2)))));

    assertThat(till()).isEqualTo(1000);
  }

  @Test
  void a_gap_in_a_devices_numbers_is_shown_until_the_sales_arrive() {
    numbered("left", 1);
    numbered("right", 1);
    numbered("left", 4);
    assertThat(warnings()).containsExactly("MISSING_SALES 2");

    numbered("left", 3);
    numbered("left", 2);

    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_telephone_order_is_checked_only_as_long_as_nothing_is_charged() {
    ObjectNode order = sale(pie, 600);
    ObjectNode call = order.putObject("telephone").setAll((ObjectNode) order.remove("counter"));
    call.put("service", "DELIVERY")
        .put("postcode", "behind the church")
        .put("wantedAt", ago(Duration.ZERO));
    call.putObject("deliverTo").put("name", "Ann").put("line1", "x");
    order.withObject("/charged").put("deliveryFeePence", 200);

    assertThat(send("k1", order.deepCopy().without("charged")).text("code"))
        .isEqualTo("POSTCODE_INVALID");
    JsonNode taken = done(send("k1", order));

    assertThat(taken.path("postcode").asText()).isEqualTo("BEHIND THE CHURCH");
    assertThat(taken.path("toCollectPence").asInt()).isEqualTo(800);
    call.remove("postcode");
    assertThat(done(send("k2", order)).path("postcode").asText()).isEqualTo("?");
  }

  @Test
  void an_expired_order_is_entered_again_once_at_its_own_prices() {
    String id =
        done(shop.order("ann", shop.basket(pie, ale).put("note", "No salt"))).path("id").asText();
    assertThat(reenter(id).text("code")).isEqualTo("ILLEGAL_MOVE");
    frontEnd.cluster().expire(id, null);
    post("/offers", "{'name':'Half','reward':{'type':'PERCENT','percent':50}}");

    JsonNode order = done(reenter(id));

    assertThat(order.path("status").asText()).isEqualTo("ACCEPTED");
    assertThat(order.path("byTelephone").asBoolean()).isTrue();
    assertThat(order.path("note").asText()).isEqualTo("No salt");
    assertThat(order.path("toCollectPence").asInt()).isEqualTo(1000);
    assertThat(order.at("/vat/0/vatPence").asInt()).isEqualTo(167);
    assertThat(reenter(id).text("id")).isEqualTo(order.path("id").asText());
  }

  @Test
  void an_order_that_is_entered_again_stays_its_customers_and_uses_up_their_voucher() {
    shop.issueVoucher("ONCE", 100, 9, 1);
    ObjectNode basket = shop.basket(pie, ale).put("voucher", "ONCE");
    String id = done(shop.order("ann", basket)).path("id").asText();
    frontEnd.cluster().expire(id, null);
    frontEnd
        .cluster()
        .force(
            ((OrderQuery.FoundAdjustment)
                    frontEnd.cluster().answer(new OrderQuery.GetAdjustment(id)))
                .adjustment());

    String again = done(reenter(id)).path("id").asText();

    Person ann = Person.account(frontEnd, "ann", Role.CUSTOMER);
    assertThat(ann.ids("/v1/orders")).contains(again);
    assertThat(shop.order("ann", basket).code()).isEqualTo("VOUCHER_USED_UP");

    shop.work(again, "prepare", "ready", "collect");
    assertThat(
            ann.post("/v1/erasures", "{'password':'%s'}".formatted(FakeCluster.PASSWORD)).status())
        .isEqualTo(202);
    frontEnd.cluster().erase();
    frontEnd.skipMillis(10_000);
    frontEnd.cluster().erase();
    assertThat(shop.get("/orders?status=all").toString()).contains(again).doesNotContain("07700");
  }

  private HttpAnswer reenter(String id) {
    return shop.post("/v1/orders/" + id + "/reenter", "{}", shop.owner());
  }

  private void numbered(String device, int number) {
    ObjectNode sale = sale(ale, 400);
    sale.putObject("sequence").put("device", device).put("number", number);
    done(send(UUID.randomUUID().toString(), sale));
  }

  private ObjectNode sale(String itemId, int pence) {
    String sale =
        "{'counter':{'restaurantId':'%s','paymentMethod':'CASH','lines':[{'itemId':'%s','quantity':1}]},"
            + "'charged':{'lines':[{'name':'As sold','choices':[],'unitPricePence':%d}],"
            + "'discountPence':0,'deliveryFeePence':0,'serviceFeePence':0,'cashStepPence':1}}";
    return Json.read(sale.formatted(shop.id(), itemId, pence).replace('\'', '"'), ObjectNode.class);
  }

  private HttpAnswer send(String key, JsonNode body) {
    return frontEnd.post(
        "/v1/device-orders",
        body.toString(),
        "Authorization",
        shop.owner(),
        "Idempotency-Key",
        key);
  }

  private void post(String path, String body) {
    done(shop.post("/v1/restaurants/" + shop.id() + path, body.replace('\'', '"'), shop.owner()));
  }

  private String ago(Duration time) {
    return Rfc3339.ofMillis(frontEnd.nowMillis() - time.toMillis());
  }

  private int till() {
    return shop.get("/takings").at("/ledger/cashInTillPence").asInt(-1);
  }

  private List<String> warnings() {
    List<String> all = new ArrayList<>();
    for (JsonNode item : shop.get("/takings").at("/ledger/till/items")) {
      all.add(item.path("kind").asText() + " " + item.path(item.has("count") ? "count" : "pence"));
    }
    return all;
  }
}
