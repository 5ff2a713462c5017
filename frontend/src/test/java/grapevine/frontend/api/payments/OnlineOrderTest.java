package grapevine.frontend.api.payments;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.PaymentMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import okhttp3.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An order that is paid online, as each of those who have a part in it sees it. */
class OnlineOrderTest {
  private static final String ALL_ORDERS = "/v1/restaurants/vine/orders?status=all";
  private static final String CASH = "{'method':'CASH'}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private OnlinePayments payments;
  private Person ann;
  private Person owner;
  private Person operator;
  private Person courier;

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd);
    frontEnd.cluster().reportAllChanges();
    ann = Person.guest(frontEnd);
    owner = Person.account(frontEnd, "owner", Role.RESTAURANT);
    operator = Person.account(frontEnd, "boss", Role.OPERATOR);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    courier = Person.account(frontEnd, "cat", Role.COURIER);
  }

  @Test
  void the_customers_stream_shows_each_change_of_the_book() throws IOException {
    JsonNode placed = done(ann.post("/v1/orders", OnlinePayments.order(PaymentMethod.ONLINE)));
    String id = placed.path("id").asText();
    assertThat(money(placed)).isEqualTo("AWAITING_PAYMENT UNPAID, not paid, collect 0");

    try (Response stream = ann.watch("order:" + id)) {
      payments.run();
      assertThat(await(stream, "url").at("/payment/url").asText())
          .isEqualTo(payments.statement(id).url());
      payments.provider().pay(payments.statement(id).checkoutId());
      done(ann.ask(path(id) + "/payment/check", "{}"));
      payments.run();
      assertThat(money(await(stream, "HELD"))).isEqualTo("PLACED HELD, paid, collect 0");
      owner.work(id, "accept", "prepare", "ready");
      payments.run();
      assertThat(money(await(stream, "TAKEN"))).isEqualTo("READY TAKEN, paid, collect 0");
    }
  }

  @Test
  void only_its_customer_sees_an_unpaid_order_also_after_its_end() throws IOException {
    String waiting = payments.waiting(ann);
    String cancelled = payments.waiting(ann);
    assertThat(ann.work(cancelled, "cancel").path("payment").has("url")).isFalse();
    payments.run();

    assertThat(ann.ids("/v1/orders")).containsExactly(cancelled, waiting);
    for (String id : List.of(waiting, cancelled)) {
      for (Person other : List.of(owner, operator, courier)) {
        assertThat(
                List.of(
                    other.get(path(id)),
                    other.get(path(id) + "/messages"),
                    other.get("/v1/events?watch=order:" + id),
                    other.command(id, "accept"),
                    other.post(path(id) + "/cancel", "{'reason':'No'}")))
            .extracting(HttpAnswer::refusal)
            .containsOnly("404 ORDER_UNKNOWN");
      }
      assertThat(courier.command(id, "claim").refusal()).isEqualTo("404 ORDER_UNKNOWN");
      assertThat(operator.get("/v1/office/orders?q=" + id).json().toString()).doesNotContain(id);
    }
    assertThat(owner.ids(ALL_ORDERS)).isEmpty();
    assertThat(owner.ids("/v1/restaurants/vine/orders")).isEmpty();
    assertThat(operator.ids("/v1/office/orders?q=Ann")).isEmpty();
    assertThat(owner.ids("/v1/restaurants/vine/orders/search?q=Ann")).isEmpty();
    String[] session = {"Authorization", frontEnd.bearer("owner", Role.RESTAURANT)};
    try (Response file = frontEnd.stream("/v1/restaurants/vine/orders/export", session)) {
      assertThat(file.code()).isEqualTo(200);
      assertThat(file.body().string().lines()).as("only the heading").hasSize(1);
    }
    try (Response stream =
        frontEnd.stream("/v1/restaurants/vine/orders/events?status=all", session)) {
      assertThat(StreamedEvent.next(stream).data().toString()).doesNotContain(waiting, cancelled);
    }
  }

  @Test
  void pages_of_all_orders_are_full_although_unpaid_ones_lie_between() {
    List<String> shown = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      shown.add(0, payments.held(ann));
      payments.waiting(ann);
      payments.waiting(ann);
    }
    String cursor = owner.get(ALL_ORDERS + "&limit=2").text("nextCursor");
    assertThat(owner.ids(ALL_ORDERS + "&limit=2")).isEqualTo(shown.subList(0, 2));
    assertThat(owner.ids(ALL_ORDERS + "&limit=2&cursor=" + cursor)).isEqualTo(shown.subList(2, 3));
  }

  @Test
  @Tag("slow")
  void a_page_ends_early_before_very_many_unpaid_orders_and_its_cursor_goes_on() {
    String held = payments.held(ann);
    for (int i = 0; i < 202; i++) {
      done(ann.post("/v1/orders", OnlinePayments.order(PaymentMethod.ONLINE)));
    }
    JsonNode page = done(owner.get(ALL_ORDERS + "&limit=1"));
    assertThat(page.path("items")).isEmpty();
    assertThat(owner.ids(ALL_ORDERS + "&limit=1&cursor=" + page.path("nextCursor").asText()))
        .containsExactly(held);
  }

  @Test
  void paying_at_the_door_needs_no_majority_and_may_be_repeated() {
    String id = payments.waiting(ann);
    done(owner.put("/v1/restaurants/vine/payments", "{'methods':['CASH','ONLINE']}"));
    frontEnd.cluster().loseMajority();

    assertThat(ann.post(path(id) + "/pay-at-door", "{'method':'CARD_AT_DOOR'}").refusal())
        .isEqualTo("409 PAYMENT_METHOD_REFUSED");
    done(ann.post(path(id) + "/pay-at-door", CASH));
    JsonNode again = done(ann.post(path(id) + "/pay-at-door", CASH));

    assertThat(money(again)).isEqualTo("PLACED UNPAID, not paid, collect 2035");
    assertThat(again.path("events")).hasSize(2);
    assertThat(owner.ids("/v1/restaurants/vine/orders")).containsExactly(id);
  }

  @Test
  void it_is_too_late_for_the_door_after_a_hold_and_after_the_end() {
    String held = payments.held(ann);
    assertThat(ann.post(path(held) + "/pay-at-door", CASH).text("detail"))
        .contains("already been paid online");

    String late = payments.waiting(ann);
    frontEnd.skipMillis(CheckoutParameters.PAY_MILLIS_MAX);
    payments.run();
    HttpAnswer refused = ann.post(path(late) + "/pay-at-door", CASH);
    assertThat(refused.refusal()).isEqualTo("409 ILLEGAL_MOVE");
    assertThat(refused.text("orderStatus")).isEqualTo("EXPIRED");
  }

  @Test
  void a_customer_cannot_make_the_cluster_ask_without_bound() {
    String id = payments.waiting(ann);
    assertThat(asked(id, 10)).isEqualTo(3);
    frontEnd.setClock(frontEnd.nowMillis() + 15_000);
    payments.run();
    assertThat(asked(id, 1)).isOne();
    assertThat(asked(payments.held(ann), 1)).isZero();
  }

  @Test
  void a_hold_that_lapses_before_the_door_is_collected_there() {
    String id = payments.held(ann);
    lapse(id);
    owner.work(id, "accept", "prepare", "ready");
    assertThat(money(courier.work(id, "claim", "pick-up")))
        .isEqualTo("OUT_FOR_DELIVERY RELEASED, not paid, collect 2035");
    assertThat(money(courier.work(id, "deliver")))
        .isEqualTo("COMPLETED RELEASED, paid, collect 2035");
  }

  @Test
  void food_that_was_handed_over_as_paid_is_unpaid_and_nobody_has_to_hand_it_in() {
    String id = payments.held(ann);
    owner.work(id, "accept", "prepare", "ready");
    courier.work(id, "claim", "pick-up", "deliver");
    lapse(id);

    JsonNode order = done(owner.get(path(id)));
    assertThat(money(order)).isEqualTo("COMPLETED RELEASED, not paid, collect 0");
    assertThat(order.path("unpaidPence").asLong()).isEqualTo(2035);
  }

  private int asked(String id, int checks) {
    int tries = 0;
    for (int i = 0; i < checks; i++) {
      done(ann.ask(path(id) + "/payment/check", "{}"));
      tries += payments.run();
    }
    return tries;
  }

  private void lapse(String id) {
    payments.provider().lapse(payments.statement(id).checkoutId());
    payments.ask(id);
  }

  /** The next order in the stream whose payment has this word. */
  private static JsonNode await(Response stream, String word) throws IOException {
    JsonNode order;
    do {
      order = StreamedEvent.next(stream).data().findParent("payment");
    } while (!order.path("payment").toString().contains('"' + word + '"'));
    return order;
  }

  private static String money(JsonNode order) {
    return "%s %s, %s, collect %d"
        .formatted(
            order.path("status").asText(),
            order.at("/payment/online").asText(),
            order.path("paid").asBoolean() ? "paid" : "not paid",
            order.path("toCollectPence").asLong());
  }

  private static String path(String id) {
    return "/v1/orders/" + id;
  }
}
