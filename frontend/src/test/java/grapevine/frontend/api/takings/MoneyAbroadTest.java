package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.limits.UnpaidLimits;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Amounts, limits, tax numbers and exports in other currencies than pounds. */
class MoneyAbroadTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String postcode;

  @Test
  void a_sale_in_yen_names_its_currency_and_is_exported_without_decimals() throws IOException {
    open("JP", "150-0001");
    String ramen = shop.addDish("Hot", "Ramen", 1005);
    String gyoza = shop.addDish("Hot", "Gyoza", 505);
    shop.put(
        "/vat",
        "{'number':'1234567890123','address':'Shibuya','rates':[{'of':'HEADING','which':'Hot','percent':8}]}");
    ObjectNode basket = basket(ramen, gyoza).put("tipPence", 100);

    JsonNode quote = shop.quote("ann", basket);
    JsonNode order = done(shop.order("ann", basket));
    String path = "/v1/orders/" + order.path("id").asText();
    shop.work(order.path("id").asText(), "accept", "prepare", "ready", "collect");

    assertThat(
            List.of(
                quote,
                order,
                shop.get("/menu"),
                shop.get("/takings"),
                shop.get("/ledger"),
                done(owner().get(path + "/receipt")),
                done(owner().get(path + "/credit-notes"))))
        .map(json -> json.path("currency").asText())
        .containsOnly("JPY");
    // Rounded for each dish, the tax would be 74 + 37.
    assertThat(cells("/orders/export", "Placed (Tokyo)", "Total (¥)", "VAT before refunds (¥)"))
        .containsExactly("2027-01-11 19:00|1610|112");
    assertThat(cells("/ledger/export", "Currency", "Gross", "VAT")).startsWith("JPY|1510|112");
    assertThat(owner().get(of("/takings/xero?tipsAccount=8")).text("detail"))
        .contains("salesAccount", "taxRate=8=NAME", "tipsTaxRate");
    assertThat(
            cells(
                "/takings/xero?salesAccount=4&tipsAccount=8&taxRate=8%3DLow&tipsTaxRate=None",
                "*InvoiceDate", "*Description", "*UnitAmount", "*TaxType", "Currency"))
        .containsExactly(
            "2027-01-11|Sales at 8% consumption tax|1510|Low|JPY", "2027-01-11|Tips|100|None|JPY");
  }

  @Test
  void beer_in_japan_is_for_those_of_20_or_over() {
    open("JP", "150-0001");
    String beer = shop.addDish("Cold", "Beer", 600);
    shop.put("/menu/items/" + beer, "{'rules':{'adultsOnly':true}}");

    assertThat(shop.order("ann", basket(beer)).json().toString()).contains("you are 20 or over");
  }

  @Test
  void exports_have_semicolons_and_decimal_commas_on_request() throws IOException {
    open("NL", "1012 AB");
    String dish = shop.addDish("Hot", "St. Jacob", 1055);
    shop.put(
        "/vat",
        "{'number':'NL123456789B01','address':'Dam','rates':[{'of':'HEADING','which':'Hot','percent':5.5}]}");
    String id = done(shop.order("ann", basket(dish))).path("id").asText();
    shop.work(id, "accept", "prepare", "ready", "collect");

    assertThat(file("/takings/export")).contains(",RATED,5.5,10.55,10.00,0.55,");
    assertThat(file("/takings/export?decimalComma=true")).contains(";RATED;5,5;10,55;10,00;0,55;");
    assertThat(file("/ledger/export?decimalComma=true")).contains(";RATED;5,5;10,55;10,00;0,55;");
    assertThat(file("/orders/export?decimalComma=true"))
        .contains("St. Jacob", ";10,55;", "10,55 gross");
    assertThat(file("/menu/export?decimalComma=true")).contains(";St. Jacob;;10,55;");
  }

  @Test
  void a_driver_sees_the_currency_but_no_tax() {
    open("NL", "1012 AB");
    shop.put("/profile", "{'outcodes':['1012']}");
    ObjectNode basket = basket(shop.addDish("Hot", "Bami", 2500)).put("service", "DELIVERY");
    String id = done(shop.order("ann", basket)).path("id").asText();
    shop.work(id, "accept", "prepare", "ready");
    done(operator().put("/v1/settings", "{'openToCouriers':true}"));
    shop.put("/drivers", "{'drivers':'PUBLIC'}");

    Person driver = Person.account(frontEnd, "cat", Role.COURIER);
    driver.work(id, "claim");
    JsonNode claimed = done(driver.get("/v1/orders/" + id));

    assertThat(claimed.path("currency").asText()).isEqualTo("EUR");
    assertThat(claimed.path("breakdown").has("lines")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"GB, DH1 3LE, 1", "NL, 1012 AB, 1", "JP, 150-0001, 10", "ID, 10110, 10000"})
  void the_limits_on_amounts_follow_the_currency(String country, String place, int scale) {
    open(country, place);
    int most = Bounds.DISH_PENCE * scale;
    String dish = shop.addDish("Hot", "Feast", most);
    long tip = Bounds.PENCE * scale;
    shop.put("/unpaid-limits", Json.text(UnpaidLimits.NONE));

    assertThat(
            owner().put(of("/menu/items/" + dish), "{'pricePence':" + (most + 1) + "}").refusal())
        .isEqualTo("422 EDIT_INVALID");
    assertThat(
            done(shop.order("ann", basket(dish).put("tipPence", tip))).path("totalPence").asLong())
        .isEqualTo(most + tip);
    assertThat(shop.order("ann", basket(dish).put("tipPence", tip + 1)).refusal())
        .isEqualTo("400 FIELD_INVALID");
    done(
        operator()
            .put(
                "/v1/settings",
                "{'serviceFee':{'percent':5,'minPence':0,'maxPence':" + 2_000 * scale + "}}"));
  }

  @Test
  void no_country_has_a_larger_scale_than_records_allow() {
    assertThat(Region.countries())
        .map(country -> new Region(country, "", 0, "").scaled(1))
        .allMatch(scale -> scale >= 1 && scale <= Bounds.AMOUNT_SCALE_MAX);
  }

  @Test
  void an_order_below_stripe_s_minimum_is_refused_before_payment() {
    open("JP", "150-0001");
    done(operator().put("/v1/settings", "{'business':'ONE_RESTAURANT','onlinePayments':true}"));
    shop.put("/payments", "{'methods':['CASH','ONLINE']}");

    HttpAnswer refused =
        shop.order("ann", basket(shop.addDish("Cold", "Nori", 49)).put("paymentMethod", "ONLINE"));

    assertThat(refused.text("detail")).startsWith("Less than ¥50 cannot be paid online.");
    assertThat(
            shop.quote("ann", basket(shop.addDish("Cold", "Egg", 50)))
                .path("paymentMethods")
                .toString())
        .contains("ONLINE");
  }

  @ParameterizedTest
  @CsvSource({"KW, KWD", "MG, MGA"})
  void online_payments_stay_off_where_stripe_cannot_state_every_amount(
      String country, String currency) {
    frontEnd.cluster().beginIn(Region.of(country, null));

    assertThat(operator().put("/v1/settings", "{'onlinePayments':true}").text("detail"))
        .startsWith("Online payments are not available in " + currency);
  }

  @ParameterizedTest
  @CsvSource({
    "IE, D02 X285, ie1234567fa, IE1234567FA",
    "NL, 1012 AB, NL123456789B01, NL123456789B01",
    "JP, 150-0001, Ｔ1234-5678-90123, T1234567890123",
    "JP, 150-0001, 123456789, ",
    "DE, 10115, 12/345/67890, 12/345/67890",
    "DE, 10115, none, ",
    "GB, DH1 3LE, IE1234567FA, "
  })
  void a_tax_number_has_the_country_s_form(
      String country, String place, String typed, String kept) {
    open(country, place);

    JsonNode answer = owner().put(of("/vat"), "{'number':'" + typed + "','address':'Here'}").json();

    assertThat(answer.path("number").textValue()).isEqualTo(kept);
    assertThat(answer.has("code")).isEqualTo(kept == null);
  }

  private void open(String country, String place) {
    frontEnd.cluster().beginIn(Region.of(country, Region.timeZonesOf(country).get(0)));
    frontEnd.cluster().reportAllChanges();
    postcode = place;
    shop = new Shop(frontEnd, place);
    shop.setClock("2027-01-11T10:00:00Z");
  }

  private ObjectNode basket(String... dishes) {
    return shop.basket(dishes).put("postcode", postcode);
  }

  private Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  private Person operator() {
    return Person.account(frontEnd, "boss", Role.OPERATOR);
  }

  private String of(String part) {
    return "/v1/restaurants/" + shop.id() + part;
  }

  private String file(String part) throws IOException {
    return owner().download(of(part));
  }

  private List<String> cells(String file, String... headings) throws IOException {
    return owner().rows(of(file)).stream()
        .map(row -> Stream.of(headings).map(row::get).collect(Collectors.joining("|")))
        .toList();
  }
}
