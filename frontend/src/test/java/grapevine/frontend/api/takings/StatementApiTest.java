package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.places.OpenDataFetchUpdate.AreaLoaded;
import grapevine.ordering.places.OpenDataFetchUpdate.AreaRequested;
import grapevine.ordering.places.OpenDataFetchUpdate.RestaurantFound;
import grapevine.ordering.places.Tile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of terms and statements that the seeded months do not reach. */
@NullMarked
class StatementApiTest {
  private static final String TERMS =
      "{'from':'%s','terms':{'commissionBasisPoints':%d,'perOrderPence':20,'serviceFeeTo':'OPERATOR','deliveryTo':'COURIER','vouchersPaidBy':'OPERATOR'}}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private MarketplaceShop oak;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    frontEnd.cluster().reportAllChanges();
    goTo("2027-01-30T18:00");
    oak = new MarketplaceShop(frontEnd, false);
  }

  @Test
  void without_terms_the_courier_gets_the_fee_and_the_restaurant_keeps_the_rest() {
    long totalPence = deliver("cat").path("totalPence").asLong();

    JsonNode shares = oak.statement("2027-01").path("shares");
    assertThat(shares.path("restaurantPence").asLong())
        .isEqualTo(totalPence - MarketplaceShop.DELIVERY);
    assertThat(shares.path("couriersPence").asInt()).isEqualTo(MarketplaceShop.DELIVERY);
    assertThat(shares.at("/deliveryFees/basisPence").asInt()).isEqualTo(MarketplaceShop.DELIVERY);
    assertThat(oak.shop.get("/takings").has("marketplace")).isFalse();
  }

  @Test
  void a_restaurant_from_the_map_is_in_the_month_once_it_has_an_order() {
    Tile tile = Tile.at(54.767, -1.573);
    List<String> ids = List.of("osm-node-1", "osm-node-2");
    long now = frontEnd.nowMillis();
    frontEnd.cluster().make(AreaRequested.now(tile, now));
    for (String id : ids) {
      frontEnd
          .cluster()
          .make(
              new RestaurantFound(
                  id,
                  id,
                  54.767,
                  -1.573,
                  List.of("indian"),
                  OpeningHours.always(),
                  null,
                  null,
                  null,
                  now,
                  null));
    }
    frontEnd.cluster().make(new AreaLoaded(tile, List.of("osm"), ids, now));
    // The map has lost both since.
    frontEnd.cluster().make(new AreaLoaded(tile, List.of("osm"), List.of(), now + 1));
    assertThat(done(operator().get("/v1/statements/2027-01")).path("restaurants")).isEmpty();

    String dish = "{'category':'Hot','name':'Dal','pricePence':900}";
    String dal =
        done(operator().post("/v1/restaurants/osm-node-1/menu/items", dish)).path("id").asText();
    ObjectNode basket = oak.shop.basket(dal).put("restaurantId", "osm-node-1");
    String order = done(oak.shop.order("ann", basket)).path("id").asText();
    frontEnd.cluster().give("osm-node-1", "owner");
    oak.owner().work(order, "accept", "prepare", "ready", "collect");

    assertThat(
            done(operator().get("/v1/statements/2027-01"))
                .path("restaurants")
                .findValuesAsText("name"))
        .containsExactly("osm-node-1");
  }

  @Test
  void new_terms_never_change_an_earlier_month() {
    done(setTerms("/v1", "2027-01-01", 1000));
    deliver("cat");
    goTo("2027-02-01T04:00");
    JsonNode january = oak.statement("2027-01");

    assertThat(setTerms("/v1", "2027-01-31", 2000).text("pointer")).isEqualTo("/from");
    assertThat(setTerms(oak.path(), "2027-01-01", 2000).text("pointer")).isEqualTo("/from");
    done(setTerms("/v1", "2027-02-01", 2000));

    assertThat(oak.statement("2027-01")).isEqualTo(january);
    assertThat(january.path("over").asBoolean()).isTrue();
    assertThat(oak.statement("2027-02").path("over").asBoolean()).isFalse();
  }

  @Test
  void own_terms_replace_the_default_ones_until_they_are_ended_and_the_audit_log_has_both() {
    deliver("cat");
    goTo("2027-01-31T18:00");
    confirm("/v1", TERMS.formatted("2027-01-01", 1000));
    assertThat(commission()).isEqualTo(124);

    confirm(oak.path(), TERMS.formatted("2027-01-15", 2000));
    assertThat(commission()).isEqualTo(247);
    assertThat(oak.statement("2027-01").path("terms").findValuesAsText("from"))
        .containsExactly("2027-01-01", "2027-01-15");

    confirm(oak.path(), "{'from':'2027-01-10','deleteLater':true}");
    assertThat(commission()).isEqualTo(124);
    assertThat(done(operator().get("/v1/record?kind=TERMS_SET")).path("items")).hasSize(3);
  }

  @Test
  void new_terms_reprice_sold_orders_only_by_the_amounts_that_the_operator_has_confirmed() {
    done(setTerms("/v1", "2027-01-01", 1000));
    String first = deliver("cat").path("id").asText();
    deliver("cat");
    goTo("2027-01-31T18:00");
    String terms = TERMS.formatted("2027-01-01", 2000);

    JsonNode asked = putTerms(oak.path(), terms).json().path("repricing");
    assertThat(asked.path("orders").asInt()).isEqualTo(2);
    assertThat(asked.path("balancePence").asInt()).isEqualTo(2 * (247 - 124));
    assertThat(commission()).isEqualTo(2 * 124);

    done(oak.owner().post("/v1/orders/" + first + "/refunds", "{'reason':'Cold'}"));
    HttpAnswer again = putTerms(oak.path(), confirming(terms, asked));
    assertThat(again.text("code")).isEqualTo("REPRICING_UNCONFIRMED");
    assertThat(again.json().at("/repricing/balancePence").asInt()).isEqualTo(247 - 124);

    // Today's orders do not make the question outdated, or a busy site could never answer it.
    deliver("cat");
    done(putTerms(oak.path(), confirming(terms, again.json().path("repricing"))));
    assertThat(commission()).isEqualTo(2 * 247);
  }

  @Test
  void new_terms_keep_those_that_were_entered_ahead() {
    done(setTerms("/v1", "2027-03-01", 2000));

    assertThat(done(setTerms("/v1", "2027-02-01", 1000)).path("defaults").findValuesAsText("from"))
        .containsExactly("2027-02-01", "2027-03-01");
  }

  @Test
  void a_meal_that_a_voucher_has_paid_in_full_is_owed_to_the_restaurant() {
    done(setTerms("/v1", "2027-01-01", 1000));
    oak.shop.issueVoucher("SORRY", 2000, 1, 1);
    JsonNode order = oak.accept("ann", oak.shop.basket(oak.pie).put("voucher", "SORRY"));
    oak.handOver(order.path("id").asText(), null);

    assertThat(oak.statement("2027-01").at("/shares/balancePence").asInt())
        .isEqualTo(20 - MarketplaceShop.PIE);
  }

  @Test
  void a_discount_that_a_device_has_given_is_no_voucher_of_the_operator() {
    done(setTerms("/v1", "2027-01-01", 0));
    oak.sendLateSale(Duration.ofMinutes(5), 1000);

    assertThat(oak.statement("2027-01").at("/shares/vouchers/basisPence").asInt(-1)).isZero();
    assertThat(oak.statement("2027-01").at("/shares/balancePence").asInt()).isEqualTo(20);
  }

  @Test
  void a_courier_gets_the_fee_of_a_free_delivery() {
    done(setTerms("/v1", "2027-01-01", 0));
    done(
        oak.owner()
            .post(oak.path() + "/offers", "{'name':'Free','reward':{'type':'FREE_DELIVERY'}}"));

    assertThat(deliver("cat").path("discountPence").asInt()).isEqualTo(MarketplaceShop.DELIVERY);
    assertThat(row("cat").path("owedPence").asInt()).isEqualTo(MarketplaceShop.DELIVERY);
    assertThat(oak.statement("2027-01").at("/shares/deliveryFees/owedPence").asInt())
        .isEqualTo(MarketplaceShop.DELIVERY);
  }

  @Test
  void a_hand_in_for_last_month_does_not_settle_this_month_when_both_are_long_over() {
    long totalPence = deliver("cat").path("totalPence").asLong();
    goTo("2027-02-02T18:00");
    deliver("cat");
    goTo("2027-02-03T18:00");
    handInToday(totalPence);

    assertThat(daysInReminder()).containsExactly("2027-02-02");
    goTo("2027-06-01T18:00");
    assertThat(cashHeldFrom("2027-01")).isZero();
    assertThat(cashHeldFrom("2027-02")).isEqualTo(totalPence);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2027-03", "2027-07"})
  void a_debt_that_has_left_the_reminder_does_not_take_the_hand_in_for_yesterday(String month) {
    long totalPence = deliver("cat").path("totalPence").asLong();
    goTo(month + "-01T18:00");
    deliver("cat");
    goTo(month + "-02T18:00");
    handInToday(totalPence);

    assertThat(daysInReminder()).isEmpty();
    assertThat(cashHeldFrom(month)).isZero();
    assertThat(cashHeldFrom("2027-01")).isEqualTo(totalPence);
  }

  @Test
  void a_hand_in_that_the_reminder_does_not_need_settles_the_newest_of_the_older_debts() {
    long totalPence = deliver("cat").path("totalPence").asLong();
    goTo("2027-02-02T18:00");
    deliver("cat");
    goTo("2027-03-20T18:00");
    handInToday(deliver("cat").path("totalPence").asLong() + totalPence + 100);

    assertThat(cashHeldFrom("2027-02")).isZero();
    assertThat(cashHeldFrom("2027-01")).isEqualTo(totalPence - 100);
  }

  @Test
  void a_statement_reads_the_hand_ins_of_93_days_from_its_first_and_no_more() {
    long totalPence = deliver("cat").path("totalPence").asLong();
    goTo("2027-04-03T18:00");
    handInToday(deliver("cat").path("totalPence").asLong() + 1000);
    goTo("2027-04-04T18:00");
    handInToday(100);

    assertThat(cashHeldFrom("2027-01")).isEqualTo(totalPence - 1000);
  }

  @Test
  void a_month_says_so_if_a_sale_has_vanished_after_its_end() {
    done(setTerms("/v1", "2027-01-01", 1000));
    goTo("2027-02-01T03:50");
    String sale = oak.sendLateSale(Duration.ofMinutes(1)).path("id").asText();
    goTo("2027-02-01T04:10");
    done(oak.owner().post("/v1/orders/" + sale + "/void", "{'reason':'Mistake'}"));

    JsonNode january = oak.statement("2027-01");
    assertThat(List.of(january.at("/shares/orders").asInt(), january.path("lateOrders").asInt()))
        .containsExactly(0, 1);
  }

  @Test
  void a_month_says_which_orders_have_changed_it_after_its_end() {
    done(setTerms("/v1", "2027-01-01", 1000));
    goTo("2027-02-01T03:50");
    oak.sendLateSale(Duration.ofHours(5));
    String open = oak.accept("ann", oak.shop.basket(oak.pie)).path("id").asText();
    assertThat(oak.statement("2027-01").path("lateOrders").asInt(-1)).isZero();

    goTo("2027-02-01T04:10");
    oak.handOver(open, null);
    String late = oak.sendLateSale(Duration.ofHours(5)).path("id").asText();

    assertThat(oak.statement("2027-01").path("lateBalancePence").asInt()).isEqualTo(2 * (124 + 20));
    assertThat(oak.shop.get("/statements/2027-01/orders?line=LATE").findValuesAsText("orderId"))
        .containsExactlyInAnyOrder(open, late);
  }

  @Test
  void a_couriers_cash_counts_until_it_is_handed_in_also_in_the_next_month() {
    long totalPence = deliver("cat").path("totalPence").asLong();
    goTo("2027-02-02T18:00");
    assertThat(row("cat").path("cashPence").asLong()).isEqualTo(totalPence);

    done(oak.owner().post(oak.path() + "/hand-ins", "{'driverId':'cat','pence':1000}"));

    assertThat(row("cat").path("cashPence").asLong()).isEqualTo(totalPence - 1000);
  }

  @Test
  void nobody_reads_anothers_statement_and_only_operators_set_terms() {
    deliver("cat");
    deliver("dan");
    String own = oak.path() + "/statements/2027-01";
    Person rival = Person.account(frontEnd, "rival", Role.RESTAURANT);
    Person cat = Person.account(frontEnd, "cat", Role.COURIER);
    Person ann = Person.account(frontEnd, "ann", Role.CUSTOMER);

    for (String path :
        List.of(own, own + "/orders", own + "/export", oak.path() + "/marketplace-terms")) {
      assertThat(List.of(rival, cat, ann, Person.guest(frontEnd)))
          .map(person -> person.get(path).status())
          .as(path)
          .containsExactly(403, 403, 403, 401);
    }
    for (String path :
        List.of(
            "/v1/statements/2027-01", "/v1/statements/2027-01/export", "/v1/marketplace-terms")) {
      assertThat(List.of(oak.owner(), ann))
          .map(person -> person.get(path).status())
          .containsOnly(403);
    }
    assertThat(cat.get("/v1/statements/2027-01/export").status()).isEqualTo(403);
    assertThat(
            oak.owner()
                .put(oak.path() + "/marketplace-terms", TERMS.formatted("2027-01-01", 0))
                .status())
        .isEqualTo(403);
    JsonNode seenByCat = done(cat.get("/v1/statements/2027-01"));
    assertThat(seenByCat.path("restaurants")).isEmpty();
    assertThat(seenByCat.path("couriers").findValuesAsText("id")).containsExactly("cat");
  }

  @Test
  void names_stay_text_in_the_files_and_a_debt_of_the_operator_stays_a_number() throws IOException {
    done(setTerms("/v1", "2027-01-01", 0));
    oak.shop.put("/profile", "{'name':'=SUM(A1), Oak'}");
    oak.shop.issueVoucher("SORRY", 1000, 1, 1);
    JsonNode order =
        oak.accept(
            "ann", oak.shop.basket(oak.pie).put("service", "DELIVERY").put("voucher", "SORRY"));
    oak.handOver(order.path("id").asText(), "cat");

    Map<String, String> restaurant = operator().rows("/v1/statements/2027-01/export").get(0);
    Map<String, String> courier =
        operator().rows("/v1/statements/2027-01/export?table=COURIERS").get(0);

    assertThat(restaurant)
        .containsEntry("Restaurant", "'=SUM(A1), Oak")
        .containsEntry("Vouchers (£)", "-10.00");
    assertThat(courier).containsEntry("Courier", "cat").containsEntry("Operator owes (£)", "2.49");
    assertThat(
            oak.owner()
                .rows(oak.path() + "/statements/2027-01/export")
                .get(0)
                .get("Restaurant owes (£)"))
        .isEqualTo(restaurant.get("Restaurant owes (£)"));
  }

  private JsonNode deliver(String courier) {
    ObjectNode basket =
        oak.shop.basket(oak.pie).put("service", "DELIVERY").put("paymentMethod", "CASH");
    return oak.handOver(oak.accept("ann", basket).path("id").asText(), courier);
  }

  private void handInToday(long pence) {
    String handIn = "{'driverId':'cat','pence':%d}".formatted(pence);
    done(oak.owner().post(oak.path() + "/hand-ins", handIn));
  }

  private List<String> daysInReminder() {
    return done(oak.owner().get(oak.path() + "/cash-owed")).findValuesAsText("day");
  }

  private long cashHeldFrom(String month) {
    return done(operator().get("/v1/statements/" + month)).at("/couriers/0/cashPence").asLong(-1);
  }

  private JsonNode row(String courier) {
    return done(Person.account(frontEnd, courier, Role.COURIER).get("/v1/statements/2027-01"))
        .at("/couriers/0");
  }

  private int commission() {
    return oak.statement("2027-01").at("/shares/commission/owedPence").asInt();
  }

  private void confirm(String path, String terms) {
    done(putTerms(path, confirming(terms, putTerms(path, terms).json().required("repricing"))));
  }

  private static String confirming(String terms, JsonNode asked) {
    return "{'confirmation':'%s',%s"
        .formatted(asked.path("confirmation").asText(), terms.substring(1));
  }

  private HttpAnswer putTerms(String path, String terms) {
    return operator().put(path + "/marketplace-terms", terms);
  }

  private HttpAnswer setTerms(String path, String from, int basisPoints) {
    return putTerms(path, TERMS.formatted(from, basisPoints));
  }

  private Person operator() {
    return Person.account(frontEnd, "boss", Role.OPERATOR);
  }

  private void goTo(String time) {
    frontEnd.setClock(Rfc3339.toMillis(time + ":00Z"));
  }
}
