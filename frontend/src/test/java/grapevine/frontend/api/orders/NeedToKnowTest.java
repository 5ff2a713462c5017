package grapevine.frontend.api.orders;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.accounts.StaffRole;
import java.io.IOException;
import java.util.List;
import okhttp3.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The address, the messages and each note reach only who needs them. */
@Timeout(60)
class NeedToKnowTest {
  private static final String[] FOR_KITCHEN = {"Well done", "No leeks"};
  private static final String FOR_DOOR = "Gate 4711";
  private static final String[] ADDRESS = {"Ada", Takeaway.STREET, Takeaway.PHONE};

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Takeaway takeaway;

  @BeforeEach
  void open() {
    takeaway = new Takeaway(frontEnd);
  }

  @Test
  void the_customer_and_operators_see_everything() {
    Person ada = Person.guest(frontEnd);
    String order = "/v1/orders/" + takeaway.place(ada);
    for (Person who : List.of(ada, takeaway.operator())) {
      assertThat(who.get(order).json().toString())
          .contains(FOR_KITCHEN)
          .contains(FOR_DOOR)
          .contains(ADDRESS);
    }
  }

  @Test
  void the_kitchen_does_not_get_the_note_for_the_door() throws IOException {
    String id = takeaway.place(Person.guest(frontEnd));
    Person cook = takeaway.hire("kim", StaffRole.COOK);
    assertThat(
            List.of(
                cook.get("/v1/orders/" + id).json(),
                cook.get(takeaway.path() + "/orders").json(),
                cook.get(takeaway.path() + "/orders/search?q=Ada").json(),
                firstEvent(cook, "orders:" + takeaway.id()),
                firstEvent(cook, "order:" + id),
                cook.work(id, "accept"),
                cook.work(id, "accept")))
        .allSatisfy(
            seen -> assertThat(seen.toString()).contains(FOR_KITCHEN).doesNotContain(FOR_DOOR));
  }

  @Test
  void the_kitchen_gets_the_note_for_the_door_when_it_delivers_itself() {
    assertThat(takeaway.owner().work(takeaway.accepted(), "hand-over").path("doorNote").asText())
        .isEqualTo(FOR_DOOR);
  }

  @Test
  void an_allergy_reaches_the_kitchen_from_the_wrong_field_too() {
    String id =
        Person.guest(frontEnd)
            .post("/v1/orders", takeaway.order(",'doorNote':'Nut allergy!'"))
            .text("id");
    HttpAnswer seen = takeaway.owner().get("/v1/orders/" + id);
    assertThat(seen.text("doorNote")).isEqualTo("Nut allergy!");
    assertThat(seen.text("mentionsAllergy")).isEqualTo("true");
  }

  @Test
  void an_offer_has_nothing_that_the_customer_has_written() throws IOException {
    String id = takeaway.accepted();
    Person cat = takeaway.courier("cat");
    Person dev = takeaway.hire("dev", StaffRole.DRIVER);
    assertThat(
            List.of(
                cat.get("/v1/deliveries").json(),
                cat.get("/v1/deliveries?postcode=DH13LE").json(),
                dev.get("/v1/deliveries?restaurantId=" + takeaway.id()).json(),
                firstEvent(cat, "offers"),
                firstEvent(cat, "offers:DH13LE:3000"),
                firstEvent(dev, "own:" + takeaway.id())))
        .allSatisfy(seen -> requireNothingWritten(seen, id));
  }

  @Test
  void the_courier_gets_the_address_and_the_note_for_the_door_only() throws IOException {
    String id = takeaway.accepted();
    Person cat = takeaway.courier("cat");
    takeaway.owner().work(id, "prepare", "ready");
    assertThat(
            List.of(
                cat.work(id, "claim", "pick-up"),
                cat.work(id, "pick-up"),
                cat.get("/v1/orders/" + id).json(),
                cat.get("/v1/deliveries?mine=true").json(),
                firstEvent(cat, "claimed"),
                firstEvent(cat, "order:" + id)))
        .allSatisfy(
            seen ->
                assertThat(seen.toString())
                    .contains(ADDRESS)
                    .contains(FOR_DOOR)
                    .doesNotContain(FOR_KITCHEN));
  }

  @Test
  void the_one_note_of_an_earlier_program_reaches_kitchen_and_courier() {
    String id =
        Person.guest(frontEnd)
            .post("/v1/orders", takeaway.order(",'note':'Ring twice'"))
            .text("id");
    Person cat = takeaway.courier("cat");
    assertThat(takeaway.owner().work(id, "accept").path("note").asText()).isEqualTo("Ring twice");
    cat.work(id, "claim");
    assertThat(cat.get("/v1/orders/" + id).text("note")).isEqualTo("Ring twice");
  }

  @Test
  void after_the_delivery_the_courier_has_neither_address_nor_messages() throws IOException {
    String id = takeaway.accepted();
    String messages = "/v1/orders/" + id + "/messages";
    Person cat = takeaway.courier("cat");
    takeaway.owner().work(id, "prepare", "ready");
    cat.work(id, "claim", "pick-up");
    done(cat.post(messages, "{'text':'Which gate?'}"));
    assertThat(cat.ids(messages)).hasSize(1);
    try (Response stream = cat.watch("order:" + id)) {
      StreamedEvent.next(stream);

      requireNothingWritten(cat.work(id, "deliver"), id);

      requireNothingWritten(StreamedEvent.next(stream).data(), id);
    }
    requireNothingWritten(cat.work(id, "deliver"), id);
    requireNothingWritten(cat.get("/v1/orders/" + id).json(), id);
    assertThat(cat.get(messages).refusal()).isEqualTo("404 ORDER_UNKNOWN");
    assertThat(cat.post(messages, "{'text':'Hello'}").refusal()).isEqualTo("403 NOT_ALLOWED");
    assertThat(takeaway.owner().ids(messages)).hasSize(1);
  }

  @Test
  void a_courier_who_gives_a_delivery_back_loses_the_order_and_its_stream() throws IOException {
    String id = takeaway.accepted();
    Person cat = takeaway.courier("cat");
    cat.work(id, "claim");
    try (Response stream = cat.watch("order:" + id)) {
      StreamedEvent.next(stream);
      cat.work(id, "release");
      StreamedEvent.requireEnd(stream);
    }
    assertThat(cat.get("/v1/orders/" + id).refusal()).isEqualTo("404 ORDER_UNKNOWN");
  }

  @Test
  void the_note_for_the_door_has_a_limit() {
    String body = takeaway.order(",'doorNote':'" + "x".repeat(501) + "'");
    assertThat(Person.guest(frontEnd).post("/v1/orders", body).text("detail"))
        .contains("doorNote", "500");
  }

  private static void requireNothingWritten(JsonNode seen, String id) {
    assertThat(seen.toString())
        .contains(id)
        .doesNotContain(FOR_KITCHEN)
        .doesNotContain(FOR_DOOR)
        .doesNotContain(ADDRESS);
  }

  private static JsonNode firstEvent(Person who, String thing) throws IOException {
    try (Response stream = who.watch(thing)) {
      return StreamedEvent.next(stream).data();
    }
  }
}
