package grapevine.frontend.api.orders;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.frontend.api.Tap;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.orders.WholeOrders;
import grapevine.protocol.Update;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Invariant 41: each station finishes its own part of an order. */
@NullMarked
@Timeout(60)
class StationsApiTest {
  private static final String GRILL_AND_BAR =
      "{'stations':[{'name':'Grill'},{'name':'Bar','categories':['DRINKS']}]}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Takeaway takeaway;
  private Person owner;
  private Person customer;
  private String steak;
  private String mojito;

  @BeforeEach
  void open() {
    takeaway = new Takeaway(frontEnd);
    owner = takeaway.owner();
    customer = Person.guest(frontEnd);
    steak = addDish("Mains", "Steak");
    mojito = addDish("Drinks", "Mojito");
  }

  @Test
  void the_order_is_ready_only_when_the_last_station_is_done() {
    String id = accepted();

    done(mark(id, "'1':2"));
    assertThat(statusAfterTheJob(id)).isEqualTo("PREPARING");
    done(mark(id, "'0':1"));
    assertThat(statusAfterTheJob(id)).isEqualTo("PREPARING");
    done(mark(id, "'0':2"));

    assertThat(statusAfterTheJob(id)).isEqualTo("READY");
    assertThat(history(customer, id)).containsExactly("PLACED", "ACCEPTED", "PREPARING", "READY");
    assertThat(history(owner, id)).contains("MARKED");
    owner.work(id, "collect");
  }

  @Test
  void marks_need_no_majority() {
    String id = accepted();
    frontEnd.cluster().loseMajority();

    done(mark(id, "'0':2,'1':2"));

    assertThat(statusAfterTheJob(id)).isEqualTo("READY");
  }

  @Test
  void a_mark_that_was_made_offline_has_the_time_of_its_tap() {
    String id = accepted();
    frontEnd.skipMillis(Duration.ofMinutes(20).toMillis());

    long started = tap(id, "mark", "{'steps':{'0':1}}", Duration.ofMinutes(15));
    long finished = tap(id, "mark", "{'steps':{'0':2,'1':2}}", Duration.ofMinutes(5));

    assertThat(statusAfterTheJob(id)).isEqualTo("READY");
    assertThat(millisOf(id, "PREPARING")).isEqualTo(started);
    assertThat(millisOf(id, "READY")).isEqualTo(finished + 1);
  }

  @Test
  void a_ready_that_was_tapped_offline_has_the_time_of_its_tap() {
    String id = accepted();
    done(mark(id, "'1':2"));
    frontEnd.skipMillis(Duration.ofMinutes(20).toMillis());

    long tapped = tap(id, "ready", "{'amendments':[],'steps':{'1':2}}", Duration.ofMinutes(5));

    assertThat(millisOf(id, "READY")).isEqualTo(tapped);
  }

  @Test
  void a_tap_is_never_older_than_its_order() {
    String id = accepted();

    tap(id, "mark", "{'steps':{'0':1}}", Duration.ofHours(1));

    assertThat(millisOf(id, "PREPARING")).isEqualTo(millisOf(id, "PLACED"));
  }

  @Test
  void a_done_that_is_taken_back_reopens_the_order_and_an_old_done_does_not_close_it() {
    String id = accepted();
    done(mark(id, "'0':2,'1':2"));
    statusAfterTheJob(id);

    JsonNode reopened = done(mark(id, "'0':3"));
    done(mark(id, "'0':2"));

    assertThat(reopened.at("/cooking/reopened").asBoolean()).isTrue();
    assertThat(statusAfterTheJob(id)).isEqualTo("PREPARING");
    done(mark(id, "'0':4"));
    assertThat(statusAfterTheJob(id)).isEqualTo("READY");
  }

  @Test
  void a_dish_that_is_added_to_a_ready_order_reopens_it_also_without_stations() {
    String id = accepted();
    owner.work(id, "prepare", "ready");

    JsonNode order = add(id, mojito);

    assertThat(order.path("status").asText()).isEqualTo("PREPARING");
    assertThat(order.path("cooking").toString())
        .isEqualTo("{\"steps\":{\"0\":2,\"1\":2},\"reopened\":true}");
    assertThat(owner.work(id, "ready").path("status").asText()).isEqualTo("READY");
  }

  @Test
  void ready_does_not_count_for_a_dish_that_the_screen_has_not_shown() {
    String id = accepted();
    owner.work(id, "prepare");
    String amendment = add(id, steak).at("/amendments/0/id").asText();

    done(owner.post("/v1/orders/" + id + "/ready", "{'amendments':[]}"));

    assertThat(statusAfterTheJob(id)).isEqualTo("PREPARING");
    done(mark(id, "'" + amendment + ":0':2"));
    assertThat(statusAfterTheJob(id)).isEqualTo("READY");
  }

  @Test
  void ready_does_not_count_for_a_dish_that_was_sent_back_after_the_screen_was_drawn() {
    String id = accepted();
    done(mark(id, "'0':3,'1':2"));

    done(owner.post("/v1/orders/" + id + "/ready", "{'amendments':[],'steps':{'0':1}}"));

    assertThat(statusAfterTheJob(id)).isEqualTo("PREPARING");
    assertThat(read(owner, id).at("/cooking/steps/0").asInt()).isEqualTo(3);
  }

  @Test
  void removing_the_last_dish_that_is_not_done_makes_the_order_ready() {
    String id = accepted();
    done(mark(id, "'1':2"));

    done(owner.post("/v1/orders/" + id + "/shorten", "{'lines':[{'line':0,'quantity':0}]}"));

    assertThat(statusAfterTheJob(id)).isEqualTo("READY");
  }

  @Test
  void a_shop_without_stations_gets_no_new_field() {
    String id = accepted();
    owner.work(id, "prepare");

    JsonNode order = owner.work(id, "ready");

    assertThat(order.has("cooking")).isFalse();
    assertThat(order.at("/lines/0").has("kitchen")).isFalse();
  }

  @Test
  void only_the_kitchen_marks_and_only_an_order_that_it_has_accepted() {
    String id = placed();
    assertThat(mark(id, "'0':2").refusal()).isEqualTo("409 ILLEGAL_MOVE");
    owner.work(id, "accept");
    assertThat(customer.post("/v1/orders/" + id + "/mark", "{'steps':{'0':2}}").refusal())
        .isEqualTo("403 NOT_ALLOWED");
    assertThat(mark(id, "'steak':2").status()).isEqualTo(400);
    owner.work(id, "cancel");
    assertThat(mark(id, "'0':2").refusal()).isEqualTo("409 ILLEGAL_MOVE");
  }

  @Test
  void a_late_mark_undoes_no_hand_over() {
    String id = accepted();
    owner.work(id, "prepare", "ready", "collect");

    assertThat(done(mark(id, "'0':3")).path("status").asText()).isEqualTo("COMPLETED");
  }

  @Test
  void every_dish_has_one_station_which_its_order_keeps_and_its_customer_does_not_see() {
    done(owner.put(stations(), GRILL_AND_BAR));
    String cake = addDish("Desserts", "Cake");
    String id = accepted();
    add(id, cake);

    done(owner.put(stations(), "{'stations':[{'name':'Bar'},{'name':'Grill'}]}"));

    assertThat(read(owner, id).path("lines").findValuesAsText("station"))
        .containsExactly("1", "2", "1");
    assertThat(read(customer, id).toString()).doesNotContain("station");
  }

  @Test
  void a_renamed_category_keeps_its_station() {
    done(owner.put(stations(), GRILL_AND_BAR));

    done(
        owner.put(
            takeaway.path() + "/menu/arrangement",
            "{'headings':[{'name':'Mains','itemIds':['%s']},{'name':'Food','itemIds':['%s']}]}"
                .formatted(mojito, steak)));

    JsonNode shown = done(owner.get(stations()));
    assertThat(shown.at("/dishes/" + mojito).asInt()).isEqualTo(2);
    assertThat(shown.at("/dishes/" + steak).asInt()).isEqualTo(1);
    assertThat(shown.at("/stations/1/categories").toString()).isEqualTo("[\"Mains\"]");
  }

  @Test
  void a_category_that_an_import_renames_keeps_its_station() {
    done(owner.put(stations(), GRILL_AND_BAR));
    String file = "Category,Name,Price\nMains,Steak,9.00\nBeverages,Mojito,9.00\n";

    done(
        frontEnd.file(
            takeaway.path() + "/menu/import",
            file,
            "Authorization",
            frontEnd.bearer("owner", Role.RESTAURANT),
            "Idempotency-Key",
            "the-menu-of-the-summer"));

    assertThat(done(owner.get(stations())).at("/stations/1/categories").toString())
        .isEqualTo("[\"Beverages\"]");
  }

  @Test
  void a_station_keeps_its_id_and_no_id_is_used_twice() {
    done(owner.put(stations(), GRILL_AND_BAR));
    done(owner.put(stations(), "{'stations':[{'id':1,'name':'Kitchen'}]}"));

    JsonNode shown =
        done(owner.put(stations(), "{'stations':[{'name':'Bar'},{'name':'kitchen'}]}"));

    assertThat(shown.path("stations").findValuesAsText("id")).containsExactly("3", "1");
  }

  @Test
  void stations_that_contradict_each_other_are_refused_and_cooks_only_read_them() {
    String twice =
        "{'stations':[{'name':'A','categories':['Mains']},{'name':'%s','categories':['%s']}]}";
    assertThat(owner.put(stations(), twice.formatted("a", "Drinks")).text("pointer"))
        .isEqualTo("/stations/1/name");
    assertThat(owner.put(stations(), twice.formatted("B", "mains")).text("pointer"))
        .isEqualTo("/stations/1/categories");
    Person cook = takeaway.hire("cook", StaffRole.COOK);
    done(cook.get(stations()));
    assertThat(cook.put(stations(), GRILL_AND_BAR).status()).isEqualTo(403);
  }

  @Test
  void on_the_waiting_day_there_are_no_stations_and_ready_counts_for_added_dishes() {
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(5));
    String id = accepted();
    add(id, mojito);

    assertThat(done(owner.get(stations())).path("stations")).isEmpty();
    assertThat(owner.put(stations(), GRILL_AND_BAR).refusal()).endsWith("UPGRADE_UNDER_WAY");
    assertThat(mark(id, "'0':2").refusal()).endsWith("UPGRADE_UNDER_WAY");
    owner.work(id, "prepare", "ready");
    assertThat(statusAfterTheJob(id)).isEqualTo("READY");
  }

  private String stations() {
    return takeaway.path() + "/stations";
  }

  private String addDish(String category, String name) {
    String dish = "{'category':'%s','name':'%s','pricePence':900}".formatted(category, name);
    return done(owner.post(takeaway.path() + "/menu/items", dish)).path("id").asText();
  }

  private String placed() {
    String order =
        "{'restaurantId':'%s','service':'COLLECTION','lines':[{'itemId':'%s','quantity':1},{'itemId':'%s','quantity':2}]}"
            .formatted(takeaway.id(), steak, mojito);
    return done(customer.post("/v1/orders", order)).path("id").asText();
  }

  private String accepted() {
    String id = placed();
    frontEnd.skipMillis(1_000);
    owner.work(id, "accept");
    return id;
  }

  private JsonNode add(String id, String dish) {
    String lines = "{'lines':[{'itemId':'%s','quantity':1}]}".formatted(dish);
    return done(owner.post("/v1/orders/" + id + "/amend", lines));
  }

  private HttpAnswer mark(String id, String steps) {
    frontEnd.skipMillis(1_000);
    return owner.post("/v1/orders/" + id + "/mark", "{'steps':{" + steps + "}}");
  }

  /** Sends a command that has waited on a device, and returns when it was tapped. */
  private long tap(String id, String command, String body, Duration age) {
    long atMillis = frontEnd.nowMillis() - age.toMillis();
    done(
        frontEnd.post(
            "/v1/orders/" + id + "/" + command,
            body.replace('\'', '"'),
            "Authorization",
            frontEnd.bearer("owner", Role.RESTAURANT),
            Tap.HEADER,
            "{\"atMillis\":%d}".formatted(atMillis),
            "Idempotency-Key",
            "a-tap-at-" + atMillis));
    return atMillis;
  }

  private long millisOf(String id, String status) {
    return read(owner, id)
        .path("events")
        .valueStream()
        .filter(event -> event.path("status").asText().equals(status))
        .mapToLong(event -> Rfc3339.toMillis(event.path("at").asText()))
        .findFirst()
        .orElseThrow();
  }

  private String statusAfterTheJob(String id) {
    for (Update update : frontEnd.cluster().states().newest(WholeOrders::announcements)) {
      frontEnd
          .cluster()
          .make(update.callId(), Json.read(update.operation().bytes(), Operation.class));
    }
    assertThat(frontEnd.cluster().states().newest(WholeOrders::announcements)).isEmpty();
    return read(customer, id).path("status").asText();
  }

  private List<String> history(Person viewer, String id) {
    return read(viewer, id).path("events").findValuesAsText("status");
  }

  private static JsonNode read(Person viewer, String id) {
    return done(viewer.get("/v1/orders/" + id));
  }
}
