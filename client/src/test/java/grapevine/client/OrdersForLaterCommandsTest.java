package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Test;

/** Scheduled orders, notes on dishes, and removing dishes from an order. */
class OrdersForLaterCommandsTest extends ClientTestBase {
  private static final String SLOTS =
      "\"slots\":[{\"at\":\"2020-01-01T18:30:00Z\"},{\"at\":\"2020-01-01T18:45:00Z\"}]";

  @Test
  void a_quote_names_the_time_and_the_notes_and_says_when_the_food_comes() throws Exception {
    String arrival =
        "\"arrival\":{\"from\":\"2020-01-01T18:30:00Z\",\"to\":\"2020-01-01T18:40:00Z\"}}";
    String line = "{\"quantity\":1,\"name\":\"Pie\",\"note\":\"no onions\",\"ordered\":2}";
    client.respond("{\"lines\":[" + line + "]," + arrival);
    String[] command = {
      "quote",
      "r-1",
      "--collection",
      "--item",
      "pie",
      "--item-note",
      "pie=no onions",
      "--at",
      "2020-01-01 18:30"
    };
    assertThat(client.runFirst(command)).isZero();
    assertThat(client.nextBody())
        .contains("\"note\":\"no onions\"", "\"wantedAt\":\"2020-01-01T18:30:00Z\"");
    assertThat(client.out)
        .contains("Expected Wed 1 Jan 18:30 to 18:40", "\"no onions\"", "2 ordered");
    command[command.length - 1] = "soon";
    assertThat(client.runFirst(command)).isEqualTo(2);
    assertThat(client.err).contains("--at must be a time like 18:30");
  }

  @Test
  void the_menu_says_how_many_portions_are_ordered_for_later_days() {
    String pie = "{\"id\":\"pie\",\"name\":\"Pie\",\"portionsLeft\":7}";
    client.respond(
        "{\"categories\":[{\"name\":\"Mains\",\"items\":[%s]}],\"orderedAhead\":{\"pie\":30}}"
            .formatted(pie));
    assertThat(client.runFirst("menu", "r-1")).isZero();
    assertThat(client.out).contains("7 left", "To accept for later days: 30.");
  }

  @Test
  void the_free_times_are_listed_and_the_owner_limits_them() throws Exception {
    client.becomeGuest();
    client.respond("{\"perQuarter\":4," + SLOTS + "}");
    assertThat(client.runFirst("slots", "r-1", "--date", "2020-01-01")).isZero();
    assertThat(client.first.takeRequest().getTarget())
        .isEqualTo("/v1/restaurants/r-1/slots?date=2020-01-01");
    assertThat(client.out).contains("Wed 1 Jan 18:30, 18:45", "at most 4.");
    client.respond("{\"perQuarter\":null}");
    assertThat(client.runFirst("slots", "r-1", "--per-quarter", "unlimited")).isZero();
    RecordedRequest limit = client.first.takeRequest();
    assertThat(limit.getMethod()).isEqualTo("PUT");
    assertThat(limit.getBody().utf8()).isEqualTo("{\"perQuarter\":null}");
    assertThat(client.runFirst("slots", "r-1", "--per-quarter", "few")).isEqualTo(2);
  }

  @Test
  void who_comes_too_late_for_a_quarter_reads_which_ones_are_free() {
    client.respond("{\"items\":[]}");
    client.first.enqueue(json(409, "{\"code\":\"QUARTER_FULL\"," + SLOTS + "}").build());
    assertThat(client.runFirst("place", "r-1", "--collection", "--item", "pie")).isEqualTo(5);
    assertThat(client.err).contains("Free: Wed 1 Jan 18:30");
  }

  @Test
  void a_removal_can_say_how_many_amendments_its_user_has_seen() throws Exception {
    client.becomeGuest();
    client.respond(ApiBodies.ORDER);
    assertThat(client.runFirst("shorten", "o-77", "3=0", "--amendments", "2")).isZero();
    assertThat(client.first.takeRequest().getBody().utf8())
        .contains("\"shown\":{\"amendments\":2}");
  }

  @Test
  void the_removal_of_a_line_that_has_moved_is_refused_with_the_option_to_give() {
    client.becomeGuest();
    client.first.enqueue(json(409, ApiBodies.LINES_MOVED).build());
    assertThat(client.runFirst("shorten", "o-77", "3=0")).isEqualTo(5);
    assertThat(client.err).contains("--amendments").doesNotContain("Words for programmers");
  }

  @Test
  void lines_that_ran_out_are_counted_as_people_count_them() throws Exception {
    client.becomeGuest();
    client.respond(ApiBodies.ORDER);
    assertThat(client.runFirst("shorten", "o-77", "2=0", "--reason", "sold out")).isZero();
    RecordedRequest request = client.first.takeRequest();
    assertThat(request.getTarget()).isEqualTo("/v1/orders/o-77/shorten");
    assertThat(request.getBody().utf8())
        .isEqualTo("{\"lines\":[{\"line\":1,\"quantity\":0}],\"reason\":\"sold out\"}");
    assertThat(client.runFirst("shorten", "o-77", "0=0")).isEqualTo(2);
  }

  @Test
  void the_open_list_says_how_many_scheduled_orders_wait_to_be_accepted() {
    client.respond("{\"items\":[]}");
    client.respond(
        "{\"items\":[{\"id\":\"o-1\",\"status\":\"PLACED\"},{\"id\":\"o-2\",\"status\":\"ACCEPTED\"}]}");
    assertThat(client.runFirst("inbox", "r-1")).isZero();
    assertThat(client.out).contains("No open orders.", "Scheduled, not accepted: 1.", "--later");
  }

  @Test
  void a_kitchen_lists_its_orders_for_later() throws Exception {
    String order = "{\"id\":\"o-1\",\"wantedAt\":\"2020-01-01T18:30:00Z\"}";
    client.respond("{\"items\":[" + order + "]}");
    assertThat(client.runFirst("inbox", "r-1", "--later")).isZero();
    assertThat(client.first.takeRequest().getTarget()).contains("status=later");
    assertThat(client.out).contains("for Wed 1 Jan 18:30");
    assertThat(client.runFirst("inbox", "r-1", "--later", "--all")).isEqualTo(2);
  }
}
