package grapevine.frontend.api.orders;

import static grapevine.frontend.fake.DutchShop.BEER;
import static grapevine.frontend.fake.DutchShop.PIZZA;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.DutchShop;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.QuotedLine;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Staff change an order until it is handed over. */
@NullMarked
class AmendmentApiTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private DutchShop dutch;
  private Shop shop;

  @BeforeEach
  void open() {
    dutch = new DutchShop(frontEnd);
    shop = dutch.shop;
  }

  @Test
  void an_added_dish_has_its_own_price_and_rate_and_no_share_in_the_discount() {
    done(
        dutch.post(
            "/v1/restaurants/" + shop.id() + "/offers",
            "{'name':'Half','reward':{'type':'PERCENT','percent':50}}"));
    String id = accepted("COLLECTION");

    JsonNode order = done(dutch.addBeer(id));

    assertThat(order.path("totalPence").asInt()).isEqualTo(PIZZA / 2 + BEER);
    assertThat(order.at("/amendments/0/lines").toString()).isEqualTo("[1]");
    shop.work(id, "prepare", "ready", "collect");
    assertThat(dutch.ledger().at("/totals/rates").findValuesAsText("grossPence"))
        .containsExactly("448", "591");
    assertThat(dutch.ledger().at("/totals/outstandingPence").asInt(-1)).isZero();
  }

  @Test
  void a_wrong_dish_is_swapped_by_adding_one_and_removing_the_other() {
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));

    JsonNode order = done(dutch.send(id, "shorten", "{'lines':[{'line':0,'quantity':0}]}"));

    assertThat(order.path("totalPence").asInt()).isEqualTo(BEER);
    assertThat(dutch.read(id).path("vat")).isEqualTo(order.path("vat"));
  }

  @Test
  void a_retry_adds_nothing_even_after_the_hand_over() {
    String id = accepted("COLLECTION");
    String body = "{\"lines\":[{\"itemId\":\"%s\",\"quantity\":1}]}".formatted(dutch.beer);
    String[] headers = {"Authorization", shop.owner(), "Idempotency-Key", "one-more-beer-for-ann"};
    done(frontEnd.post("/v1/orders/" + id + "/amend", body, headers));
    shop.work(id, "prepare", "ready", "collect");

    JsonNode again = done(frontEnd.post("/v1/orders/" + id + "/amend", body, headers));

    assertThat(again.path("totalPence").asInt()).isEqualTo(PIZZA + BEER);
    assertThat(dutch.addBeer(id).refusal()).isEqualTo("409 ILLEGAL_MOVE");
  }

  @Test
  void a_driver_on_the_road_gets_a_new_address_but_no_more_dishes() {
    String id = accepted("DELIVERY");
    shop.work(id, "prepare", "ready", "hand-over", "pick-up");

    JsonNode order =
        done(
            dutch.send(
                id,
                "amend",
                "{'deliverTo':{'name':'Ann','line1':'Damrak 9'},'postcode':'1012lg','paymentMethod':'CARD_AT_DOOR'}"));

    assertThat(order.at("/deliverTo/line1").asText()).isEqualTo("Damrak 9");
    assertThat(order.path("postcode").asText()).isEqualTo("1012 LG");
    assertThat(order.at("/payment/method").asText()).isEqualTo("CARD_AT_DOOR");
    assertThat(dutch.addBeer(id).text("detail")).contains("The driver has left");
    shop.work(id, "deliver");
    assertThat(dutch.read(id).findValues("crossed")).isEmpty();
  }

  @Test
  void a_refused_amendment_changes_nothing() {
    String id = accepted("DELIVERY");
    String beer = "'lines':[{'itemId':'%s','quantity':1}]".formatted(dutch.beer);

    assertThat(
            dutch
                .send(
                    id,
                    "amend",
                    "{"
                        + beer
                        + ",'deliverTo':{'name':'Ann','line1':'Markt 1'},'postcode':'6211 CK'}")
                .refusal())
        .isEqualTo("422 NOT_ORDERABLE");
    assertThat(
            dutch
                .send(id, "amend", "{" + beer + ",'wantedAt':'2027-01-12T18:00:00Z'}")
                .text("detail"))
        .contains("another day");
    assertThat(dutch.send(id, "amend", "{'lines':[{'itemId':'caviar','quantity':1}]}").refusal())
        .isEqualTo("422 NOT_ORDERABLE");

    assertThat(dutch.read(id).has("amendments")).isFalse();
  }

  @Test
  void an_order_leaves_the_board_for_a_later_time_and_returns_for_an_earlier_one() {
    String id = accepted("COLLECTION");

    done(dutch.send(id, "amend", "{'wantedAt':'2027-01-11T20:00:00Z'}"));
    assertThat(shop.get("/orders?status=open").path("items")).isEmpty();
    assertThat(shop.get("/orders?status=later").at("/items/0/arrival/from").asText())
        .startsWith("2027-01-11T20:00");

    done(dutch.send(id, "amend", "{'wantedAt':'2027-01-11T17:25:00Z'}"));
    assertThat(shop.get("/orders?status=open").at("/items/0/id").asText()).isEqualTo(id);
    assertThat(shop.get("/orders?status=later").path("items")).isEmpty();
  }

  @Test
  void counted_portions_are_taken_and_go_back_with_the_order() {
    shop.put("/menu/items/" + dutch.beer + "/stock", "{'portions':1}");
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));
    assertThat(dutch.addBeer(id).refusal()).isEqualTo("422 NOT_ORDERABLE");

    done(dutch.send(id, "cancel", "{'reason':'Not coming'}"));

    assertThat(shop.get("/menu").findValuesAsText("portionsLeft")).containsExactly("1");
  }

  @Test
  void a_concurrent_amendment_does_not_make_a_removal_hit_another_dish() {
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));
    done(dutch.send(id, "shorten", "{'lines':[{'line':1,'quantity':0}]}"));

    frontEnd.cluster().make(tiramisuFromTheOtherSide(id));

    JsonNode lines = dutch.read(id).path("lines");
    assertThat(lines.findValuesAsText("name")).containsExactly("Margherita", "Tiramisu", "Beer");
    assertThat(lines.findValuesAsText("quantity")).containsExactly("1", "1", "0");
  }

  @Test
  void a_removal_is_refused_if_its_line_has_moved_since_the_screen_showed_it() {
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));
    frontEnd.cluster().make(tiramisuFromTheOtherSide(id));
    String removal = "{'lines':[{'line':%d,'quantity':0}]%s}";

    for (String shown : List.of("", ",'shown':{'amendments':1}")) {
      assertLinesMoved(dutch.send(id, "shorten", removal.formatted(1, shown)));
    }
    done(dutch.send(id, "shorten", removal.formatted(0, "")));
    JsonNode lines =
        done(dutch.send(id, "shorten", removal.formatted(2, ",'shown':{'amendments':2}")))
            .path("lines");

    assertThat(lines.findValuesAsText("name")).containsExactly("Margherita", "Tiramisu", "Beer");
    assertThat(lines.findValuesAsText("quantity")).containsExactly("0", "1", "0");
  }

  @Test
  void on_the_waiting_day_a_removal_from_a_screen_that_lacked_an_amendment_is_refused() {
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(5));
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));
    frontEnd.cluster().make(tiramisuFromTheOtherSide(id));

    assertThat(
            dutch
                .send(id, "shorten", "{'lines':[{'line':1,'quantity':0}],'shown':{'amendments':1}}")
                .refusal())
        .isEqualTo("409 ORDER_CHANGED");
  }

  @Test
  void amendments_that_follow_each_other_move_no_line() {
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));
    done(dutch.addBeer(id));

    JsonNode order =
        done(
            dutch.send(
                id, "shorten", "{'lines':[{'line':1,'quantity':0}],'shown':{'amendments':1}}"));

    assertThat(order.path("lines").findValuesAsText("quantity")).containsExactly("1", "0", "1");
  }

  @Test
  void a_refund_of_a_line_that_has_moved_must_say_what_was_shown() {
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));
    shop.work(id, "prepare", "ready", "collect");
    frontEnd.cluster().make(tiramisuFromTheOtherSide(id));
    String refund = "{'lines':[{'line':%d,'quantity':1}],'reason':'Flat'%s}";

    assertLinesMoved(dutch.send(id, "refunds", refund.formatted(1, "")));
    done(dutch.send(id, "refunds", refund.formatted(2, ",'shown':{'amendments':2}")));

    assertThat(dutch.read(id + "/credit-notes").at("/items/0/lines/0/name").asText())
        .isEqualTo("Beer");
  }

  @Test
  void an_amendment_that_crosses_the_hand_over_is_shown_as_unpaid() {
    String id = accepted("COLLECTION");
    shop.work(id, "prepare", "ready", "collect");

    frontEnd.cluster().make(tiramisuFromTheOtherSide(id));

    assertThat(dutch.read(id).at("/amendments/0/crossed").asBoolean()).isTrue();
    assertThat(dutch.read(id).path("unpaidPence").asInt()).isEqualTo(600);
    assertThat(dutch.ledger().path("cashInTillPence").asInt()).isEqualTo(PIZZA);
    assertThat(dutch.ledger().at("/till/items/0/kind").asText()).isEqualTo("CROSSED_AMENDMENT");
  }

  @Test
  void an_amendment_that_the_screen_did_not_show_has_crossed_even_if_it_is_listed_first() {
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));
    shop.work(id, "prepare", "ready");
    frontEnd.cluster().make(tiramisuFromTheOtherSide(id));

    JsonNode order = done(dutch.send(id, "collect", "{'shown':{'amendments':1}}"));

    assertThat(order.at("/amendments/0/id").asText()).isEqualTo("0");
    assertThat(order.at("/amendments/0/crossed").asBoolean()).isTrue();
    assertThat(dutch.ledger().at("/till/items").findValuesAsText("pence")).contains("600");
  }

  @Test
  void no_amendment_has_crossed_a_hand_over_whose_screen_showed_them_all() {
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));
    shop.work(id, "prepare", "ready");
    frontEnd.cluster().make(tiramisuFromTheOtherSide(id));

    JsonNode order = done(dutch.send(id, "collect", "{'shown':{'amendments':2}}"));

    assertThat(order.findValues("crossed")).isEmpty();
  }

  @Test
  void a_concurrent_amendment_that_moves_a_refunded_line_leaves_its_credit_note_alone() {
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));
    shop.work(id, "prepare", "ready", "collect");
    done(dutch.send(id, "refunds", "{'lines':[{'line':1,'quantity':1}],'reason':'Flat'}"));
    JsonNode issued = dutch.read(id + "/credit-notes").path("items");

    frontEnd.cluster().make(tiramisuFromTheOtherSide(id));

    assertThat(issued.at("/0/lines/0/name").asText()).isEqualTo("Beer");
    assertThat(dutch.read(id + "/credit-notes").path("items")).isEqualTo(issued);
  }

  @Test
  void an_amendment_that_crosses_a_cancellation_is_shown() {
    String id = accepted("COLLECTION");
    done(dutch.addBeer(id));

    frontEnd
        .cluster()
        .make(
            new OrderCommand(
                id, null, ActorRole.CUSTOMER, OrderCommandKind.CANCEL, null, frontEnd.nowMillis()));

    assertThat(dutch.read(id).at("/amendments/0/crossed").asBoolean()).isTrue();
  }

  private String accepted(String service) {
    String id = dutch.order(service, "CASH");
    shop.work(id, "accept");
    return id;
  }

  /** Its id sorts before every other one. */
  private AmendOrder tiramisuFromTheOtherSide(String id) {
    List<QuotedLine> lines =
        List.of(new QuotedLine("tiramisu", "Tiramisu", 1, 600, 600, List.of()));
    return new AmendOrder(
        id,
        shop.id(),
        "0",
        1,
        lines,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        frontEnd.nowMillis());
  }

  private static void assertLinesMoved(HttpAnswer answer) {
    assertThat(answer.refusal()).isEqualTo("409 ORDER_CHANGED");
    assertThat(answer.text("pointer")).isEqualTo("/shown/amendments");
  }
}
