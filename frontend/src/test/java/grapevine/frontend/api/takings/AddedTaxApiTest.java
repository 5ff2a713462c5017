package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.region.Region;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.restaurants.AssignRates;
import java.io.IOException;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A Canadian shop adds tax to its prices. The stories of the money model cover corrections. */
@NullMarked
class AddedTaxApiTest {
  private static final String GST_AND_PST =
      "{'of':'ALL_DISHES','name':'GST','percent':5},{'of':'HEADING','which':'Drinks','name':'PST','percent':10}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String pizza;
  private String wine;

  @BeforeEach
  void open() {
    frontEnd.cluster().beginIn(Region.of("CA", "America/Vancouver"));
    frontEnd.cluster().reportAllChanges();
    shop = new Shop(frontEnd, "V6B 1A1");
    shop.setClock("2027-01-11T20:00:00Z");
    pizza = shop.addDish("Food", "Pizza", 2000);
    wine = shop.addDish("Drinks", "Wine", 750);
    shop.put("/payments", "{'methods':['CASH','CARD_AT_DOOR']}");
  }

  @Test
  void a_tax_is_rounded_once_for_the_order_and_is_never_on_a_tip() {
    String[] dishes = {shop.addDish("Food", "Soup", 1000), shop.addDish("Food", "Pie", 1265)};
    add("{'of':'ALL_DISHES','percent':8.875}");

    JsonNode quote =
        shop.quote("ann", shop.basket(dishes).put("postcode", "V6B 1A1").put("tipPence", 300));

    assertThat(quote.at("/addedTax/pence").asInt()).isEqualTo(201);
    assertThat(quote.path("totalPence").asInt()).isEqualTo(2466 + 300);
  }

  @Test
  void two_taxes_keep_their_names_in_the_order_the_receipt_and_the_files() throws IOException {
    add(GST_AND_PST);

    JsonNode order = sell("CARD_AT_DOOR", pizza, wine);

    assertThat(order.path("totalPence").asInt()).isEqualTo(2963);
    assertThat(order.at("/addedTax/taxes").toString().replace('"', '\''))
        .isEqualTo(
            "[{'name':'GST','percent':5,'netPence':2750,'taxPence':138},{'name':'PST','percent':10,'netPence':750,'taxPence':75}]");
    assertThat(done(owner().get(of(order) + "/receipt")).path("addedTax"))
        .isEqualTo(order.path("addedTax"));
    assertThat(shop.get("/takings").at("/ledger/totals/taxes"))
        .isEqualTo(order.at("/addedTax/taxes"));
    assertThat(shop.get("").path("taxAdded").asBoolean()).isTrue();
    String files = "/v1/restaurants/" + shop.id() + "/takings/";
    assertThat(owner().download(files + "export").lines())
        .contains("2027-01-11,CAD,ADDED_TAX,,,,,,,PST,10,7.50,0.75,,,");
    assertThat(
            owner()
                .download(files + "quickbooks?salesAccount=S&vatAccount=T&cardAccount=C")
                .lines())
        .anyMatch(line -> line.endsWith(",T,,1.38,Takings: GST at 5%,CAD"));
    assertThat(owner().download(files + "xero?salesAccount=S&taxRate=5=Low&taxRate=15=Both"))
        .contains(",1,8.63,,S,Both,1.13,", ",1,21.00,,S,Low,1.00,");
  }

  @Test
  void names_that_differ_only_in_capitals_are_one_tax() {
    add(
        "{'of':'ALL_DISHES','name':'Sales tax','percent':5},{'of':'ALL_DISHES','name':'SALES  TAX','percent':6}");
    add("{'of':'HEADING','which':'Drinks','name':'Sales Tax','percent':8}");

    assertThat(shop.get("/vat").findValues("taxes"))
        .map(taxes -> taxes.toString().replace('"', '\''))
        .containsExactlyInAnyOrder(
            "[{'name':'Sales tax','percent':6}]", "[{'name':'Sales tax','percent':8}]");
  }

  @Test
  void a_tax_gets_a_new_spelling_when_all_its_rates_are_replaced() {
    add("{'of':'ALL_DISHES','name':'gst','percent':5}");
    add("{'of':'ALL_DISHES'},{'of':'ALL_DISHES','name':'GST','percent':5}");

    assertThat(shop.get("/vat").at("/dishes/0/taxes").findValuesAsText("name"))
        .containsExactly("GST");
  }

  @Test
  void the_menu_says_so_while_tax_is_added() {
    assertThat(shop.get("/menu").has("taxAdded")).isFalse();
    add(GST_AND_PST);
    assertThat(shop.get("/menu").path("taxAdded").asBoolean()).isTrue();
    shop.put("/vat", "{'added':false}");
    assertThat(shop.get("/menu").has("taxAdded")).isFalse();
  }

  @Test
  void a_new_dish_has_the_taxes_of_the_dish_that_its_request_names() {
    add(GST_AND_PST);
    String items = "/v1/restaurants/" + shop.id() + "/menu/items";
    String dish = "{'category':'Drinks','name':'Cider','pricePence':1000,'taxesLike':'%s'}";

    assertThat(owner().post(items, dish.formatted("gone")).refusal()).isEqualTo("422 EDIT_INVALID");
    String cider = done(owner().post(items, dish.formatted(wine))).path("id").asText();
    assertThat(sell("CARD_AT_DOOR", cider).path("totalPence").asInt()).isEqualTo(1150);

    shop.put("/menu/items/" + cider, "{'taxesLike':'" + pizza + "'}");
    assertThat(sell("CARD_AT_DOOR", cider).path("totalPence").asInt()).isEqualTo(1050);
  }

  @Test
  void a_new_dish_s_taxes_are_written_before_the_dish() {
    add(GST_AND_PST);
    String dish = "{'category':'Drinks','name':'Cider','pricePence':1000,'taxesLike':'%s'}";

    String cider =
        done(owner().post("/v1/restaurants/" + shop.id() + "/menu/items", dish.formatted(wine)))
            .path("id")
            .asText();

    assertThat(
            frontEnd.cluster().rows().stream()
                .sorted(Comparator.comparingLong(row -> row.lamport())))
        .filteredOn(row -> new String(row.body().bytes(), UTF_8).contains(cider))
        .extracting(row -> AssignRates.KIND.equals(row.indexEntry().kind()))
        .containsExactly(true, false);
  }

  @Test
  void cash_is_rounded_after_the_tax() {
    String soup = shop.addDish("Food", "Soup", 1420);
    add("{'of':'ALL_DISHES','name':'HST','percent':14}");

    assertThat(sell("CASH", soup).path("totalPence").asInt()).isEqualTo(1619);
    assertThat(shop.get("/takings").at("/ledger/cashInTillPence").asInt()).isEqualTo(1620);
  }

  @Test
  void a_late_sale_has_the_taxes_that_its_device_has_charged() {
    add(GST_AND_PST);
    String body =
        "{'counter':{'restaurantId':'%s','lines':%s,'paymentMethod':'CARD_AT_DOOR'},'charged':{'taxAdded':true,'lines':[{'name':'Pizza','unitPricePence':2000,'taxes':[{'name':'HST','percent':13}]}],'discountPence':0,'deliveryFeePence':0,'serviceFeePence':0,'cashStepPence':5}}";

    JsonNode order =
        done(
            post("/v1/device-orders", body.formatted(shop.id(), shop.basket(pizza).path("lines"))));

    assertThat(order.path("totalPence").asInt()).isEqualTo(2260);
    assertThat(shop.get("/takings").at("/ledger/till/items/0/pence").asInt()).isEqualTo(160);
  }

  @Test
  void a_failed_id_check_takes_off_the_drink_with_its_taxes_as_the_order_has_announced() {
    add(GST_AND_PST);
    shop.put("/menu/items/" + wine, "{'rules':{'adultsOnly':true}}");
    JsonNode order = order(pizza, wine);
    assertThat(order.at("/checkId/restToCollectPence").asInt()).isEqualTo(2100);

    shop.work(order.path("id").asText(), "accept", "prepare", "ready", "fail-id-check");

    assertThat(done(owner().get(of(order))).path("toCollectPence").asInt()).isEqualTo(2100);
  }

  @Test
  void an_order_without_tax_gets_none_on_a_new_dish_after_added_tax_is_turned_on() {
    JsonNode order = order(pizza);
    shop.work(order.path("id").asText(), "accept");
    add(GST_AND_PST);

    JsonNode amended =
        done(post(of(order) + "/amend", "{'lines':" + shop.basket(wine).path("lines") + "}"));

    assertThat(amended.path("totalPence").asInt()).isEqualTo(2750);
    assertThat(amended.findValues("taxPence")).isEmpty();
  }

  private void add(String rates) {
    shop.put("/vat", "{'added':true,'rates':[" + rates + "]}");
  }

  private JsonNode sell(String method, String... dishes) {
    String body = "{'restaurantId':'%s','lines':%s,'paymentMethod':'%s'}";
    return done(
        post(
            "/v1/counter-orders",
            body.formatted(shop.id(), shop.basket(dishes).path("lines"), method)));
  }

  private JsonNode order(String... dishes) {
    return done(
        shop.order(
            "ann",
            shop.basket(dishes)
                .put("postcode", "V6B 1A1")
                .put("paymentMethod", "CARD_AT_DOOR")
                .put("ageConfirmed", true)));
  }

  private HttpAnswer post(String path, String body) {
    return shop.post(path, body.replace('\'', '"'), shop.owner());
  }

  private static String of(JsonNode order) {
    return "/v1/orders/" + order.path("id").asText();
  }

  private Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }
}
