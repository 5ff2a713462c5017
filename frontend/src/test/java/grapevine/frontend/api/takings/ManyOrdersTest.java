package grapevine.frontend.api.takings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.orders.PastOrders;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PlaceOrder;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Lookups, searches and reports of a restaurant with more orders than one query reads. */
@NullMarked
class ManyOrdersTest {
  private static final String RESTAURANT = "/v1/restaurants/" + FakeCluster.RESTAURANT;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private String[] owner;
  private String first;

  @BeforeEach
  void placeFirstOrder() {
    owner = new String[] {"Authorization", frontEnd.bearer("owner", Role.RESTAURANT)};
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    String order = Basket.order("\"note\":\"\"").replace("07700 900123", "+44 191 334-2000");
    first = frontEnd.post("/v1/orders", order, "Idempotency-Key", "first").text("id");
  }

  @Test
  void one_request_finds_an_online_order_behind_any_number_of_newer_ones() {
    frontEnd.cluster().raiseLevel();
    placeOthers(PastOrders.SEARCHED_MAX + 1);

    String caller =
        "{\"restaurantId\":\"%s\",\"phone\":\"0191 334 2000\"}".formatted(FakeCluster.RESTAURANT);
    JsonNode known = frontEnd.post("/v1/telephone-orders/callers", caller, owner).json();
    assertThat(known.at("/lastOrder/id").asText()).isEqualTo(first);
    assertThat(known.has("incomplete")).isFalse();
    for (String text : List.of("01913342000", "2000", OrderNumber.of(first).replace(" ", ""))) {
      JsonNode found = frontEnd.get(RESTAURANT + "/orders/search?q=" + text, owner).json();
      assertThat(found.path("items").findValuesAsText("id")).as(text).contains(first);
    }
  }

  @Test
  void a_lookup_without_the_index_says_so_if_it_has_not_searched_all_orders() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);
    String caller =
        "{\"restaurantId\":\"%s\",\"phone\":\"0191 334 2999\"}".formatted(FakeCluster.RESTAURANT);
    assertThat(frontEnd.post("/v1/telephone-orders/callers", caller, owner).json()).isEmpty();

    placeOthers(PastOrders.SEARCHED_MAX);

    assertThat(frontEnd.post("/v1/telephone-orders/callers", caller, owner).json())
        .hasToString("{\"incomplete\":true}");
  }

  @Test
  void a_report_that_takes_several_steps_is_the_same_as_on_the_waiting_day() {
    placeOthers(700);
    frontEnd.cluster().move(first, OrderStatus.COMPLETED);
    JsonNode inOneStep = frontEnd.get(RESTAURANT + "/takings", owner).json();

    frontEnd.cluster().raiseLevel();
    JsonNode inSteps = frontEnd.get(RESTAURANT + "/takings", owner).json();

    assertThat(inSteps).isEqualTo(inOneStep);
    assertThat(inSteps.path("open").asInt()).isEqualTo(700);
    assertThat(inSteps.path("orders").asInt()).isEqualTo(1);
  }

  /** Copies of the first order, a little later and with another number. */
  private void placeOthers(int count) {
    PlaceOrder placed =
        frontEnd.cluster().rows().stream()
            .flatMap(row -> row.as(PlaceOrder.class).stream())
            .findFirst()
            .orElseThrow();
    ObjectNode json = Json.mapper().valueToTree(placed);
    json.remove(List.of("timing", "source"));
    json.withObjectProperty("deliverTo").put("phone", "07700 900123");
    for (int n = 1; n <= count; n++) {
      Hash128 id = DerivedIds.callId("other", "k" + n);
      json.put("orderId", DerivedIds.orderId(id))
          .put("placedAtMillis", placed.placedAtMillis() + n);
      frontEnd.cluster().make(id.toCallId(), Json.readOwn(Json.bytes(json), PlaceOrder.class));
    }
  }
}
