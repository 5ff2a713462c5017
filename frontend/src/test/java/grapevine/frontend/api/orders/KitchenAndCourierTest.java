package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderStatus;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The commands of restaurants and couriers for an order, and what its customer sees. */
class KitchenAndCourierTest {
  private static final Duration SOON = Duration.ofMinutes(25);

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private String owner;
  private String courier;
  private String guest;
  private String id;
  private String path;
  private int keys;

  @BeforeEach
  void place() {
    owner = frontEnd.bearer("owner", Role.RESTAURANT);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    courier = frontEnd.bearer("courier", Role.COURIER);
    HttpAnswer placed = frontEnd.post("/v1/orders", Basket.order(), "Idempotency-Key", "k1");
    guest = placed.header("Grapevine-Guest");
    id = placed.text("id");
    path = placed.header("Location");
  }

  @Test
  void a_delivery_goes_from_the_kitchen_to_the_door() {
    assertThat(command(owner, "accept", "{}").text("status")).isEqualTo("ACCEPTED");
    assertThat(command(owner, "prepare", "").text("status")).isEqualTo("PREPARING");
    assertThat(command(owner, "ready", "").text("status")).isEqualTo("READY");
    assertThat(command(courier, "pick-up", "").refusal())
        .as("not claimed yet")
        .isEqualTo("404 ORDER_UNKNOWN");
    assertThat(command(courier, "claim", "").status()).isEqualTo(200);
    assertThat(command(courier, "pick-up", "").text("status")).isEqualTo("OUT_FOR_DELIVERY");
    assertThat(command(owner, "deliver", "").refusal()).isEqualTo("403 NOT_ALLOWED");
    assertThat(command(courier, "deliver", "").text("status")).isEqualTo("COMPLETED");
    assertThat(command(courier, "deliver", "").status()).as("again").isEqualTo(200);

    HttpAnswer seen = frontEnd.get(path, "Grapevine-Guest", guest);
    assertThat(seen.text("courier")).isEqualTo("courier");
    assertThat(seen.json().path("events").findValuesAsText("by"))
        .containsExactly(
            "customer", "restaurant", "restaurant", "restaurant", "courier", "courier");
    assertThat(frontEnd.get(path, "Authorization", courier).text("id")).isEqualTo(id);
  }

  /** The kitchen has called the courier, and the phone is faster than gossip. */
  @Test
  void a_step_waits_for_news_that_its_sender_has_already_heard() {
    assertThat(command(courier, "claim", "").status()).isEqualTo(200);
    frontEnd.cluster().moveSoon(id, OrderStatus.READY);
    assertThat(command(courier, "pick-up", "").text("status")).isEqualTo("OUT_FOR_DELIVERY");
  }

  @Test
  void an_order_has_the_same_number_for_everybody() {
    String number = OrderNumber.of(id);
    assertThat(frontEnd.get(path, "Grapevine-Guest", guest).text("number")).isEqualTo(number);
    assertThat(command(owner, "accept", "{}").text("number")).isEqualTo(number);
    HttpAnswer offered = frontEnd.get("/v1/deliveries", "Authorization", courier);
    assertThat(offered.json().at("/items/0/number").asText()).isEqualTo(number);
  }

  @Test
  void a_kitchen_is_told_until_when_to_answer_and_who_has_an_allergy() {
    long placedAt = Rfc3339.toMillis(frontEnd.get(path, "Authorization", owner).text("placedAt"));
    HttpAnswer seen = frontEnd.get(path, "Authorization", owner);
    assertThat(Rfc3339.toMillis(seen.text("answerBy")) - placedAt)
        .isEqualTo(Duration.ofMinutes(10).toMillis());
    assertThat(seen.json().path("mentionsAllergy").asBoolean(true)).isFalse();
    assertThat(command(owner, "accept", "{}").json().path("answerBy").isNull()).isTrue();
    for (String text : new String[] {"Ring twice", "I am allergic to milk"}) {
      frontEnd.post(
          path + "/messages",
          "{\"text\":\"" + text + "\"}",
          "Idempotency-Key",
          "said" + ++keys,
          "Grapevine-Guest",
          guest);
    }
    HttpAnswer said = frontEnd.get(path + "/messages", "Authorization", owner);
    assertThat(said.json().findValuesAsText("mentionsAllergy")).containsExactly("false", "true");
  }

  @Test
  void an_allergy_in_the_note_for_a_dish_counts_too() {
    String order = Basket.order().replace("\"choices\":[]", "\"choices\":[],\"note\":\"Nut free\"");
    HttpAnswer placed = frontEnd.post("/v1/orders", order, "Idempotency-Key", "dish");
    assertThat(placed.json().path("mentionsAllergy").asBoolean()).isTrue();
  }

  @Test
  void an_order_does_not_exist_for_people_who_have_no_part_in_it() {
    String rival = frontEnd.bearer("rival", Role.RESTAURANT);
    assertThat(command(rival, "accept", "{}").refusal()).isEqualTo("404 ORDER_UNKNOWN");
    assertThat(frontEnd.get(path, "Authorization", rival).refusal()).isEqualTo("404 ORDER_UNKNOWN");
    assertThat(command(courier, "accept", "{}").refusal()).isEqualTo("404 ORDER_UNKNOWN");
    String impostor = frontEnd.bearer("impostor", Role.CUSTOMER);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "impostor");
    assertThat(command(impostor, "accept", "{}").refusal()).isEqualTo("404 ORDER_UNKNOWN");
  }

  @Test
  void an_operator_can_see_and_cancel_every_order_with_a_reason_but_not_do_others_work() {
    String operator = frontEnd.bearer("op", Role.OPERATOR);
    assertThat(frontEnd.get(path, "Authorization", operator).text("id")).isEqualTo(id);
    assertThat(command(operator, "accept", "{}").refusal()).isEqualTo("403 NOT_ALLOWED");
    frontEnd.cluster().move(id, OrderStatus.OUT_FOR_DELIVERY);
    assertThat(command(operator, "cancel", "{}").text("pointer")).isEqualTo("/reason");
    HttpAnswer cancelled = command(operator, "cancel", "{\"reason\":\"Flood\"}");
    assertThat(cancelled.text("status")).isEqualTo("CANCELLED");
    HttpAnswer seen = frontEnd.get(path, "Grapevine-Guest", guest);
    assertThat(seen.json().path("events").findValuesAsText("by")).endsWith("operator");
    assertThat(seen.json().path("events").findValuesAsText("reason")).containsExactly("Flood");
  }

  @Test
  void a_step_before_its_turn_is_refused_as_too_early() {
    HttpAnswer refused = command(owner, "ready", "");
    assertThat(refused.refusal()).isEqualTo("409 ILLEGAL_MOVE");
    assertThat(refused.text("detail"))
        .isEqualTo(
            "It is too early for this step. The order is PLACED, and has to be PREPARING first.");
  }

  @Test
  void the_customer_sees_why_an_order_was_rejected() {
    assertThat(command(owner, "reject", "{}").refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(command(owner, "reject", "{\"reason\":\" \"}").text("pointer")).isEqualTo("/reason");
    assertThat(command(owner, "reject", "{\"reason\":\"The oven broke\"}").text("status"))
        .isEqualTo("REJECTED");
    HttpAnswer seen = frontEnd.get(path, "Grapevine-Guest", guest);
    assertThat(seen.json().at("/events/1/reason").asText()).isEqualTo("The oven broke");
    assertThat(seen.json().at("/events/0").has("reason")).isFalse();
    assertThat(command(owner, "accept", "{}").refusal()).isEqualTo("409 ILLEGAL_MOVE");
  }

  @Test
  void a_delay_replaces_the_time_when_the_order_is_ready() {
    HttpAnswer accepted = command(owner, "accept", readyIn(SOON));
    String first = accepted.text("readyAt");
    assertThat(first).isNotBlank();
    HttpAnswer delayed = command(owner, "delay", readyIn(SOON.multipliedBy(2)));
    assertThat(delayed.text("status")).isEqualTo("ACCEPTED");
    assertThat(delayed.text("readyAt")).isGreaterThan(first);
    assertThat(delayed.json().at("/events/2/status").asText()).isEqualTo("DELAYED");

    String same = "{\"readyAt\":\"" + delayed.text("readyAt") + "\"}";
    assertThat(command(owner, "delay", same).json().path("events")).hasSize(3);
    frontEnd.cluster().move(id, OrderStatus.READY);
    assertThat(command(owner, "delay", readyIn(SOON)).refusal()).isEqualTo("409 ILLEGAL_MOVE");
    HttpAnswer seen = frontEnd.get(path, "Grapevine-Guest", guest);
    assertThat(seen.text("readyAt")).isEqualTo(delayed.text("readyAt"));
  }

  @Test
  void the_time_must_be_within_the_next_four_hours() {
    Duration limit = Duration.ofHours(4);
    for (Duration wrong : new Duration[] {SOON.negated(), limit.plusMinutes(1)}) {
      HttpAnswer refused = command(owner, "accept", readyIn(wrong));
      assertThat(refused.refusal()).isEqualTo("400 FIELD_INVALID");
      assertThat(refused.text("pointer")).isEqualTo("/readyAt");
    }
    for (String wrong : new String[] {"\"soon\"", "\"2026-11-21\"", "17"}) {
      assertThat(command(owner, "accept", "{\"readyAt\":" + wrong + "}").refusal())
          .isEqualTo("400 FIELD_INVALID");
    }
    assertThat(command(owner, "delay", "{}").refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(command(owner, "prepare", readyIn(SOON)).refusal()).isEqualTo("400 UNKNOWN_FIELD");
    assertThat(command(owner, "accept", readyIn(limit.minusMinutes(1))).status()).isEqualTo(200);
  }

  @Test
  void a_retry_succeeds_even_if_its_time_has_passed() {
    String body = readyIn(SOON);
    assertThat(command(owner, "accept", body).status()).isEqualTo(200);
    frontEnd.skipMillis(SOON.multipliedBy(2).toMillis());
    HttpAnswer again = command(owner, "accept", body);
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json().path("events")).hasSize(2);
  }

  @Test
  void an_owner_who_ordered_there_cancels_as_a_customer_until_the_kitchen_has_started() {
    HttpAnswer own =
        frontEnd.post(
            "/v1/orders", Basket.order(), "Idempotency-Key", "own", "Authorization", owner);
    path = own.header("Location");
    frontEnd.cluster().move(own.text("id"), OrderStatus.PREPARING);
    HttpAnswer cancelled = command(owner, "cancel", "{}");
    assertThat(cancelled.text("status")).isEqualTo("CANCELLED");
    assertThat(cancelled.json().at("/events/3/status").asText()).isEqualTo("CANCELLED");
    assertThat(cancelled.json().at("/events/3/by").asText()).isEqualTo("restaurant");

    own =
        frontEnd.post(
            "/v1/orders", Basket.order(), "Idempotency-Key", "own2", "Authorization", owner);
    path = own.header("Location");
    assertThat(command(owner, "cancel", "{}").json().at("/events/1/by").asText())
        .isEqualTo("customer");
  }

  @Test
  void a_restaurant_can_list_only_its_own_orders() {
    String inbox = "/v1/restaurants/" + FakeCluster.RESTAURANT + "/orders";
    assertThat(frontEnd.get(inbox, "Authorization", owner).json().at("/items/0/id").asText())
        .isEqualTo(id);
    command(owner, "reject", "{\"reason\":\"closed\"}");
    assertThat(frontEnd.get(inbox, "Authorization", owner).json().path("items")).isEmpty();
    HttpAnswer all = frontEnd.get(inbox + "?status=all&limit=5", "Authorization", owner);
    assertThat(all.json().path("items")).hasSize(1);

    assertThat(frontEnd.get(inbox).refusal()).isEqualTo("401 LOGIN_REQUIRED");
    assertThat(frontEnd.get(inbox, "Authorization", courier).refusal())
        .isEqualTo("403 NOT_ALLOWED");
    assertThat(frontEnd.get(inbox + "?status=old", "Authorization", owner).refusal())
        .isEqualTo("400 PARAMETER_INVALID");
  }

  @Test
  void a_courier_lists_available_and_claimed_deliveries() {
    command(owner, "accept", "{}");
    HttpAnswer offered = frontEnd.get("/v1/deliveries?limit=5", "Authorization", courier);
    assertThat(offered.json().at("/items/0/id").asText()).isEqualTo(id);
    String mine = "/v1/deliveries?mine=true";
    assertThat(frontEnd.get(mine, "Authorization", courier).json().path("items")).isEmpty();
    command(courier, "claim", "");
    assertThat(frontEnd.get(mine, "Authorization", courier).json().path("items")).hasSize(1);
    assertThat(frontEnd.get("/v1/deliveries", "Authorization", courier).json().path("items"))
        .isEmpty();

    assertThat(frontEnd.get("/v1/deliveries").refusal()).isEqualTo("401 LOGIN_REQUIRED");
    assertThat(frontEnd.get("/v1/deliveries", "Authorization", owner).refusal())
        .isEqualTo("403 NOT_ALLOWED");
    assertThat(frontEnd.get(mine + "&restaurantId=vine", "Authorization", courier).refusal())
        .isEqualTo("400 PARAMETER_INVALID");
  }

  private String readyIn(Duration duration) {
    long readyAt = frontEnd.nowMillis() + duration.toMillis();
    return "{\"readyAt\":\"" + Rfc3339.ofMillis(readyAt) + "\"}";
  }

  private HttpAnswer command(String bearer, String command, String body) {
    return frontEnd.post(
        path + "/" + command, body, "Idempotency-Key", "key" + ++keys, "Authorization", bearer);
  }
}
