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
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rule T9 for dishes: their money stays in a colleague's paid sale until a manager decides. */
@NullMarked
class RemovalRuleTest {
  private static final String ONE_LEFT = "{'lines':[{'line':0,'quantity':1}],'reason':'Run out'}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private TwoTablets two;
  private String id;
  private String sale;

  @BeforeEach
  void kimSellsThreePies() {
    two = new TwoTablets(frontEnd);
    ObjectNode three = two.sale();
    ((ObjectNode) three.at("/counter/lines/0")).put("quantity", 3);
    sell(three);
  }

  @Test
  void t9_the_kitchen_loses_the_dishes_at_once_and_the_books_when_a_manager_allows_it() {
    JsonNode order = waiting(two.person("lee").post(sale + "/shorten", ONE_LEFT));
    waiting(two.person("lee").post(sale + "/shorten", ONE_LEFT));

    assertThat(order.at("/authors/removedDishesCount").asBoolean()).isTrue();
    assertThat(order.at("/balance/overpaidPence").asInt()).isZero();
    assertThat(two.shop.get("/orders").at("/items/0/lines/0/quantity").asInt()).isOne();
    assertThat(two.listed()).containsExactly("REMOVAL_FROM_OTHERS_SALE 1200 lee");
    assertThat(ledger().at("/till/items/0/reason").asText()).isEqualTo("Run out");
    two.person("lee").work(id, "prepare", "ready", "collect");
    assertThat(books()).isEqualTo("1800 sold, 1800 in the till");

    done(decide("VOIDED"));
    done(decide("VOIDED"));

    assertThat(books()).isEqualTo("600 sold, 1800 in the till");
    assertThat(done(two.person("mia").get(sale)).path("authors").has("removedDishesCount"))
        .isFalse();
    done(two.person("mia").post(sale + "/refunds", "{'pence':1200,'reason':'Run out'}"));
    assertThat(books()).isEqualTo("600 sold, 600 in the till");
  }

  @Test
  void t9_a_sale_that_stands_keeps_its_dishes_in_the_books() {
    waiting(shortenOnTablet(by("lee", 0)));

    assertThat(decide("VOIDED_BEFORE_CASH_UP").text("detail")).contains("SALE_STANDS or VOIDED");
    done(decide("SALE_STANDS"));

    assertThat(books()).isEqualTo("1800 sold, 1800 in the till");
    assertThat(ledger().findValue("settled").asBoolean()).isTrue();
  }

  @Test
  void t9_a_removal_that_is_allowed_after_the_cash_up_leaves_the_closed_day_as_it_was() {
    String day = two.shop.get("/takings").path("from").asText();
    waiting(shortenOnTablet(by("lee", 0)));
    two.person("lee").work(id, "prepare", "ready", "collect");
    String discrepancy = ledger().findValue("discrepancy").path("id").asText();
    done(two.person("mia").post(two.at + "/cash-ups", "{'day':'" + day + "'}"));
    frontEnd.advance(Duration.ofHours(16));

    done(
        two.person("mia")
            .put(
                two.at + "/discrepancies/" + discrepancy + "/settlement", "{'decision':'VOIDED'}"));

    JsonNode closed = two.shop.get("/takings?from=" + day + "&to=" + day).path("ledger");
    assertThat(closed.at("/totals/grossPence").asInt()).isEqualTo(1800);
    assertThat(books()).isEqualTo("-1200 sold, 0 in the till");
  }

  @Test
  void t9_a_removal_that_is_allowed_after_a_void_takes_nothing_off_twice() {
    waiting(shortenOnTablet(by("lee", 0)));
    done(two.person("mia").post(sale + "/void", "{'reason':'Left'}"));

    done(decide("VOIDED"));

    assertThat(books()).isEqualTo("0 sold, 0 in the till");
  }

  @Test
  void t9_the_sellers_name_without_a_pin_removes_no_money() {
    waiting(shortenOnTablet(by("kim", 0)));

    assertThat(books()).isEqualTo("1800 sold, 1800 in the till");
  }

  @Test
  void t9_the_seller_and_a_manager_need_nobody() {
    done(two.person("kim").post(sale + "/shorten", "{'lines':[{'line':0,'quantity':2}]}"));
    done(two.person("mia").post(sale + "/shorten", ONE_LEFT));

    assertThat(books()).isEqualTo("600 sold, 1800 in the till");
  }

  @Test
  void t9_a_failed_check_of_age_is_a_removal_too() {
    String ale =
        done(two.person("mia")
                .post(
                    two.at + "/menu/items",
                    "{'category':'Drinks','name':'Ale','pricePence':400,'rules':{'adultsOnly':true}}"))
            .path("id")
            .asText();
    ObjectNode both = two.sale();
    both.withArray("/counter/lines").addObject().put("itemId", ale).put("quantity", 1);
    both.withArray("/charged/lines")
        .addObject()
        .put("name", "Ale")
        .put("unitPricePence", 400)
        .putArray("choices");
    sell(both);
    two.person("lee").work(id, "prepare", "ready");

    JsonNode order = waiting(two.person("lee").post(sale + "/fail-id-check", "{}"));

    assertThat(order.at("/lines/1/quantity").asInt(-1)).isZero();
    assertThat(books()).isEqualTo("2800 sold, 2800 in the till");
    done(decide("VOIDED"));
    assertThat(books()).isEqualTo("2400 sold, 2800 in the till");
  }

  @Test
  void t9_on_the_waiting_day_a_removal_needs_a_pin_at_once_and_a_cancellation_still_waits() {
    done(two.person("mia").put("/v1/pin", "{'pin':'402917'}"));
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);

    HttpAnswer refused = shortenOnTablet(by("lee", 0));

    assertThat(refused.refusal()).isEqualTo("403 NOT_ALLOWED");
    assertThat(refused.text("detail")).contains("the seller or a manager has to do this");
    assertThat(two.listed()).isEmpty();
    done(shortenOnTablet("{'author':'lee','approver':'mia','pin':'402917'}"));
    waiting(two.person("lee").post(sale + "/cancel", "{}"));
    assertThat(books()).isEqualTo("600 sold, 1800 in the till");
  }

  private void sell(ObjectNode request) {
    id = two.sell(by("kim", 0), request).path("id").asText();
    sale = "/v1/orders/" + id;
    frontEnd.advance(Duration.ofMinutes(5));
  }

  private HttpAnswer shortenOnTablet(String tap) {
    return two.tap(two.kitchen, tap, sale + "/shorten", ONE_LEFT);
  }

  private HttpAnswer decide(String decision) {
    String discrepancy = ledger().findValue("discrepancy").path("id").asText();
    return two.person("mia")
        .put(
            two.at + "/discrepancies/" + discrepancy + "/settlement",
            "{'decision':'" + decision + "'}");
  }

  private JsonNode ledger() {
    return two.shop.get("/takings").path("ledger");
  }

  private String books() {
    JsonNode ledger = ledger();
    return "%s sold, %s in the till"
        .formatted(ledger.at("/totals/grossPence"), ledger.path("cashInTillPence"));
  }
}
