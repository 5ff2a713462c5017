package grapevine.frontend.api.orders;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.orders.ReservationAdjustments;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@NullMarked
class ScheduledOrdersCannotHoardTest {
  private static final String TONIGHT = "2027-01-15T19:00:00Z";
  private static final String IN_FIVE_DAYS = "2027-01-20T19:00:00Z";
  private static final String IN_SIX_DAYS = "2027-01-21T19:00:00Z";
  private static final String MORNING_IN_FIVE_DAYS = "2027-01-20T08:00:00Z";
  private static final String FULL = "409 QUARTER_FULL";
  private static final String SOLD_OUT = "409 SOLD_OUT";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Shop shop;
  private String pie;

  @BeforeEach
  void open() {
    shop = new Shop(frontEnd);
    pie = shop.addDish("Mains", "Pie", 100);
  }

  @Test
  void staff_are_warned_of_a_full_slot_and_can_overbook_it() {
    frontEnd.cluster().raiseLevel();
    shop.put("/slots", "{'perQuarter':1}");
    String prank = done(shop.order("ann", pies(1, TONIGHT))).path("id").asText();

    JsonNode priced = quoteByTelephone(pies(1, TONIGHT));
    assertThat(priced.at("/quote/orderable").asBoolean()).isTrue();
    assertThat(priced.path("waived").findValuesAsText("code")).containsExactly("QUARTER_FULL");
    assertThat(quoteByTelephone(pies(0, TONIGHT)).at("/quote/issues").findValuesAsText("code"))
        .containsExactly("QUANTITY_INVALID");
    done(byTelephone(pies(1, TONIGHT)));

    // The telephone order counts too.
    reject(prank);
    assertThat(shop.order("bob", pies(1, TONIGHT)).refusal()).isEqualTo(FULL);
  }

  @Test
  void all_portions_for_five_days_later_do_not_sell_a_dish_out_today() {
    frontEnd.cluster().raiseLevel();
    count(40);
    done(shop.order("ann", pies(40, IN_FIVE_DAYS)));

    assertThat(left()).isEqualTo(40);
    done(shop.order("bob", pies(40, TONIGHT)));
    assertThat(shop.order("cat", pies(1, TONIGHT)).refusal()).isEqualTo(SOLD_OUT);
  }

  @Test
  void portions_of_an_accepted_order_for_a_later_day_are_not_sold_again() {
    frontEnd.cluster().raiseLevel();
    count(40);
    String order = done(shop.order("ann", pies(30, IN_FIVE_DAYS))).path("id").asText();
    accept(order);

    assertThat(shop.order("bob", pies(11, TONIGHT)).refusal()).isEqualTo(SOLD_OUT);
    assertThat(shop.get("/menu").has("orderedAhead")).isFalse();
    assertThat(new ReservationAdjustments(frontEnd.cluster().states()).isAny()).isFalse();
    shop.setClock(MORNING_IN_FIVE_DAYS);
    assertThat(left()).isEqualTo(10);
  }

  @Test
  void an_accepted_order_for_a_later_day_gives_its_portions_back() {
    frontEnd.cluster().raiseLevel();
    count(40);
    String order = done(shop.order("ann", pies(30, IN_FIVE_DAYS))).path("id").asText();
    accept(order);

    done(shop.post("/v1/orders/" + order + "/cancel", "{\"reason\":\"No\"}", shop.owner()));
    adjustReservations();
    assertThat(left()).isEqualTo(40);
  }

  @Test
  void accepting_an_order_does_not_take_portions_that_the_count_of_its_day_has_left_out() {
    frontEnd.cluster().raiseLevel();
    count(40);
    String order = done(shop.order("ann", pies(30, IN_FIVE_DAYS))).path("id").asText();
    shop.setClock(MORNING_IN_FIVE_DAYS);
    count(7);

    accept(order);
    assertThat(left()).isEqualTo(7);
  }

  @Test
  void the_menu_says_how_many_portions_are_ordered_for_days_that_have_not_begun() {
    frontEnd.cluster().raiseLevel();
    count(40);
    done(shop.order("ann", pies(30, IN_FIVE_DAYS)));
    String last = done(shop.order("bob", pies(4, IN_SIX_DAYS))).path("id").asText();
    done(shop.order("cat", pies(40, TONIGHT)));

    assertThat(left()).isZero();
    assertThat(shop.get("/menu").at("/orderedAhead/" + pie).asInt()).isEqualTo(34);
    shop.setClock(MORNING_IN_FIVE_DAYS);
    assertThat(shop.get("/menu").at("/orderedAhead/" + pie).asInt()).isEqualTo(4);
    reject(last);
    assertThat(shop.get("/menu").has("orderedAhead")).isFalse();
  }

  @Test
  void orders_for_later_days_share_the_portions_and_give_them_back() {
    frontEnd.cluster().raiseLevel();
    count(40);
    String first = done(shop.order("ann", pies(30, IN_SIX_DAYS))).path("id").asText();

    assertThat(shop.quote("bob", pies(11, IN_FIVE_DAYS)).at("/issues/0/detail").asText())
        .isEqualTo("only 10 left");
    assertThat(shop.order("bob", pies(11, IN_FIVE_DAYS)).refusal()).isEqualTo(SOLD_OUT);
    count(40);
    reject(first);
    done(shop.order("bob", pies(40, IN_FIVE_DAYS)));
  }

  @Test
  void an_order_takes_its_portions_when_its_day_begins_whatever_was_counted_before() {
    frontEnd.cluster().raiseLevel();
    count(40);
    done(shop.order("ann", pies(30, IN_FIVE_DAYS)));
    count(35);

    shop.setClock("2027-01-20T03:59:00Z");
    assertThat(left()).isEqualTo(35);
    shop.setClock(MORNING_IN_FIVE_DAYS);
    assertThat(left()).isEqualTo(5);
    assertThat(shop.order("bob", pies(6, IN_FIVE_DAYS)).refusal()).isEqualTo(SOLD_OUT);
  }

  @Test
  void a_count_on_the_day_itself_is_what_is_left_to_sell() {
    frontEnd.cluster().raiseLevel();
    count(40);
    String order = done(shop.order("ann", pies(30, IN_FIVE_DAYS))).path("id").asText();
    shop.setClock(MORNING_IN_FIVE_DAYS);

    count(7);
    assertThat(left()).isEqualTo(7);
    reject(order);
    assertThat(left()).isEqualTo(7);
  }

  @Test
  void telephone_orders_take_their_portions_once_also_if_amended_or_placed_without_a_majority() {
    frontEnd.cluster().raiseLevel();
    count(40);
    String order = done(byTelephone(pies(1, IN_FIVE_DAYS))).path("id").asText();
    String more = "{\"lines\":[{\"itemId\":\"%s\",\"quantity\":2}]}".formatted(pie);
    done(shop.post("/v1/orders/" + order + "/amend", more, shop.owner()));
    frontEnd.cluster().loseMajority();
    done(byTelephone(pies(4, IN_FIVE_DAYS)));
    frontEnd.cluster().regainMajority();
    // The first round counts the order, and the second finds that it is accepted.
    adjustReservations();
    adjustReservations();

    assertThat(left()).isEqualTo(33);
    shop.setClock(MORNING_IN_FIVE_DAYS);
    assertThat(left()).isEqualTo(33);
  }

  @Test
  void on_the_waiting_day_orders_are_written_and_decided_as_by_the_previous_release() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);
    shop.put("/slots", "{'perQuarter':1}");
    count(40);
    done(shop.order("ann", pies(30, IN_FIVE_DAYS)));

    assertThat(left()).isEqualTo(10);
    assertThat(byTelephone(pies(1, IN_FIVE_DAYS)).refusal()).isEqualTo(FULL);
    assertThat(frontEnd.cluster().rows())
        .map(row -> new String(row.body().bytes(), StandardCharsets.UTF_8))
        .noneMatch(body -> body.contains("laterDay") || body.contains("promised"));
  }

  private ObjectNode pies(int quantity, String wantedAt) {
    ObjectNode basket = shop.basket(pie).put("wantedAt", wantedAt);
    basket.withObject("/lines/0").put("quantity", quantity);
    return basket;
  }

  private void count(int portions) {
    shop.put("/menu/items/" + pie + "/stock", "{'portions':" + portions + "}");
  }

  private int left() {
    return shop.get("/menu").findValue("portionsLeft").asInt();
  }

  private void accept(String orderId) {
    done(shop.post("/v1/orders/" + orderId + "/accept", "{}", shop.owner()));
    adjustReservations();
  }

  private void reject(String orderId) {
    done(shop.post("/v1/orders/" + orderId + "/reject", "{\"reason\":\"No\"}", shop.owner()));
    adjustReservations();
  }

  private void adjustReservations() {
    new ReservationAdjustments(frontEnd.cluster().states())
        .next()
        .forEach(frontEnd.cluster()::force);
  }

  private JsonNode quoteByTelephone(ObjectNode basket) {
    return done(
        frontEnd.post(
            "/v1/telephone-orders/quotes", basket.toString(), "Authorization", shop.owner()));
  }

  private HttpAnswer byTelephone(ObjectNode basket) {
    basket.putObject("deliverTo").put("name", "Ada").put("phone", "0191 334 2000");
    return shop.post("/v1/telephone-orders", basket.toString(), shop.owner());
  }
}
