package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A cook enters an order for a caller. */
class TelephoneOrderTest {
  private static final String ORDERS = "/v1/telephone-orders";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Shop shop;
  private String pie;
  private String cook;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    frontEnd.setClock(DayOfWeek.TUESDAY, "18:00");
    shop = new Shop(frontEnd);
    pie = shop.addDish("Pies", "Leek pie", 600);
    cook = frontEnd.bearer("kim", Role.CUSTOMER);
    frontEnd.cluster().force(new SetStaffRole(shop.id(), "kim", StaffRole.COOK));
  }

  private ObjectNode call(String service) {
    ObjectNode order = shop.basket(pie).put("service", service).put("note", "No salt");
    order
        .putObject("deliverTo")
        .put("name", "Ada")
        .put("line1", "1 North Road")
        .put("phone", "07700 900123");
    return order;
  }

  private HttpAnswer enter(ObjectNode order) {
    return shop.post(ORDERS, order.toString(), cook);
  }

  private HttpAnswer enter(ObjectNode order, String key) {
    return frontEnd.post(ORDERS, order.toString(), "Authorization", cook, "Idempotency-Key", key);
  }

  private List<String> ids(String path, String session) {
    List<String> ids = new ArrayList<>();
    Shop.done(frontEnd.get(path, "Authorization", session))
        .path("items")
        .forEach(order -> ids.add(order.path("id").asText()));
    return ids;
  }

  @Test
  void it_is_accepted_at_once_is_not_the_cooks_and_counts_in_the_takings() {
    JsonNode order = Shop.done(enter(call("COLLECTION")));
    JsonNode onTheBoard = shop.get("/orders").at("/items/0");
    assertThat(List.of(order, onTheBoard))
        .allSatisfy(
            shown -> {
              assertThat(shown.path("status").asText()).isEqualTo("ACCEPTED");
              assertThat(shown.path("byTelephone").asBoolean()).isTrue();
              assertThat(shown.path("answerBy").isNull()).isTrue();
            });
    assertThat(ids("/v1/orders", cook)).isEmpty();

    shop.work(order.path("id").asText(), "prepare", "ready", "collect");
    assertThat(shop.get("/takings").path("totalPence").asInt()).isEqualTo(600);
    assertThat(shop.get("/orders").path("items")).isEmpty();
    assertThat(Shop.done(shop.order("ann", shop.basket(pie))).has("byTelephone")).isFalse();
  }

  @Test
  void a_retry_is_the_same_order_and_another_request_is_no_retry() {
    String id = enter(call("COLLECTION"), "k").text("id");
    HttpAnswer again = enter(call("COLLECTION"), "k");
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.text("id")).isEqualTo(id);
    assertThat(enter(call("DELIVERY"), "k").refusal()).isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
    assertThat(shop.get("/orders").path("items")).hasSize(1);
  }

  @Test
  void it_needs_no_forced_update() {
    AtomicBoolean isDecided = new AtomicBoolean();
    frontEnd.cluster().beforeNextDecision(() -> isDecided.set(true));
    assertThat(enter(call("DELIVERY")).status()).isEqualTo(201);
    assertThat(isDecided).isFalse();
  }

  @Test
  void a_pause_and_the_minimum_are_named_but_stop_only_customers() {
    shop.put(
        "/terms",
        "{'minimumOrderPence':1500,'bands':[{'minimumAmountPence':1500,'feePence':250}]}");
    shop.put("/pause", "{'until':'" + Rfc3339.ofMillis(frontEnd.nowMillis() + 3_600_000) + "'}");
    ObjectNode basket = shop.basket(pie).put("service", "DELIVERY");
    JsonNode priced =
        Shop.done(frontEnd.post(ORDERS + "/quotes", basket.toString(), "Authorization", cook));
    assertThat(priced.path("waived").findValuesAsText("code"))
        .containsExactly("BELOW_MINIMUM", "CLOSED");
    assertThat(priced.at("/quote/deliveryFeePence").asInt()).isEqualTo(250);

    long total = priced.at("/quote/totalPence").asLong();
    assertThat(enter(call("DELIVERY").put("expectedTotalPence", total + 1)).refusal())
        .isEqualTo("409 PRICE_CHANGED");
    assertThat(enter(call("DELIVERY").put("expectedTotalPence", total)).status()).isEqualTo(201);
    assertThat(shop.order("ann", basket).refusal()).isEqualTo("422 NOT_ORDERABLE");
    shop.put("/menu/items/" + pie + "/availability", "{'inStock':false}");
    assertThat(enter(call("DELIVERY")).refusal()).isEqualTo("422 NOT_ORDERABLE");
  }

  @Test
  void couriers_are_offered_a_delivery_when_it_is_due_and_get_the_note_for_the_door() {
    String courier = frontEnd.bearer("cat", Role.COURIER);
    String now = enter(call("DELIVERY").put("doorNote", "Gate 12")).text("id");
    String later =
        enter(call("DELIVERY").put("wantedAt", Rfc3339.ofMillis(frontEnd.nowMillis() + 7_200_000)))
            .text("id");
    assertThat(ids("/v1/deliveries", courier)).containsExactly(now);
    assertThat(ids("/v1/restaurants/" + shop.id() + "/orders?status=later", cook))
        .containsExactly(later);
    Shop.done(shop.post("/v1/orders/" + now + "/claim", "{}", courier));
    assertThat(frontEnd.get("/v1/orders/" + now, "Authorization", courier).text("note"))
        .isEqualTo("Gate 12");

    frontEnd.skipMillis(7_000_000);
    assertThat(ids("/v1/deliveries", courier)).containsExactly(later);
  }

  @Test
  void a_vouchers_limit_for_each_customer_counts_callers_by_their_number() {
    Shop.done(
        shop.post(
            "/v1/restaurants/" + shop.id() + "/vouchers",
            "{\"code\":\"ONCE\",\"discountPence\":100,\"limit\":10,\"limitPerCustomer\":1}",
            shop.owner()));
    ObjectNode order = call("COLLECTION").put("voucher", "once");
    assertThat(enter(order).text("status")).isEqualTo("ACCEPTED");
    order.withObject("/deliverTo").put("phone", "+44 7700 900123");
    assertThat(enter(order).refusal()).isEqualTo("409 VOUCHER_USED_UP");
    order.withObject("/deliverTo").put("phone", "07700 900456");
    assertThat(enter(order).status()).isEqualTo(201);
  }

  @Test
  void it_needs_a_name_and_somebody_of_this_kitchen() {
    assertThat(enter(shop.basket(pie)).refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(enter(call("COLLECTION").put("restaurantId", FakeCluster.RESTAURANT)).refusal())
        .isEqualTo("403 NOT_ALLOWED");
  }
}
