package grapevine.frontend.api.tablets;

import static grapevine.frontend.api.tablets.TwoTablets.by;
import static grapevine.frontend.api.tablets.TwoTablets.waiting;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.QuarterHour;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules T6 to T8: what the server cannot refuse is recorded beside what is there. */
@NullMarked
class MergeRuleTest {
  private static final String BY_CARD =
      "{'payments':[{'method':'CARD_AT_DOOR','pence':680}],'tipPence':80,'shown':{'toCollectPence':600}}";
  private static final String IN_CASH = "{'payments':[{'method':'CASH','pence':600}]}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private TwoTablets two;

  @BeforeEach
  void open() {
    two = new TwoTablets(frontEnd);
  }

  @ParameterizedTest
  @CsvSource({"FIRST, 600, 600", "SECOND, 0, 680", "BOTH, 600, 1280"})
  void t6_a_second_hand_over_replaces_nothing_until_a_manager_says_what_happened(
      String happened, int tillPence, int collectedPence) {
    String order = collectedInCash();

    done(two.tap(two.kitchen, by("lee", 3), order + "/collect", BY_CARD));

    assertThat(till("")).isEqualTo(600);
    assertThat(two.listed()).containsExactly("SECOND_HAND_OVER 680 lee");
    done(settle("{'happened':'" + happened + "'}"));
    assertThat(till("")).isEqualTo(tillPence);
    assertThat(done(two.person("mia").get(order)).at("/balance/collectedPence").asInt())
        .isEqualTo(collectedPence);
    assertThat(done(settle("{'happened':'FIRST'}")).path("happened").asText()).isEqualTo(happened);
  }

  @Test
  void t6_each_further_payment_of_the_same_amount_is_listed_and_can_count() {
    String order = collectedInCash();

    done(two.tap(two.kitchen, by("lee", 3), order + "/collect", IN_CASH));
    done(two.tap(two.kitchen, by("lee", 2), order + "/collect", IN_CASH));

    assertThat(till("")).isEqualTo(600);
    assertThat(two.listed())
        .containsExactly("SECOND_HAND_OVER 600 lee", "SECOND_HAND_OVER 600 lee");
    for (JsonNode item : two.shop.get("/takings").at("/ledger/till/items")) {
      String id = item.at("/discrepancy/id").asText();
      done(
          two.person("mia")
              .put(two.at + "/discrepancies/" + id + "/settlement", "{'happened':'BOTH'}"));
    }
    assertThat(till("")).isEqualTo(1800);
  }

  @Test
  void t6_a_retry_is_not_listed_even_if_a_manager_sends_it_after_a_correction() {
    String order = ready(two.shop.basket(two.pie));
    String body = IN_CASH.replace('\'', '"');
    String key = UUID.randomUUID().toString();
    String tablet = TwoTablets.bearer(two.counter);
    done(frontEnd.post(order + "/collect", body, "Authorization", tablet, "Idempotency-Key", key));

    done(frontEnd.post(order + "/collect", body, "Authorization", tablet, "Idempotency-Key", key));
    done(
        two.person("mia")
            .post(order + "/payments", "{'payments':[{'method':'CARD_AT_DOOR','pence':600}]}"));
    done(
        frontEnd.post(
            order + "/collect", body, "Authorization", two.shop.owner(), "Idempotency-Key", key));

    assertThat(two.listed()).isEmpty();
    assertThat(till("")).isZero();
  }

  @Test
  void t6_a_hand_over_of_the_waiting_day_names_no_tap_so_the_same_payment_is_taken_for_a_retry() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);
    String order = collectedInCash();

    done(two.tap(two.kitchen, by("lee", 3), order + "/collect", IN_CASH));

    assertThat(two.listed()).isEmpty();
    assertThat(till("")).isEqualTo(600);
  }

  @Test
  void t6_both_hand_overs_are_named_with_person_tablet_and_time_and_the_earlier_comes_first() {
    String order = collectedInCash();

    done(two.tap(two.kitchen, by("lee", 3), order + "/collect", BY_CARD));

    JsonNode both = two.shop.get("/takings").at("/ledger/till/items/0/handOvers");
    assertThat(both.findValuesAsText("name")).containsExactly("lee", "kim");
    assertThat(both.findValuesAsText("tablet")).containsExactly("Kitchen", "Counter");
    assertThat(both.findValuesAsText("method")).containsExactly("CARD_AT_DOOR", "CASH");
    assertThat(both.findValuesAsText("at")).doesNotHaveDuplicates().isSorted();
  }

  @Test
  void t6_a_cook_cannot_reverse_cash_through_the_api_after_the_cash_up() {
    String order = collectedInCash();
    cashUp();

    done(two.person("lee").post(order + "/collect", BY_CARD));

    assertThat(done(two.person("mia").get(order)).at("/payments/0/method").asText())
        .isEqualTo("CASH");
    assertThat(two.listed()).containsExactly("SECOND_HAND_OVER 680 lee");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'payments':[{'method':'CARD_AT_DOOR','pence':680}],'tipPence':80} | SECOND_HAND_OVER 680 lee",
        "{'tipPence':80} | SECOND_HAND_OVER 680 lee",
        "{'tipPence':80,'shown':{'toCollectPence':600}} | SECOND_HAND_OVER 680 lee",
        "{'payments':[{'method':'CASH','pence':600}]} | SECOND_HAND_OVER 600 lee",
        "{'shown':{'toCollectPence':600}} | SECOND_HAND_OVER 600 lee",
        "{} | \"\""
      })
  void t6_a_second_hand_over_is_listed_if_it_takes_money_whatever_else_it_leaves_out(
      String body, String listed) {
    String order = collectedInCash();

    done(two.person("lee").post(order + "/collect", body));

    assertThat(String.join(", ", two.listed())).isEqualTo(listed);
    assertThat(till("")).isEqualTo(600);
  }

  @Test
  void t6_rounding_that_is_not_the_shops_is_listed_and_settled_with_one_tap() {
    ObjectNode sale = two.sale();
    sale.withObject("/charged").put("cashStepPence", 500);

    two.sell(by("kim", 0), sale);

    assertThat(two.listed()).containsExactly("OTHER_ROUNDING -100 kim");
    done(settle("{}"));
    assertThat(discrepancy().path("settled").asBoolean()).isTrue();
    assertThat(discrepancy().path("tablet").asText()).isEqualTo("Counter");
  }

  @Test
  void t6_an_unknown_choice_is_listed_although_it_is_free() {
    ObjectNode sale = two.sale();
    ((ObjectNode) sale.at("/counter/lines/0")).putArray("choices").add("truffle");
    ((ObjectNode) sale.at("/charged/lines/0"))
        .put("unitPricePence", 0)
        .putArray("choices")
        .add("Truffle");

    two.sell(by("kim", 0), sale);

    assertThat(two.listed()).contains("OFF_MENU 0 kim");
  }

  @Test
  void t6_tax_that_is_left_out_is_listed() {
    two.shop.put(
        "/vat",
        "{'number':'GB123456789','address':'Here','rates':[{'of':'ALL_DISHES','percent':20}]}");
    ObjectNode sale = two.sale();
    sale.withObject("/charged").put("taxAdded", true);

    two.sell(by("kim", 0), sale);

    assertThat(two.listed()).containsExactly("OTHER_TAX -100 kim");
  }

  @Test
  void t6_a_sale_that_is_dated_a_month_back_is_listed_today() {
    two.sell(by("kim", Duration.ofDays(30).toMinutes()));

    assertThat(two.listed()).containsExactly("OTHER_DAY 600 kim");
  }

  @Test
  void t6_a_price_that_was_changed_after_the_sale_is_no_discrepancy() {
    frontEnd.advance(Duration.ofMinutes(10));
    two.shop.put(
        "/menu/items/" + two.pie, "{'category':'Pies','name':'Leek pie','pricePence':700}");

    two.sell(by("kim", 4));
    assertThat(two.listed()).isEmpty();

    two.sell(by("kim", 0));
    assertThat(two.listed()).containsExactly("OTHER_PRICE -100 kim");
  }

  @Test
  void t7_a_late_order_says_where_it_was_taken_and_whether_it_is_finished() {
    assertThat(two.sell(by("kim", 0), two.sale()).has("takenOffline")).isFalse();
    assertThat(
            two.sell(by("kim", 5), two.sale().put("finished", true))
                .path("takenOffline")
                .toString())
        .isEqualTo("{\"tablet\":\"Counter\",\"finished\":true}");
  }

  @Test
  void t7_a_late_sale_takes_nothing_from_a_later_count() {
    String stock = "/menu/items/" + two.pie + "/stock";
    two.shop.put(stock, "{'portions':10}");
    frontEnd.advance(Duration.ofMinutes(10));

    two.sell(by("kim", Duration.ofDays(1).toMinutes()));
    two.sell(by("kim", 5));

    assertThat(two.shop.get("/menu").findValue("portionsLeft").asInt()).isEqualTo(9);
  }

  @Test
  void t8_sales_and_voids_that_arrive_after_the_cash_up_count_in_the_drawer_of_their_day() {
    String today = today();
    String before = two.sell(by("kim", 0));
    frontEnd.advance(Duration.ofMinutes(30));
    cashUp();

    two.sell(by("kim", 20));
    two.sell(by("kim", 19));
    String undone = two.sell(by("kim", 15));
    for (String sale : List.of(undone, before)) {
      assertThat(
              waiting(two.tap(two.counter, by("kim", 14), sale + "/void", "{'reason':'Undone'}"))
                  .path("status")
                  .asText())
          .isEqualTo("CANCELLED");
    }

    assertThat(two.listed()).contains("AFTER_CASH_UP 600 kim", "VOID_OF_CLOSED_DAY 600 kim");
    for (JsonNode item : two.shop.get("/takings").at("/ledger/till/items")) {
      if (item.path("kind").asText().equals("VOID_OF_CLOSED_DAY")) {
        String id = item.at("/discrepancy/id").asText();
        done(
            two.person("mia")
                .put(
                    two.at + "/discrepancies/" + id + "/settlement",
                    "{'decision':'VOIDED_BEFORE_CASH_UP'}"));
      }
    }
    assertThat(till("?from=" + today)).isEqualTo(1200);
    goToNextDay();
    assertThat(till("")).isZero();
    assertThat(two.shop.get("/takings").at("/ledger/totals/grossPence").asInt()).isEqualTo(600);
  }

  @Test
  void t8_cash_for_tomorrows_order_that_arrives_after_the_cash_up_counts_in_todays_drawer() {
    String today = today();
    String order = readyForTomorrow();
    frontEnd.advance(Duration.ofMinutes(30));
    cashUp();

    done(two.tap(two.counter, by("kim", 20), order + "/collect", IN_CASH));

    assertThat(two.listed()).containsExactly("AFTER_CASH_UP 600 kim");
    assertThat(till("?from=" + today)).isEqualTo(600);
    goToNextDay();
    assertThat(till("")).isZero();
  }

  @Test
  void t8_an_early_hand_over_counts_on_its_own_day_although_it_arrives_on_the_day_of_the_order() {
    String today = today();
    String order = readyForTomorrow();
    goToNextDay();

    done(two.tap(two.counter, by("kim", 24 * 60 - 10), order + "/collect", IN_CASH));

    assertThat(till("?from=" + today)).isEqualTo(600);
    assertThat(till("")).isZero();
  }

  @Test
  void t8_an_early_hand_over_counts_on_its_own_day_without_a_majority() {
    String order = readyForTomorrow();
    assertThat(till("")).isZero();
    frontEnd.cluster().loseMajority();

    done(two.tap(two.counter, by("kim", 0), order + "/collect", IN_CASH));

    assertThat(till("")).isEqualTo(600);
    frontEnd.cluster().regainMajority();
    goToNextDay();
    assertThat(till("")).isZero();
  }

  @Test
  void t8_cash_for_yesterdays_order_that_arrives_after_the_cash_up_counts_in_todays_drawer() {
    String order = ready(two.shop.basket(two.pie));
    cashUp();
    goToNextDay();
    String today = today();
    cashUp();

    done(two.tap(two.counter, by("kim", 20), order + "/collect", IN_CASH));

    assertThat(two.listed()).contains("AFTER_CASH_UP 600 kim");
    assertThat(till("?from=" + today)).isEqualTo(600);
    goToNextDay();
    assertThat(till("")).isZero();
  }

  @Test
  void t8_a_drivers_cash_that_was_counted_but_recorded_later_stays_in_its_own_drawer() {
    String today = today();
    two.shop.put("/payments", "{'methods':['CASH']}");
    ObjectNode basket =
        two.shop
            .basket(two.pie, two.pie, two.pie)
            .put("service", "DELIVERY")
            .put("paymentMethod", "CASH");
    basket.putObject("deliverTo").put("name", "Ann").put("line1", "1 Stockton Road");
    JsonNode order = done(two.person("kim").post("/v1/telephone-orders", basket.toString()));
    int pence = order.path("totalPence").asInt();
    cashUp();
    two.person("kim")
        .work(order.path("id").asText(), "prepare", "ready", "hand-over", "pick-up", "deliver");

    done(
        two.person("mia")
            .post(
                two.at + "/hand-ins",
                "{'driverId':'kim','pence':%d,'beforeCashUp':true}".formatted(pence)));

    goToNextDay();
    assertThat(till("?from=" + today + "&to=" + today)).isEqualTo(pence);
    assertThat(till("")).isZero();
  }

  private String collectedInCash() {
    String order = ready(two.shop.basket(two.pie));
    frontEnd.advance(Duration.ofMinutes(10));
    done(two.tap(two.counter, by("kim", 0), order + "/collect", IN_CASH));
    return order;
  }

  private String readyForTomorrow() {
    long tomorrow = QuarterHour.of(frontEnd.nowMillis() + Duration.ofDays(1).toMillis());
    return ready(two.shop.basket(two.pie).put("wantedAt", Rfc3339.ofMillis(tomorrow)));
  }

  /** Returns the order's path. */
  private String ready(ObjectNode basket) {
    String id = done(two.shop.order("ann", basket)).path("id").asText();
    two.shop.work(id, "accept", "prepare", "ready");
    return "/v1/orders/" + id;
  }

  private String today() {
    return two.shop.get("/takings").path("from").asText();
  }

  private void goToNextDay() {
    frontEnd.setClock(frontEnd.nowMillis() + Duration.ofDays(1).toMillis());
  }

  private void cashUp() {
    done(two.person("mia").post(two.at + "/cash-ups", "{'day':'%s'}".formatted(today())));
  }

  private JsonNode discrepancy() {
    return two.shop.get("/takings").at("/ledger/till/items").findValue("discrepancy");
  }

  private HttpAnswer settle(String body) {
    return two.person("mia")
        .put(two.at + "/discrepancies/" + discrepancy().path("id").asText() + "/settlement", body);
  }

  private int till(String query) {
    return two.shop.get("/takings" + query).at("/ledger/cashInTillPence").asInt(-1);
  }
}
