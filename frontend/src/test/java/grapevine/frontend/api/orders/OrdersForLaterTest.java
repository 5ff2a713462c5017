package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Orders that the customer wants at a certain time, up to two weeks ahead. */
class OrdersForLaterTest {
  private static final String SLOTS = "/v1/restaurants/vine/slots";
  private static final long DAY = 86_400_000;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private String owner;
  private String customer;

  @BeforeEach
  void signUp() {
    owner = frontEnd.bearer("owner", Role.RESTAURANT);
    customer = frontEnd.bearer("ann", Role.CUSTOMER);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
  }

  @Test
  void an_order_for_tomorrow_waits_in_a_list_of_its_own_until_it_has_to_be_cooked() {
    String tomorrow = firstSlot(1);
    HttpAnswer placed = order("k1", tomorrow);
    assertThat(placed.status()).isEqualTo(201);
    assertThat(placed.text("wantedAt")).isEqualTo(tomorrow);
    assertThat(placed.json().at("/arrival/from").asText()).isEqualTo(tomorrow);
    assertThat(count("open")).isZero();
    assertThat(count("later")).isEqualTo(1);
    frontEnd.setClock(Rfc3339.toMillis(tomorrow) - 45 * 60_000);
    owner = frontEnd.bearer("owner", Role.RESTAURANT); // the session of yesterday has expired
    assertThat(count("open")).isEqualTo(1);
    assertThat(count("later")).isZero();
  }

  @Test
  void an_order_that_was_accepted_early_is_offered_to_couriers_when_it_is_due() {
    String tomorrow = firstSlot(1);
    HttpAnswer placed = order("k1", tomorrow);
    String ready = Rfc3339.ofMillis(Rfc3339.toMillis(tomorrow) + 3_600_000);
    String accept = "{\"readyAt\":\"" + ready + "\"}";
    HttpAnswer accepted =
        frontEnd.post(
            placed.header("Location") + "/accept",
            accept,
            "Idempotency-Key",
            "a",
            "Authorization",
            owner);
    assertThat(accepted.json().at("/arrival/from").asText()).as("late").isEqualTo(ready);
    assertThat(offered()).isZero();
    frontEnd.setClock(Rfc3339.toMillis(tomorrow) - 45 * 60_000);
    assertThat(offered()).isEqualTo(1);
  }

  private int offered() {
    String courier = frontEnd.bearer("rider", Role.COURIER);
    return frontEnd.get("/v1/deliveries", "Authorization", courier).json().path("items").size();
  }

  @Test
  void the_last_place_of_a_quarter_is_sold_once_and_the_next_ones_are_offered() {
    HttpAnswer limited = frontEnd.put(SLOTS, "{\"perQuarter\":1}", "Authorization", owner);
    assertThat(limited.json().path("perQuarter").asInt()).isEqualTo(1);
    String wanted = firstSlot(1);
    assertThat(order("k1", wanted).status()).isEqualTo(201);
    HttpAnswer refused = order("k2", wanted);
    assertThat(refused.refusal()).isEqualTo("409 QUARTER_FULL");
    JsonNode next = refused.json().path("slots");
    assertThat(next).hasSize(4);
    String offered = next.path(0).path("at").asText();
    assertThat(Rfc3339.toMillis(offered)).isEqualTo(Rfc3339.toMillis(wanted) + 900_000);
    assertThat(order("k3", offered).status()).isEqualTo(201);
    assertThat(order("k1", wanted).status()).as("a retry").isEqualTo(200);
    assertThat(firstSlot(1)).isGreaterThan(offered);
  }

  @Test
  void a_time_that_is_not_possible_is_an_issue_of_the_quote() {
    long now = frontEnd.nowMillis();
    assertThat(issue(Rfc3339.ofMillis(now + 60_000))).isEqualTo("TOO_SOON");
    assertThat(issue(Rfc3339.ofMillis(now + 15 * DAY))).isEqualTo("TOO_FAR_AHEAD");
    assertThat(order("k", "soon").refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(frontEnd.get(SLOTS + "?date=soon").refusal()).isEqualTo("400 PARAMETER_INVALID");
  }

  @Test
  void only_its_owner_and_operators_limit_a_restaurants_orders() {
    String other = frontEnd.bearer("a-other", Role.RESTAURANT);
    assertThat(frontEnd.put(SLOTS, "{\"perQuarter\":1}", "Authorization", other).refusal())
        .isEqualTo("403 NOT_ALLOWED");
    assertThat(frontEnd.put(SLOTS, "{\"perQuarter\":-1}", "Authorization", owner).refusal())
        .isEqualTo("400 FIELD_INVALID");
  }

  private String issue(String wantedAt) {
    String quote = Basket.quote("chana", "1");
    String body = quote.substring(0, quote.length() - 1) + ",\"wantedAt\":\"" + wantedAt + "\"}";
    return frontEnd.post("/v1/quotes", body).json().at("/issues/0/code").asText();
  }

  private String firstSlot(int daysAhead) {
    String date = Rfc3339.ofMillis(frontEnd.nowMillis() + daysAhead * DAY).substring(0, 10);
    HttpAnswer day = frontEnd.get(SLOTS + "?postcode=DH13LE&date=" + date);
    return day.json().at("/slots/0/at").asText();
  }

  private HttpAnswer order(String key, String wantedAt) {
    String body = Basket.order("\"wantedAt\":\"" + wantedAt + "\"");
    return frontEnd.post("/v1/orders", body, "Idempotency-Key", key, "Authorization", customer);
  }

  private int count(String status) {
    return frontEnd
        .get("/v1/restaurants/vine/orders?status=" + status, "Authorization", owner)
        .json()
        .path("items")
        .size();
  }
}
