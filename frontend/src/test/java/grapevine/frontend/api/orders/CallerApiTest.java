package grapevine.frontend.api.orders;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.api.erasure.ErasureApiTest;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import java.time.DayOfWeek;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A telephone number brings back what one restaurant knows of its regular. */
@NullMarked
class CallerApiTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Shop shop;
  private String pie;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    frontEnd.setClock(DayOfWeek.TUESDAY, "18:00");
    shop = new Shop(frontEnd);
    pie = shop.addDish("Pies", "Leek pie", 600);
  }

  @Test
  void the_address_is_that_of_the_last_delivery_and_the_dishes_are_those_of_the_last_order() {
    done(shop.order("ann", shop.basket(pie).put("service", "DELIVERY")));
    frontEnd.skipMillis(60_000);
    ring(shop.basket(pie, pie));

    JsonNode known = done(find(shop, "+44 7700-900123", shop.owner()));

    assertThat(known.at("/lastOrder/deliverTo/name").asText()).isEqualTo("Ann Lee");
    assertThat(known.at("/lastDelivery/deliverTo/line1").asText()).isEqualTo("1 Stockton Road");
    assertThat(known.at("/basket/request/lines")).hasSize(2);
    assertThat(done(find(shop, "07700 900124", shop.owner()))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "07700 900305 ext 12",
        "+44 7700 900305 x12",
        "01632 960306 or 07700 900305",
        "0191 334 2000 / 07700 900305",
        "07700 900305, 01632 960306",
        "mobile 07700 900305, after 6"
      })
  void a_number_is_found_whatever_was_written_around_it(String written) {
    String id = ring(shop.basket(pie), written);

    for (String phone : List.of("07700900305", "+447700900305", "07700 900305 ext 7", written)) {
      assertThat(done(find(shop, phone, shop.owner())).at("/lastOrder/id").asText())
          .as(phone)
          .isEqualTo(id);
    }
    assertThat(done(find(shop, "07700 900304 ext 12", shop.owner()))).isEmpty();
  }

  @Test
  void another_restaurant_and_a_customer_learn_nothing() {
    ring(shop.basket(pie));

    assertThat(done(find(new Shop(frontEnd), "07700 900123", shop.owner()))).isEmpty();
    assertThat(find(shop, "07700 900123", frontEnd.bearer("bob", Role.CUSTOMER)).refusal())
        .isEqualTo("403 NOT_ALLOWED");
  }

  @Test
  void an_erased_caller_is_forgotten() {
    String order = ring(shop.basket(pie));
    shop.work(order, "prepare", "ready", "collect");

    String scope = "{\"orderIds\":[\"" + order + "\"],\"wholeCustomer\":true}";
    assertThat(shop.post("/v1/erasures", scope, frontEnd.bearer("boss", Role.OPERATOR)).status())
        .isLessThan(300);
    ErasureApiTest.finish(frontEnd);

    assertThat(done(find(shop, "07700 900123", shop.owner()))).isEmpty();
  }

  @Test
  void a_code_for_the_first_order_is_refused_to_the_same_number_in_another_browser() {
    String offer =
        "{'name':'Hello','code':'HELLO','reward':{'type':'AMOUNT','pence':100},'conditions':{'firstOrder':true}}";
    done(
        shop.post(
            "/v1/restaurants/" + shop.id() + "/offers", offer.replace('\'', '"'), shop.owner()));
    ObjectNode basket = shop.basket(pie).put("voucher", "hello");
    done(shop.order("ann", basket));

    assertThat(shop.order("ann-again", basket).refusal()).isEqualTo("409 VOUCHER_USED_UP");
    basket.putObject("deliverTo").put("name", "Bob").put("phone", "07700 900456");
    done(shop.post("/v1/orders", basket.toString(), frontEnd.bearer("bob", Role.CUSTOMER)));
  }

  private String ring(ObjectNode basket) {
    return ring(basket, "07700900123");
  }

  private String ring(ObjectNode basket, String phone) {
    basket.putObject("deliverTo").put("name", "Ann Lee").put("phone", phone);
    return done(shop.post("/v1/telephone-orders", basket.toString(), shop.owner()))
        .path("id")
        .asText();
  }

  private HttpAnswer find(Shop at, String phone, String session) {
    String body = "{\"restaurantId\":\"%s\",\"phone\":\"%s\"}".formatted(at.id(), phone);
    return frontEnd.post("/v1/telephone-orders/callers", body, "Authorization", session);
  }
}
