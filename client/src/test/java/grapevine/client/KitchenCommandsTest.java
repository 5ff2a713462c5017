package grapevine.client;

import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.time.TestClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of kitchens and couriers. */
class KitchenCommandsTest extends ClientTestBase {
  @BeforeEach
  void start() {
    client.becomeGuest();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "accept",
        "prepare",
        "ready",
        "collect",
        "pick-up",
        "deliver",
        "reject --reason late",
        "fail --reason late"
      })
  void each_move_is_one_call_with_a_key(String command) throws Exception {
    client.respond(ApiBodies.ORDER);
    assertThat(client.runFirst((command + " o-77 --key k-1").split(" "))).isZero();
    var request = client.first.takeRequest();
    assertThat(request.getMethod() + " " + request.getTarget())
        .isEqualTo("POST /v1/orders/o-77/" + command.replaceAll(" .*", ""));
    assertThat(request.getBody().utf8())
        .isEqualTo(command.contains("reason") ? "{\"reason\":\"late\"}" : "{}");
    assertThat(request.getHeaders().get("Idempotency-Key")).isEqualTo("k-1");
    assertThat(client.out).contains("Order o-77");
  }

  @Test
  void past_orders_are_found_by_what_a_caller_says() throws Exception {
    client.respond(ApiBodies.ORDERS);
    assertThat(client.runFirst("inbox", "r-1", "--find", "KD 471")).isZero();
    assertThat(client.first.takeRequest().getTarget())
        .isEqualTo("/v1/restaurants/r-1/orders/search?q=KD%20471");
    assertThat(client.out).contains("o-77");
  }

  @Test
  void takings_are_shown_and_the_orders_written_to_a_new_file() throws Exception {
    String takings =
        """
        {"from":"2026-12-01","to":"2026-12-31","orders":3,"totalPence":4500,"open":1,"lost":2,\
        "ledger":{"totals":{}},"money":{},\
        "services":[{"service":"DELIVERY","orders":3,"totalPence":4500}],\
        "dishes":[{"name":"Pie","quantity":5,"totalPence":4000}]}""";
    Path file = folder.resolve("december.csv");
    client.respond("Number,Name");
    client.respond(takings);
    String[] command = {
      "takings", "r-1", "--from", "2026-12-01", "--to", "2026-12-31", "--orders", file.toString()
    };
    assertThat(client.runFirst(command)).isZero();
    assertThat(client.out)
        .contains(
            "2026-12-01 to 2026-12-31", "3 completed orders", "45.00", "3 by delivery", "Pie");
    assertThat(file).hasContent("Number,Name");
    assertThat(client.first.takeRequest().getTarget())
        .isEqualTo("/v1/restaurants/r-1/orders/export?from=2026-12-01&to=2026-12-31");
    client.respond("other");
    assertThat(client.runFirst(command)).isEqualTo(2);
    assertThat(file).hasContent("Number,Name");
  }

  @Test
  void only_the_file_for_an_accounting_program_gets_the_accounts() throws Exception {
    String ledger = folder.resolve("ledger.csv").toString();
    String xero = folder.resolve("xero.csv").toString();
    client.respond("*ContactName");
    client.respond("Day");
    client.respond(
        "{\"from\":\"2026-12-01\",\"to\":\"2026-12-01\",\"ledger\":{\"totals\":{}},\"money\":{}}");

    int code =
        client.runFirst(
            "takings",
            "r-1",
            "--ledger",
            ledger,
            "--xero",
            xero,
            "--with",
            "taxRate=9=Low",
            "--with",
            "taxRate=23=High");

    assertThat(code).isZero();
    assertThat(client.first.takeRequest().getTarget())
        .isEqualTo("/v1/restaurants/r-1/takings/xero?taxRate=9%3DLow&taxRate=23%3DHigh");
    assertThat(client.first.takeRequest().getTarget())
        .isEqualTo("/v1/restaurants/r-1/ledger/export");
    assertThat(Path.of(ledger)).hasContent("Day");
    assertThat(Path.of(xero)).hasContent("*ContactName");
  }

  @ParameterizedTest
  @ValueSource(strings = {"accept", "delay"})
  void a_time_from_now_is_sent_as_an_instant(String command) throws Exception {
    Instant before = TestClock.now();
    client.respond(ApiBodies.ORDER);
    assertThat(client.runFirst(command, "o-77", "--ready-in", "1h5m")).isZero();
    String body = client.nextBody();
    Instant readyAt = Instant.parse(Json.read(body, JsonNode.class).path("readyAt").asText());
    assertThat(readyAt)
        .isBetween(
            before.plus(Duration.ofMinutes(65)), TestClock.now().plus(Duration.ofMinutes(66)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "accept o-77 --ready-in soon",
        "delay o-77 --ready-in -5m",
        "delay o-77",
        "takings r-1 --with tipsAccount=825",
        "takings r-1 --xero x.csv --with 825",
        "takings r-1 --xero x.csv --quickbooks q.csv",
        "reject o-77",
        "fail o-77",
        "deliveries --mine --restaurant r-1"
      })
  void wrong_arguments_are_reported_before_anything_is_sent(String command) {
    assertThat(client.runFirst(command.split(" "))).isEqualTo(2);
    assertThat(client.err).contains("--");
    assertThat(client.first.getRequestCount()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "inbox r-1 | /v1/restaurants/r-1/orders?status=open",
        "inbox r-1 --all --limit 5 | /v1/restaurants/r-1/orders?status=all&limit=5",
        "deliveries | /v1/deliveries",
        "deliveries --mine --cursor abc | /v1/deliveries?mine=true&cursor=abc",
        "deliveries --restaurant r-1 | /v1/deliveries?restaurantId=r-1"
      })
  void lists_are_asked_for_with_their_filters(String command, String target) throws Exception {
    client.respond(ApiBodies.ORDERS);
    // The open list also asks for the scheduled orders.
    client.respond("{\"items\":[]}");
    assertThat(client.runFirst(command.split(" "))).isZero();
    assertThat(client.first.takeRequest().getTarget()).isEqualTo(target);
    assertThat(client.out).contains("o-77");
    assertThat(client.out.lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void an_empty_page_shows_the_next_cursor() {
    client.respond("{\"items\":[],\"nextCursor\":\"abc\"}");
    assertThat(client.runFirst("deliveries")).isZero();
    assertThat(client.out).contains("No deliveries are waiting", "--cursor abc");
  }

  @Test
  void a_reason_is_shown_with_its_event() {
    client.respond(
        ApiBodies.ORDER.replace(
            "\"by\":\"customer\"", "\"by\":\"customer\",\"reason\":\"too\\u0007 late\""));
    assertThat(client.runFirst("show", "o-77")).isZero();
    assertThat(client.out).contains("\"too").doesNotContain("\u0007");
  }

  @Test
  void a_refused_inbox_is_explained() {
    client.first.enqueue(problem(403, "NOT_ALLOWED"));
    assertThat(client.runFirst("inbox", "r-1")).isEqualTo(4);
    assertThat(client.err).contains("NOT_ALLOWED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"KD 471", "kd471"})
  void a_cook_gives_the_number_of_an_order(String typed) throws Exception {
    answer(
        "{'permissions':{'r-1':['COOK'],'r-2':[]}}",
        "{'items':[{'id':'o-1','number':'KD 472'}]}",
        "{'items':[{'id':'o-77','number':'KD 471'}]}",
        ApiBodies.ORDER);
    assertThat(client.runFirst(("accept " + typed + " --ready-in 25m").split(" "))).isZero();
    for (String target :
        List.of(
            "/v1/sessions",
            "/v1/restaurants/r-1/orders?status=open",
            "/v1/restaurants/r-1/orders?status=later",
            "/v1/orders/o-77/accept")) {
      assertThat(client.first.takeRequest().getTarget()).startsWith(target);
    }
  }

  @Test
  void a_number_of_no_order_or_of_two_changes_nothing() {
    String courier = "{'account':{'role':'COURIER'}}";
    answer(courier, "{'items':[]}");
    assertThat(client.runFirst("deliver", "KD 471")).isEqualTo(2);
    assertThat(client.errText).contains("KD 471 is not an open order");
    answer(courier, "{'items':[{'id':'o-1','number':'KD 471'},{'id':'o-2','number':'KD 471'}]}");
    assertThat(client.runFirst("deliver", "KD 471")).isEqualTo(2);
    assertThat(client.errText).contains("give one of o-1, o-2");
    assertThat(client.runFirst("deliver", "o-1", "o-2")).isEqualTo(2);
    assertThat(client.errText).contains("give one order");
    assertThat(client.first.getRequestCount()).isEqualTo(4);
  }

  private void answer(String... singleQuoted) {
    for (String body : singleQuoted) {
      client.respond(body.replace('\'', '"'));
    }
  }
}
