package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The kitchen takes dishes off an order that it has accepted. Two were ordered, for 850 each. */
class ShortenedOrderTest {
  private static final String ONE_LEFT =
      "{\"lines\":[{\"line\":0,\"quantity\":1}],\"reason\":\"The last one\"}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private String owner;
  private String customer;
  private String path;
  private String id;
  private int keys;

  @BeforeEach
  void place() {
    owner = frontEnd.bearer("owner", Role.RESTAURANT);
    customer = frontEnd.bearer("ann", Role.CUSTOMER);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    String order = Basket.order().replace("\"choices\":[]", "\"note\":\"No onions\"");
    HttpAnswer placed =
        frontEnd.post("/v1/orders", order, "Idempotency-Key", "k", "Authorization", customer);
    path = placed.header("Location");
    id = placed.text("id");
  }

  @Test
  void the_customer_sees_what_was_taken_off_and_the_new_total() {
    JsonNode before = frontEnd.get(path, "Authorization", customer).json();
    assertThat(before.at("/lines/0/note").asText()).isEqualTo("No onions");
    assertThat(command(owner, "shorten", ONE_LEFT).text("detail")).contains("too early");
    command(owner, "accept", "");
    HttpAnswer shorter = command(owner, "shorten", ONE_LEFT);
    assertThat(shorter.status()).isEqualTo(200);
    JsonNode seen = frontEnd.get(path, "Authorization", customer).json();
    for (JsonNode order : new JsonNode[] {shorter.json(), seen}) {
      assertThat(order.at("/lines/0/quantity").asInt()).isEqualTo(1);
      assertThat(order.at("/lines/0/ordered").asInt()).isEqualTo(2);
      assertThat(order.path("totalPence").asInt())
          .isEqualTo(before.path("totalPence").asInt() - 850);
      assertThat(order.at("/events/2/status").asText()).isEqualTo("SHORTENED");
      assertThat(order.at("/events/2/reason").asText()).isEqualTo("The last one");
    }
    assertThat(command(owner, "shorten", ONE_LEFT).json().path("events")).hasSize(3);
  }

  @Test
  void the_customer_may_cancel_a_shortened_order_although_the_kitchen_has_started() {
    frontEnd.cluster().move(id, OrderStatus.PREPARING);
    assertThat(command(customer, "cancel", "").refusal()).isEqualTo("409 TOO_LATE_TO_CANCEL");
    command(owner, "shorten", ONE_LEFT);
    assertThat(command(customer, "cancel", "").text("status")).isEqualTo("CANCELLED");
    assertThat(command(customer, "cancel", "").status()).as("again").isEqualTo(200);
    assertThat(frontEnd.get(path, "Authorization", owner).text("status")).isEqualTo("CANCELLED");
  }

  @Test
  void what_makes_no_sense_is_refused_with_a_way_out() {
    command(owner, "accept", "");
    String none = ONE_LEFT.replace("\"quantity\":1", "\"quantity\":0");
    assertThat(command(owner, "shorten", none).text("detail")).contains("Cancel the order instead");
    assertThat(command(owner, "shorten", ONE_LEFT.replace("\"line\":0", "\"line\":1")).refusal())
        .isEqualTo("400 FIELD_INVALID");
    assertThat(command(owner, "shorten", "{\"lines\":[]}").refusal())
        .isEqualTo("400 FIELD_INVALID");
    assertThat(command(customer, "shorten", ONE_LEFT).refusal()).isEqualTo("403 NOT_ALLOWED");
    frontEnd.cluster().move(id, OrderStatus.COMPLETED);
    assertThat(command(owner, "shorten", ONE_LEFT).refusal()).isEqualTo("409 ILLEGAL_MOVE");
  }

  @Test
  void a_ready_order_can_lose_a_dish() {
    frontEnd.cluster().move(id, OrderStatus.READY);

    assertThat(command(owner, "shorten", ONE_LEFT).text("status")).isEqualTo("READY");
  }

  @Test
  void a_note_for_a_dish_has_at_most_200_characters() {
    String note = "\"choices\":[],\"note\":\"" + "x".repeat(201) + "\"";
    HttpAnswer refused =
        frontEnd.post("/v1/quotes", Basket.quote("chana", "1").replace("\"choices\":[]", note));
    assertThat(refused.refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(refused.text("pointer")).isEqualTo("/lines/0/note");
  }

  private HttpAnswer command(String bearer, String command, String body) {
    return frontEnd.post(
        path + "/" + command, body, "Idempotency-Key", "key" + ++keys, "Authorization", bearer);
  }
}
