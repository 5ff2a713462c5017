package grapevine.frontend.api;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A London restaurant works through midnight, 04:00, New Year and both changes of the clocks.
 * Midnight and 04:00 are in summer, when they differ from those of UTC.
 */
@NullMarked
class ClockBoundariesApiTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String pie;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    frontEnd.cluster().reportAllChanges();
    shop = new Shop(frontEnd);
    pie = shop.addDish("Hot", "Pie", 1200);
    shop.put("/payments", "{'methods':['CASH']}");
    shop.put(
        "/vat",
        "{'number':'123456789','address':'1 Elvet','rates':[{'of':'ALL_DISHES','percent':20}]}");
  }

  /** A second order, just after the moment, shows whether a new business day has begun. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # name,         moment,               answer by (UTC),  day,        placed in London, second order's day
          midnight,       2027-06-15T23:00:00Z, 2027-06-15T23:05, 2027-06-15, 2027-06-15 23:55, 2027-06-15
          04:00,          2027-07-01T03:00:00Z, 2027-07-01T03:05, 2027-06-30, 2027-07-01 03:55, 2027-07-01
          New Year,       2028-01-01T00:00:00Z, 2028-01-01T00:05, 2027-12-31, 2027-12-31 23:55, 2027-12-31
          clocks forward, 2027-03-28T01:00:00Z, 2027-03-28T01:05, 2027-03-27, 2027-03-28 00:55, 2027-03-27
          23 hours end,   2027-03-28T03:00:00Z, 2027-03-28T03:05, 2027-03-27, 2027-03-28 03:55, 2027-03-28
          clocks back,    2027-10-31T01:00:00Z, 2027-10-31T01:05, 2027-10-30, 2027-10-31 01:55, 2027-10-30
          25 hours end,   2027-10-31T04:00:00Z, 2027-10-31T04:05, 2027-10-30, 2027-10-31 03:55, 2027-10-31
          """)
  void an_order_keeps_its_ten_minutes_stays_on_the_board_and_counts_on_one_day(
      String name,
      Instant moment,
      String answerBy,
      LocalDate day,
      String placed,
      LocalDate secondDay)
      throws IOException {
    setClock(moment, -5);
    String first = place();

    setClock(moment, 2);
    JsonNode board = shop.get("/orders").path("items");
    assertThat(board).singleElement().matches(it -> it.path("id").asText().equals(first));
    assertThat(board.at("/0/answerBy").asText()).startsWith(answerBy);
    complete(first);
    complete(place());

    assertThat(shop.get("/takings").path("from").asText()).as("today").isEqualTo("" + secondDay);
    setClock(moment, 3 * 24 * 60);
    for (LocalDate each : List.of(day.minusDays(1), day, day.plusDays(1))) {
      long sales = Stream.of(day, secondDay).filter(each::equals).count();
      JsonNode takings = shop.get("/takings?from=" + each);
      assertThat(takings.path("orders").asLong()).as("orders of %s", each).isEqualTo(sales);
      assertThat(cells("/orders/export?from=" + each, "Number")).hasSize((int) sales);
    }
    assertThat(cells("/ledger/export?from=" + day, "Kind", "Day", "Time (London)"))
        .containsOnlyOnce("SALE|" + day + "|" + placed);
  }

  @Test
  void the_night_of_new_year_is_in_the_old_years_books_and_a_refund_next_day_in_the_new()
      throws IOException {
    shop.setClock("2027-12-31T23:55:00Z");
    String order = place();
    shop.setClock("2028-01-01T00:20:00Z");
    complete(order);
    refund(order, 120);
    shop.setClock("2028-01-01T04:05:00Z");
    refund(order, 240);

    JsonNode receipt = done(owner().get("/v1/orders/" + order + "/receipt"));
    assertThat(receipt.path("placedAt").asText()).startsWith("2027-12-31T23:55");
    assertThat(receipt.path("suppliedAt").asText()).startsWith("2028-01-01T00:20");
    assertThat(done(owner().get("/v1/orders/" + order + "/credit-notes")).findValuesAsText("day"))
        .containsExactly("2027-12-31", "2028-01-01");
    assertThat(cells("/takings/export?from=2027-01-01&to=2027-12-31", "Day", "Gross", "VAT"))
        .containsExactly("2027-12-31|10.80|1.80", "2027-12-31||");
    assertThat(cells("/takings/export?from=2028-01-01&to=2028-12-31", "Day", "Gross", "VAT"))
        .containsExactly("2028-01-01|-2.40|-0.40", "2028-01-01||");
    String both = "?from=2027-12-31&to=2028-01-01";
    assertThat(cells("/takings/xero" + both, "*InvoiceNumber", "*InvoiceDate", "*UnitAmount"))
        .containsExactly("GV-20271231|31/12/2027|10.80", "GV-20280101|01/01/2028|-2.40");
    String accounts = "&salesAccount=Sales&vatAccount=VAT&cashAccount=Cash";
    assertThat(cells("/takings/quickbooks" + both + accounts, "*JournalNo", "*JournalDate"))
        .containsOnly("GV-20271231|31/12/2027", "GV-20280101|01/01/2028");
  }

  @ParameterizedTest
  @CsvSource({
    "2027-03-28,  92, 2027-03-28T00:00, 2027-03-28T22:45",
    "2027-10-31, 100, 2027-10-30T23:00, 2027-10-31T23:45"
  })
  void the_slots_of_a_short_or_long_day_run_from_its_midnight_to_the_next(
      LocalDate date, int count, String first, String last) {
    shop.setClock(date.minusDays(1) + "T12:00:00Z");

    List<String> slots = shop.get("/slots?date=" + date).findValuesAsText("at");

    assertThat(slots).hasSize(count).doesNotHaveDuplicates();
    assertThat(slots.get(0)).startsWith(first);
    assertThat(slots.get(count - 1)).startsWith(last);
  }

  /** The restaurant opens on one evening only, from 18:00 to 05:00. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "midnight,       2027-06-15T23:00:00Z, tue, 2027-06-16T04:00:00Z",
    "04:00,          2027-07-01T03:00:00Z, wed, 2027-07-01T04:00:00Z",
    "New Year,       2028-01-01T00:00:00Z, fri, 2028-01-01T05:00:00Z",
    "clocks forward, 2027-03-28T01:00:00Z, sat, 2027-03-28T04:00:00Z",
    "clocks back,    2027-10-31T01:00:00Z, sat, 2027-10-31T05:00:00Z"
  })
  void a_pause_lasts_its_real_minutes_and_the_night_ends_by_the_wall_clock(
      String name, Instant moment, String evening, Instant closes) {
    shop.put("/hours", "{'hours':{'" + evening + "':[['18:00','05:00']]}}");
    setClock(moment, -10);
    assertThat(isOrderable()).as("before the pause").isTrue();
    shop.put("/pause", "{'until':'" + moment.plus(Duration.ofMinutes(20)) + "'}");

    setClock(moment, 19);
    assertThat(isOrderable()).as("in the pause").isFalse();
    setClock(moment, 20);
    assertThat(isOrderable()).as("after the pause").isTrue();
    setClock(closes, -1);
    assertThat(isOrderable()).as("at 04:59").isTrue();
    setClock(closes, 0);
    assertThat(isOrderable()).as("at 05:00").isFalse();
  }

  private void setClock(Instant moment, int minutesLater) {
    frontEnd.setClock(moment.plus(Duration.ofMinutes(minutesLater)).toEpochMilli());
  }

  private boolean isOrderable() {
    return shop.quote("ann", shop.basket(pie)).path("orderable").asBoolean();
  }

  private String place() {
    return done(shop.order("ann", shop.basket(pie).put("paymentMethod", "CASH")))
        .path("id")
        .asText();
  }

  private void complete(String order) {
    shop.work(order, "accept", "prepare", "ready", "collect");
  }

  private void refund(String order, int pence) {
    done(
        owner()
            .post("/v1/orders/" + order + "/refunds", "{'reason':'Cold','pence':" + pence + "}"));
  }

  /** A new session each time, because the clock moves by months. */
  private Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  private List<String> cells(String file, String... headings) throws IOException {
    return owner().rows("/v1/restaurants/" + shop.id() + file).stream()
        .map(row -> Stream.of(headings).map(row::get).collect(Collectors.joining("|")))
        .toList();
  }
}
