package grapevine.frontend.api.tablets;

import static grapevine.frontend.api.tablets.TwoTablets.bearer;
import static grapevine.frontend.api.tablets.TwoTablets.by;
import static grapevine.frontend.api.tablets.TwoTablets.waiting;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Hash128;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.tablets.PairedTablets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rules T1 to T5: pairing, removal, PINs and the log. */
@NullMarked
class TabletTest {
  private static final String REFUND = "{'pence':100,'reason':'Cold'}";
  private static final String NOTHING = "{'after':0,'through':0,'last':0,'sales':[]}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private TwoTablets two;

  @BeforeEach
  void open() {
    two = new TwoTablets(frontEnd);
  }

  @Test
  void t1_a_tablet_sells_months_after_it_was_paired() {
    frontEnd.setClock(frontEnd.nowMillis() + Duration.ofDays(90).toMillis());

    assertThat(two.sell(by("kim", 0), two.sale()).at("/payment/door/soldBy").asText())
        .isEqualTo("kim");
  }

  @Test
  void t1_a_tablet_has_a_cooks_rights_at_its_restaurant_and_no_more() {
    assertThat(get(two.at + "/orders").status()).isEqualTo(200);
    for (String path :
        List.of(
            two.at + "/takings",
            two.at + "/tablets",
            "/v1/restaurants/vine/orders",
            "/v1/orders",
            "/v1/personal-data")) {
      assertThat(get(path).status()).as(path).isEqualTo(403);
    }
    assertThat(two.tap(two.counter, by("mia", 0), two.at + "/tablets", "{'name':'Mine'}").status())
        .isEqualTo(403);
    assertThat(
            frontEnd
                .put("/v1/pin", "{\"pin\":\"402917\"}", "Authorization", bearer(two.counter))
                .status())
        .isEqualTo(403);
    assertThat(
            two.tap(two.counter, by("mia", 0), two.sell(by("kim", 0)) + "/refunds", REFUND)
                .status())
        .isEqualTo(403);
  }

  @Test
  void t1_a_refused_pairing_says_why() {
    assertThat(two.pair("Counter").text("detail")).contains("Another tablet has this name");
    for (int number = 3; number <= PairedTablets.MAX; number++) {
      done(two.pair("Till " + number));
    }
    assertThat(two.pair("One more").text("detail")).contains("50 tablets");
  }

  @Test
  void t2_a_removed_tablet_gets_nowhere_and_only_a_manager_can_send_its_sales() {
    setPin("mia", "402917");
    String sale = two.sell(by("kim", 0));

    JsonNode left =
        done(two.person("mia").delete(two.at + "/tablets/" + two.counter.path("id").asText()));

    assertThat(left.path("items").findValuesAsText("name")).containsExactly("Kitchen");
    for (HttpAnswer refused :
        List.of(
            get(two.at + "/orders"),
            get(sale),
            two.report(two.counter, NOTHING),
            refund(sale, "mia", "402917"),
            two.tap(two.counter, by("kim", 5), "/v1/device-orders", two.sale().toString()))) {
      assertThat(refused.json().path("tabletRemoved").asBoolean()).isTrue();
    }
    assertThat(sendAs("lee").status()).isEqualTo(403);
    assertThat(done(sendAs("mia")).at("/payment/door/soldBy").asText()).isEqualTo("kim");
  }

  @Test
  void t2_a_tablet_hears_that_it_was_removed_also_after_the_kit_was_revoked() throws Exception {
    done(two.person("mia").delete(two.at + "/tablets/" + two.counter.path("id").asText()));

    frontEnd.restartWithNextKey();

    assertThat(two.report(two.counter, NOTHING).json().path("tabletRemoved").asBoolean()).isTrue();
    HttpAnswer kept = two.report(two.kitchen, NOTHING);
    assertThat(kept.refusal()).isEqualTo("401 SESSION_INVALID");
    assertThat(kept.json().has("kitRevoked")).isTrue();
    assertThat(kept.json().has("tabletRemoved")).isFalse();
  }

  @Test
  void t3_a_managers_pin_allows_one_refund_and_the_audit_log_names_the_manager() {
    setPin("mia", "402917");
    String sale = two.sell(by("kim", 0));

    done(refund(sale, "mia", "402917"));

    assertThat(two.tap(two.counter, by("mia", 0), sale + "/refunds", REFUND).status())
        .isEqualTo(403);
    JsonNode log =
        done(Person.account(frontEnd, "boss", Role.OPERATOR).get("/v1/record?kind=REFUND"));
    assertThat(log.at("/items/0/by/name").asText()).isEqualTo("mia");
  }

  @Test
  void t3_a_cooks_pin_and_a_short_pin_allow_nothing() {
    setPin("kim", "402917");
    setPin("mia", "4029");
    String sale = two.sell(by("lee", 0));

    assertThat(refund(sale, "kim", "402917").text("detail")).contains("owner or a manager");
    assertThat(refund(sale, "mia", "4029").text("detail")).contains("six digits");
    assertThat(
            two.tap(
                    two.counter,
                    "{'author':'kim','pin':'402917'}",
                    sale + "/void",
                    "{'reason':'Mine'}")
                .status())
        .isEqualTo(403);
  }

  @Test
  void t3_a_refund_and_its_quote_need_a_manager_by_pin_or_by_login() {
    setPin("mia", "402917");
    String sale = two.sell(by("kim", 0));

    assertThat(quote(sale, bearer(two.counter), by("mia", 0)).status()).isEqualTo(403);
    assertThat(quote(sale, bearer(two.counter), "{'author':'mia','pin':'402918'}").text("detail"))
        .contains("PIN is wrong");
    done(quote(sale, bearer(two.counter), "{'author':'mia','pin':'402917'}"));
    assertThat(quote(sale, frontEnd.bearer("kim", Role.CUSTOMER), "{}").status()).isEqualTo(403);
    done(quote(sale, frontEnd.bearer("mia", Role.CUSTOMER), "{}"));
    assertThat(two.person("kim").post(sale + "/refunds", REFUND).status()).isEqualTo(403);
    done(two.person("mia").post(sale + "/refunds", REFUND));
  }

  @Test
  void t3_five_guesses_lock_a_pin_until_its_owner_chooses_a_new_one() {
    setPin("mia", "402917");
    String sale = two.sell(by("kim", 0));

    for (int guess = 0; guess < 5; guess++) {
      assertThat(refund(sale, "mia", "90210" + guess).status()).isEqualTo(403);
    }

    assertThat(refund(sale, "mia", "402917").text("detail")).contains("locked");
    assertThat(two.shop.get("/tablets").at("/people/2/locked").asBoolean()).isTrue();
    setPin("mia", "550318");
    done(refund(sale, "mia", "550318"));
  }

  @Test
  void t3_a_pin_that_is_easy_to_guess_is_refused() {
    for (String pin : List.of("1234", "777777", "987654")) {
      assertThat(two.person("mia").put("/v1/pin", "{'pin':'" + pin + "'}").text("detail"))
          .contains("too easy");
    }
  }

  @Test
  void t4_a_tap_counts_when_it_happened_whatever_the_tablets_date_is() {
    long now = frontEnd.nowMillis();
    ObjectNode sale = two.sale().put("at", Rfc3339.ofMillis(now - Duration.ofDays(1).toMillis()));

    JsonNode order = two.sell(by("kim", 20), sale);

    assertThat(Rfc3339.toMillis(order.path("placedAt").asText()))
        .isBetween(now - 20 * 60_000, now - 19 * 60_000);
    assertThat(two.listed()).isEmpty();
  }

  @Test
  void t4_a_void_names_its_author_whoever_sends_it() {
    String sale = two.sell(by("kim", 9));

    waiting(
        frontEnd.post(
            sale + "/void",
            "{\"reason\":\"Wrong\"}",
            "Authorization",
            two.shop.owner(),
            "Idempotency-Key",
            "v",
            "Grapevine-Tap",
            by("kim", 8).replace('\'', '"')));

    assertThat(two.listed()).containsExactly("VOID_OF_OTHERS_SALE 600 kim");
  }

  @Test
  void t4_the_list_names_a_tablet_that_is_silent_or_has_unsent_taps() {
    frontEnd.advance(Duration.ofMinutes(1));
    assertThat(mayHoldMore()).containsExactly("Counter", "Kitchen");

    done(two.report(two.counter, NOTHING));
    done(two.report(two.kitchen, "{'after':0,'through':1,'last':2,'sales':[]}"));

    assertThat(mayHoldMore()).containsExactly("Kitchen");
  }

  @Test
  void t5_the_position_passes_no_missing_sale_and_no_gap() {
    String there = two.sell(by("kim", 0), two.sale()).path("id").asText();
    String lost = DerivedIds.orderId(Hash128.ofText("lost", "sale"));
    String report = "{'after':%d,'through':3,'last':3,'sales':[{'orderId':'%s','voided':%b}]}";
    frontEnd.advance(Duration.ofMinutes(6));

    assertThat(
            done(two.report(two.counter, report.formatted(0, lost, false)))
                .path("missing")
                .toString())
        .contains(lost);
    assertThat(
            done(two.report(two.counter, report.formatted(0, there, true)))
                .path("missing")
                .toString())
        .contains(there);
    assertThat(
            done(two.report(two.counter, report.formatted(2, there, false)))
                .path("through")
                .asInt())
        .isZero();
    assertThat(
            done(two.report(two.counter, report.formatted(0, there, false)))
                .path("through")
                .asInt())
        .isEqualTo(3);
  }

  private List<String> mayHoldMore() {
    return two.shop
        .get("/tablets")
        .path("items")
        .valueStream()
        .filter(it -> it.path("mayHoldMore").asBoolean())
        .map(it -> it.path("name").asText())
        .toList();
  }

  private HttpAnswer sendAs(String name) {
    return frontEnd.post(
        "/v1/device-orders",
        two.sale().toString(),
        "Authorization",
        frontEnd.bearer(name, Role.CUSTOMER),
        "Idempotency-Key",
        "left",
        "Grapevine-Tap",
        by("kim", 5).replace('\'', '"'));
  }

  private void setPin(String name, String pin) {
    done(two.person(name).put("/v1/pin", "{'pin':'" + pin + "'}"));
  }

  private HttpAnswer refund(String sale, String author, String pin) {
    return two.tap(
        two.counter,
        "{'author':'%s','pin':'%s'}".formatted(author, pin),
        sale + "/refunds",
        REFUND);
  }

  private HttpAnswer quote(String sale, String bearer, String tap) {
    return frontEnd.post(
        sale + "/refunds/quotes",
        REFUND.replace('\'', '"'),
        "Authorization",
        bearer,
        "Grapevine-Tap",
        tap.replace('\'', '"'));
  }

  private HttpAnswer get(String path) {
    return frontEnd.get(path, "Authorization", bearer(two.counter));
  }
}
