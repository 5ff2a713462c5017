package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.link.LinkMessage;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.ordering.orders.SetSlotCapacity;
import grapevine.ordering.restaurants.AutoPause;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.SetStock;
import grapevine.protocol.VectorTimestamp;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import okhttp3.Response;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** R31: what a front end says and takes while it is cut off, or a kitchen is absent. */
@NullMarked
@Timeout(60)
class OutagesTest {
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
  void a_stream_says_which_members_it_cannot_hear_and_where_their_front_ends_are()
      throws IOException {
    frontEnd
        .cluster()
        .hearFrontEnd(
            new LinkMessage.FrontEndReport("fe2", "https://m2.example", VectorTimestamp.ZERO));
    frontEnd.advance(Duration.ofSeconds(2));
    try (Response stream = frontEnd.stream("/v1/events?watch=side")) {
      StreamedEvent first = StreamedEvent.next(stream);
      assertThat(first.id()).isEmpty();
      assertThat(first.data().path("complete").asBoolean()).isTrue();
      assertThat(first.data().path("otherFrontEnds")).isEmpty();
    }
    cutOff();
    try (Response stream = frontEnd.stream("/v1/events?watch=side")) {
      JsonNode side = StreamedEvent.next(stream).data();
      assertThat(side.path("complete").asBoolean(true)).isFalse();
      assertThat(side.path("unheard")).hasToString("[\"rm2\",\"rm3\"]");
      assertThat(side.path("otherFrontEnds")).hasToString("[\"https://m2.example\"]");
    }
  }

  @Test
  void only_a_front_end_that_is_cut_off_from_the_majority_fails_the_load_balancers_check() {
    frontEnd.cluster().silence("rm3");
    assertThat(frontEnd.get("/readyz/majority").status()).isEqualTo(200);
    cutOff();
    assertThat(frontEnd.get("/readyz/majority").refusal()).isEqualTo("503 NO_MAJORITY");
    assertThat(frontEnd.get("/readyz").status()).isEqualTo(200);
  }

  @Test
  void a_customer_learns_whether_this_side_has_the_kitchen() {
    assertThat(shop.get("").has("partition")).isFalse();
    cutOff();
    assertThat(shop.get("").at("/partition/kitchenConnected").asBoolean(true)).isFalse();
    shop.get("/orders");
    assertThat(shop.get("").at("/partition/kitchenConnected").asBoolean()).isTrue();
    frontEnd.advance(Duration.ofSeconds(31));
    assertThat(shop.get("").at("/partition/kitchenConnected").asBoolean(true)).isFalse();
  }

  @Test
  void the_stream_of_a_kitchen_that_should_poll_does_not_keep_it_present() throws IOException {
    cutOff();
    assertThat(isConnectedAfterAMinuteOf("&watch=side")).isFalse();
    assertThat(isConnectedAfterAMinuteOf("")).isTrue();
  }

  @Test
  void staff_can_enter_an_order_without_a_majority_even_if_all_is_used_up() {
    frontEnd.cluster().force(new SetSlotCapacity(shop.id(), 0));
    frontEnd.cluster().force(new SetStock(shop.id(), pie, 0));
    assertThat(byTelephone("/v1/telephone-orders").status()).isEqualTo(409);
    cutOff();
    assertThat(
            Shop.done(
                    frontEnd.post(
                        "/v1/telephone-orders/quotes",
                        shop.basket(pie).toString(),
                        "Authorization",
                        shop.owner()))
                .at("/quote/orderable")
                .asBoolean())
        .isTrue();
    assertThat(Shop.done(byTelephone("/v1/telephone-orders")).path("status").asText())
        .isEqualTo("ACCEPTED");
    ObjectNode walkIn = shop.basket(pie).put("paymentMethod", "CASH").without("postcode");
    assertThat(shop.post("/v1/counter-orders", walkIn.toString(), shop.owner()).status())
        .isEqualTo(201);
  }

  @Test
  void customers_exceed_the_slot_limit_without_a_majority_only_if_the_owner_allows_it() {
    frontEnd.cluster().force(new SetSlotCapacity(shop.id(), 1));
    cutOff();
    assertThat(shop.order("ann", shop.basket(pie)).refusal()).isEqualTo("503 NO_MAJORITY");
    shop.put("/outage-policy", "{\"exceedSlotLimit\":true}");
    assertThat(shop.order("ann", shop.basket(pie)).status()).isEqualTo(201);
    assertThat(shop.order("bob", shop.basket(pie)).status()).isEqualTo(201);
  }

  @Test
  void customers_never_exceed_the_stock_nor_the_slot_limit_with_a_majority() {
    shop.put("/outage-policy", "{\"exceedSlotLimit\":true}");
    frontEnd.cluster().force(new SetSlotCapacity(shop.id(), 1));
    assertThat(shop.order("ann", shop.basket(pie)).status()).isEqualTo(201);
    assertThat(shop.order("bob", shop.basket(pie)).refusal()).isEqualTo("409 QUARTER_FULL");
    frontEnd.cluster().force(new SetSlotCapacity(shop.id(), 9));
    frontEnd.cluster().force(new SetStock(shop.id(), pie, 5));
    cutOff();
    assertThat(shop.order("cat", shop.basket(pie)).refusal()).isEqualTo("503 NO_MAJORITY");
  }

  @Test
  void an_automatic_pause_stops_orders_for_now_but_not_for_later_nor_by_telephone() {
    assertThat(shop.get("/outage-policy").path("pauseWithoutKitchen").asBoolean(true)).isFalse();
    frontEnd.cluster().make(new RestaurantEdit.SetAutoPause(shop.id(), AutoPause.NO_KITCHEN, 1));
    assertThat(shop.get("/outage-policy").path("paused").asText()).isEqualTo("NO_KITCHEN");
    assertThat(shop.get("").path("openNow").asBoolean(true)).isFalse();
    assertThat(shop.get("").has("opensAt")).isFalse();
    assertThat(shop.get("").path("pausedItself").asBoolean()).isTrue();
    assertThat(shop.order("ann", shop.basket(pie)).json().at("/issues/0/detail").asText())
        .contains("please ring");
    assertThat(shop.order("ann", shop.basket(pie)).json().at("/issues/0/code").asText())
        .isEqualTo("CLOSED");
    assertThat(byTelephone("/v1/telephone-orders").status()).isEqualTo(201);

    String first = shop.get("/slots").at("/slots/0/at").asText();
    JsonNode later = Shop.done(shop.order("ann", shop.basket(pie).put("wantedAt", first)));
    assertThat(Instant.parse(later.path("answerBy").asText()))
        .as("it is not due at once")
        .isAfter(Instant.ofEpochMilli(frontEnd.nowMillis()).plus(Duration.ofMinutes(10)));

    shop.put("/pause", "{\"until\":null}");
    assertThat(shop.order("bob", shop.basket(pie)).status()).isEqualTo(201);
  }

  private boolean isConnectedAfterAMinuteOf(String more) throws IOException {
    String path = "/v1/events?watch=orders:" + shop.id() + more;
    try (Response stream = frontEnd.stream(path, "Authorization", shop.owner())) {
      StreamedEvent.next(stream);
      frontEnd.advance(Duration.ofMinutes(1));
      return shop.get("").at("/partition/kitchenConnected").asBoolean();
    }
  }

  private HttpAnswer byTelephone(String path) {
    ObjectNode order = shop.basket(pie);
    order.putObject("deliverTo").put("name", "Ada").put("phone", "07700 900123");
    return shop.post(path, order.toString(), shop.owner());
  }

  private void cutOff() {
    frontEnd.cluster().silence("rm2", "rm3");
    frontEnd.cluster().loseMajority();
    frontEnd.advance(Duration.ofSeconds(3));
  }
}
