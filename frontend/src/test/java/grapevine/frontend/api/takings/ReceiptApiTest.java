package grapevine.frontend.api.takings;

import static grapevine.frontend.api.takings.MoneyTakenApiTest.rows;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import java.util.List;
import java.util.concurrent.TimeUnit;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** VAT as a restaurant states it, and the receipts that follow from that. */
class ReceiptApiTest {
  private static final String REGISTERED = "'number':'GB 123 4567 89','address':'1 Elvet Bridge'";
  private static final String RATES =
      "'rates':[{'of':'ALL_DISHES','percent':20},{'of':'HEADING','which':' cold ','percent':0}]";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String pie;
  private String salad;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    shop = new Shop(frontEnd);
    pie = shop.addDish("Hot", "Pie", 1000);
    salad = shop.addDish("Cold", "Salad", 501);
  }

  @Test
  void a_discount_divides_between_the_rates_and_the_pence_add_up() {
    shop.put("/vat", "{" + REGISTERED + "," + RATES + "}");
    shop.issueVoucher("POUND", 100, 10, 1);

    JsonNode receipt =
        receipt(collected(shop.basket(pie, salad).put("voucher", "POUND").put("tipPence", 150)));

    assertThat(receipt.path("kind").asText()).isEqualTo("VAT_RECEIPT");
    assertThat(receipt.path("seller").toString())
        .isEqualTo(
            "{\"name\":\"Oak\",\"address\":\"1 Elvet Bridge\",\"vatNumber\":\"GB123456789\"}");
    assertThat(receipt.path("totalPence").asLong()).isEqualTo(933 + 468 + 150);
    assertThat(shares(receipt)).containsExactly("20 933 156", "0 468 0", "- 150 -");
    assertThat(rows(receipt.path("paid"), "way", "pence")).containsExactly("AT_DOOR 1551");
    assertThat(receipt.path("notes").toString())
        .contains("in proportion", "tip is outside")
        .doesNotContain("No rate");
  }

  @Test
  void an_order_keeps_the_rates_with_which_it_was_placed() {
    String before = collected(shop.basket(salad));
    shop.put("/vat", "{" + REGISTERED + "," + RATES + "}");
    frontEnd.setClock(frontEnd.nowMillis() + TimeUnit.MINUTES.toMillis(1));
    String registered = collected(shop.basket(pie));

    shop.put("/vat", "{'number':'','rates':[{'of':'ALL_DISHES','percent':5}]}");
    String after = collected(shop.basket(pie, salad));

    assertThat(shares(receipt(registered))).containsExactly("20 1000 167");
    for (String id : List.of(before, after)) {
      JsonNode receipt = receipt(id);
      assertThat(receipt.path("kind").asText()).isEqualTo("RECEIPT");
      assertThat(shares(receipt)).isEmpty();
      assertThat(receipt.toString()).doesNotContain("vatPercent", "vatNumber");
    }
  }

  @Test
  void edits_and_imports_keep_the_rates_and_a_new_dish_gets_that_of_its_category() {
    shop.put("/vat", "{" + REGISTERED + "," + RATES + "}");

    shop.put("/menu/items/" + pie, "{'category':'Hot','name':'Pie','pricePence':1100}");
    done(
        frontEnd.send(
            frontEnd
                .request(
                    "/v1/restaurants/" + shop.id() + "/menu/import",
                    "Authorization",
                    shop.owner(),
                    "Idempotency-Key",
                    "file")
                .post(
                    RequestBody.create(
                        "Category,Name,Price\nHot,Pie,12.00\nHot,Soup,4.00\nCold,Salad,5.00\n",
                        MediaType.get("application/octet-stream")))
                .build()));

    JsonNode dishes = shop.get("/vat").path("dishes");
    assertThat(rows(dishes, "name", "percent")).containsExactly("Pie 20", "Soup 20", "Salad 0");
    JsonNode receipt = receipt(collected(shop.basket(pie, dishes.at("/1/id").asText())));
    assertThat(shares(receipt)).containsExactly("20 1600 267");
  }

  @Test
  void a_dish_that_was_on_sale_before_the_first_rate_gets_no_vat_receipt() {
    shop.put("/vat", "{'rates':[{'of':'ALL_DISHES'}]}");
    String soup = shop.addDish("Hot", "Soup", 400);
    shop.put(
        "/vat",
        "{'number':'GB123456789','address':'Here','rates':[{'of':'DISH','which':'%s','percent':20}]}"
            .formatted(pie));

    JsonNode receipt = receipt(collected(shop.basket(pie, soup)));

    assertThat(shares(receipt)).containsExactly("20 1000 167", "- 400 -");
    assertThat(receipt.path("kind").asText()).isEqualTo("RECEIPT");
    assertThat(receipt.at("/notes/0").asText()).contains("some dishes have no stated rate");
  }

  @Test
  void the_delivery_fee_follows_the_food_unless_it_has_a_rate() {
    shop.put("/terms", "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':300}]}");
    shop.put("/vat", "{" + REGISTERED + "," + RATES + "}");
    JsonNode without = receipt(placed(shop.basket(pie).put("service", "DELIVERY")));
    shop.put("/vat", "{'rates':[{'of':'DELIVERY','percent':5}]}");
    frontEnd.setClock(frontEnd.nowMillis() + TimeUnit.MINUTES.toMillis(1));
    JsonNode with = receipt(placed(shop.basket(pie).put("service", "DELIVERY")));

    long fee = with.path("serviceFeePence").asLong();
    assertThat(fee).isEqualTo(50);
    assertThat(shares(without)).containsExactly("20 1350 225");
    assertThat(shares(with)).containsExactly("20 1050 175", "5 300 14");
  }

  @Test
  void it_says_what_it_is_not() {
    shop.put("/vat", "{" + REGISTERED + "," + RATES + "}");
    ObjectNode basket = shop.basket(pie);

    JsonNode open = receipt(placed(basket));
    ((ObjectNode) basket.at("/lines/0")).put("quantity", 25);
    JsonNode largest = receipt(collected(basket));
    JsonNode larger = receipt(collected(basket.put("tipPence", 1)));

    assertThat(open.path("kind").asText()).isEqualTo("ORDER_SUMMARY");
    assertThat(open.path("paid")).isEmpty();
    assertThat(open.at("/notes/0").asText()).contains("not a receipt");
    assertThat(largest.path("kind").asText()).isEqualTo("VAT_RECEIPT");
    assertThat(larger.path("kind").asText()).isEqualTo("RECEIPT");
    assertThat(larger.at("/notes/0").asText()).contains("not a full VAT invoice");
  }

  @Test
  void a_number_is_read_as_people_type_it_and_a_refusal_names_its_field() {
    assertThat(refused("{'number':'123456789'}")).isEqualTo("/address");
    shop.put("/profile", "{'address':'1 Elvet Bridge'}");
    for (String typed :
        List.of("123456789", " gb 123 4567 89", "GB-123.456.789", "GB\u00a0123456789")) {
      assertThat(shop.put("/vat", "{'number':'" + typed + "'}").path("number").asText())
          .isEqualTo("GB123456789");
    }

    assertThat(receipt(placed(shop.basket(pie))).at("/seller/address").asText())
        .isEqualTo("1 Elvet Bridge, DH1 3LE");
    assertThat(refused("{'number':'GB 123 4567 8'}")).isEqualTo("/number");
    assertThat(refused("{'rates':[{'of':'ALL_DISHES','percent':17.12555}]}"))
        .isEqualTo("/rates/0/percent");
    assertThat(refused("{'rates':[{'of':'HEADING','which':'Soups','percent':5}]}"))
        .isEqualTo("/rates/0/which");
    assertThat(refused("{'rates':[{'of':'DISH','percent':5}]}")).isEqualTo("/rates/0/which");
  }

  private String refused(String body) {
    HttpAnswer answer =
        Person.account(frontEnd, "owner", Role.RESTAURANT)
            .put("/v1/restaurants/" + shop.id() + "/vat", body);
    assertThat(answer.refusal()).isEqualTo("422 EDIT_INVALID");
    return answer.text("pointer");
  }

  private String placed(ObjectNode basket) {
    return done(shop.order("ann", basket)).path("id").asText();
  }

  private String collected(ObjectNode basket) {
    String id = placed(basket);
    shop.work(id, "accept", "prepare", "ready", "collect");
    return id;
  }

  private JsonNode receipt(String id) {
    return done(
        Person.account(frontEnd, "ann", Role.CUSTOMER).get("/v1/orders/" + id + "/receipt"));
  }

  private static List<String> shares(JsonNode receipt) {
    return rows(receipt.path("vat"), "percent", "grossPence", "vatPence");
  }
}
