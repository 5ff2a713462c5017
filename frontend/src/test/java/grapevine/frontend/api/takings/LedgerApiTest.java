package grapevine.frontend.api.takings;

import static grapevine.frontend.api.takings.MoneyTakenApiTest.rows;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Money moves in dated entries. Hot food has 20% VAT, and cold food 0%. */
class LedgerApiTest {
  private static final String MONDAY = "2027-01-11";
  private static final String TUESDAY = "2027-01-12";
  private static final String FRIDAY = "2027-01-15";
  private static final String WEEK = MONDAY + "&to=2027-01-17";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private OnlinePayments payments;
  private Shop shop;
  private String pie;
  private String salad;

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd);
    frontEnd.cluster().reportAllChanges();
    frontEnd.setClock(Rfc3339.toMillis(MONDAY + "T18:00:00Z"));
    shop = new Shop(frontEnd);
    pie = shop.addDish("Hot", "Pie", 1200);
    salad = shop.addDish("Cold", "Salad", 310);
    shop.put(
        "/vat",
        "{'number':'GB 123 4567 89','address':'1 Elvet Bridge','rates':["
            + "{'of':'ALL_DISHES','percent':20},{'of':'HEADING','which':'Cold','percent':0}]}");
    shop.put("/payments", "{'methods':['CASH']}");
    shop.put("/terms", "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':0}]}");
  }

  @Test
  void the_takings_have_gross_net_and_tax_for_each_rate() {
    collected(shop.basket(pie, salad).put("tipPence", 50));

    JsonNode ledger = ledger(MONDAY);

    assertThat(rates(ledger.path("totals"))).containsExactly("20 1200 1000 200", "0 310 310 0");
    assertThat(ledger.at("/totals/tipPence").asLong()).isEqualTo(50);
    assertThat(ledger.at("/totals/outstandingPence").asLong()).isZero();
    assertThat(rows(ledger.path("ways"), "way", "pence")).containsExactly("CASH 1560");
    assertThat(ledger.path("cashInTillPence").asLong()).isEqualTo(1560);
    assertThat(rows(ledger.path("hours"), "hour", "sales", "grossPence"))
        .containsExactly("18 1 1560");
  }

  @Test
  void a_refund_has_a_credit_note_with_its_share_of_tax() {
    String id = collected(twoPies());

    done(refund(id, "'pence':600"));

    JsonNode note = creditNotes(id).at("/items/0");
    assertThat(rates(note)).containsExactly("20 600 500 100");
    assertThat(note.path("number").asText()).endsWith("-C1");
    assertThat(note.path("day").asText()).isEqualTo(MONDAY);
    assertThat(note.at("/seller/vatNumber").asText()).isEqualTo("GB123456789");
    assertThat(rates(ledger(MONDAY).path("totals"))).containsExactly("20 1800 1500 300");
  }

  @Test
  void a_refund_counts_on_its_own_day_and_the_earlier_day_stays() {
    String id = collected(twoPies());
    goTo(FRIDAY);
    JsonNode monday = takings(MONDAY);

    done(refund(id, "'pence':600"));

    assertThat(takings(MONDAY)).isEqualTo(monday);
    assertThat(takings(FRIDAY).at("/money/byHandPence").asLong()).isEqualTo(600);
    assertThat(ledger(FRIDAY).path("cashInTillPence").asLong()).isEqualTo(-600);
    assertThat(entries(FRIDAY)).containsExactly("REFUND -600 -100 0");
    assertThat(days(WEEK)).containsExactly(MONDAY + " 2400", FRIDAY + " -600");
  }

  @Test
  void a_refund_by_line_returns_the_price_less_its_share_of_the_discount() {
    shop.issueVoucher("OFF", 271, 10, 1);
    ObjectNode basket = shop.basket(pie, salad).put("voucher", "OFF");
    basket.withObject("/lines/0").put("quantity", 2);
    String id = collected(basket);
    assertThat(rows(creditNotes(id).path("refundableLines"), "line", "quantity", "pence"))
        .containsExactly("0 2 2160", "1 1 279");

    String body = "{'reason':'Cold','lines':[{'line':0,'quantity':1},{'line':1,'quantity':1}]}";
    done(owner().post("/v1/orders/" + id + "/refunds", body, "the-same-key"));
    done(owner().post("/v1/orders/" + id + "/refunds", body, "the-same-key"));

    JsonNode notes = creditNotes(id);
    assertThat(notes.path("items")).hasSize(1);
    assertThat(rates(notes.at("/items/0"))).containsExactly("20 1080 900 180", "0 279 279 0");
    assertThat(rows(notes.at("/items/0/lines"), "name", "quantity"))
        .containsExactly("Pie 1", "Salad 1");
    assertThat(refund(id, lines(1, 1)).refusal()).isEqualTo("409 REFUND_TOO_LARGE");
    assertThat(refund(id, lines(0, 2)).refusal()).isEqualTo("409 REFUND_TOO_LARGE");
    assertThat(refund(id, "'pence':1," + lines(0, 1)).refusal()).isEqualTo("400 FIELD_INVALID");
    done(refund(id, lines(0, 1)));
    assertThat(rates(ledger(MONDAY).path("totals"))).isEmpty();
  }

  @Test
  void of_two_concurrent_refunds_of_a_dish_one_is_refused() {
    String id = collected(shop.basket(pie, salad));
    RefundOrder.ByLine theSalad = new RefundOrder.ByLine(List.of(new RefundedLine(1, 1)), 0);
    RefundOrder other =
        new RefundOrder(
            id,
            shop.id(),
            "other",
            310,
            1510,
            ActorRole.OPERATOR,
            "Limp",
            frontEnd.nowMillis(),
            theSalad);
    Person owner = owner();
    frontEnd.cluster().beforeNextDecision(() -> frontEnd.cluster().force(other));

    HttpAnswer late =
        owner.post("/v1/orders/" + id + "/refunds", "{'reason':'Limp'," + lines(1, 1) + "}");

    assertThat(late.refusal()).isEqualTo("409 REFUND_CONFLICT");
    assertThat(rates(ledger(MONDAY).path("totals"))).containsExactly("20 1200 1000 200");
  }

  @Test
  void a_correction_counts_on_its_own_day_and_its_refund_takes_no_tax_back_twice() {
    String id = collected(twoPies());
    goTo(FRIDAY);

    done(operator().post("/v1/orders/" + id + "/shorten", "{" + lines(0, 1) + ",'reason':'One'}"));
    assertThat(refund(id, lines(0, 1)).refusal()).isEqualTo("409 REFUND_TOO_LARGE");
    done(refund(id, "'pence':1200"));

    assertThat(entries(FRIDAY)).containsExactly("CORRECTION -1200 -200 -1200", "REFUND 0 0 1200");
    assertThat(rates(creditNotes(id).at("/items/0"))).containsExactly("20 1200 1000 200");
    // The figures of completed orders keep their released meaning, and are never negative.
    assertThat(takings(MONDAY).path("totalPence").asLong()).isEqualTo(1200);
    assertThat(takings(FRIDAY).path("totalPence").asLong()).isZero();
    assertThat(takings(FRIDAY).path("dishes")).isEmpty();

    goTo("2027-01-16");
    done(operator().post("/v1/orders/" + id + "/cancel", "{'reason':'Wrong'}"));
    assertThat(days(WEEK)).containsExactly(MONDAY + " 2400", FRIDAY + " -1200", "2027-01-16 -1200");
    assertThat(takings(MONDAY).path("orders").asInt()).isZero();
    assertThat(takings("2027-01-16").path("orders").asInt()).isZero();
    assertThat(takings(WEEK).path("orders").asInt()).isZero();
    assertThat(takings(WEEK).path("lost").asInt()).isOne();
    assertThat(takings(WEEK).path("dishes")).isEmpty();
    assertThat(rows(done(operator().get("/v1/record")).path("items"), "kind"))
        .startsWith("ORDER_CANCELLED", "REFUND", "ORDER_SHORTENED");
  }

  @Test
  void a_correction_that_an_earlier_refund_covers_has_a_credit_note_for_the_tax_that_it_moves() {
    String id = collected(shop.basket(pie, salad));
    done(refund(id, "'pence':1200"));
    goTo(FRIDAY);

    done(
        operator()
            .post("/v1/orders/" + id + "/shorten", "{" + lines(0, 0) + ",'reason':'No pie'}"));

    JsonNode notes = creditNotes(id).path("items");
    assertThat(rows(notes, "day", "state", "totalPence", "taxPence"))
        .containsExactly(MONDAY + " BY_HAND 1200 159", FRIDAY + " - 0 41");
    assertThat(entries(FRIDAY)).containsExactly("CORRECTION 0 -41 0");
  }

  @Test
  void a_credit_note_with_a_total_of_0_waits_for_a_majority_and_then_stays() {
    String id = collected(shop.basket(pie, salad));
    done(refund(id, "'pence':1200"));
    done(
        operator()
            .post("/v1/orders/" + id + "/shorten", "{" + lines(0, 0) + ",'reason':'No pie'}"));

    frontEnd.cluster().loseMajority();
    assertThat(rows(creditNotes(id).path("items"), "totalPence")).containsExactly("1200");
    frontEnd.cluster().regainMajority();
    assertThat(rows(creditNotes(id).path("items"), "totalPence")).containsExactly("1200", "0");
    frontEnd.cluster().loseMajority();
    assertThat(rows(creditNotes(id).path("items"), "totalPence")).containsExactly("1200", "0");
  }

  @Test
  void a_dish_can_be_refunded_after_a_correction_that_has_its_own_credit_note() {
    String id = collected(shop.basket(pie, salad));
    done(refund(id, "'pence':1200"));
    done(
        operator()
            .post("/v1/orders/" + id + "/shorten", "{" + lines(0, 0) + ",'reason':'No pie'}"));

    done(refund(id, lines(1, 1)));

    assertThat(rows(creditNotes(id).path("items"), "totalPence"))
        .containsExactly("1200", "0", "310");
  }

  @Test
  void a_failed_refund_and_a_won_dispute_are_new_entries_with_their_own_dates() {
    String id = payments.held(Person.guest(frontEnd));
    frontEnd.cluster().move(id, OrderStatus.READY);
    payments.run();
    String checkout = payments.statement(id).checkoutId();
    String refund =
        done(operator().post("/v1/orders/" + id + "/refunds", "{'pence':500,'reason':'Cold'}"))
            .at("/payment/refunds/0/id")
            .asText();
    payments.run();

    goTo(TUESDAY);
    payments.provider().endRefund(checkout, refund, Refund.State.FAILED);
    payments
        .provider()
        .dispute(checkout, new ProviderStatus.Dispute("dp", 900, "needs_response", 1));
    payments.ask(id);
    goTo(FRIDAY);
    payments.provider().dispute(checkout, new ProviderStatus.Dispute("dp", 900, "won", 1));
    payments.ask(id);
    done(operator().post("/v1/orders/" + id + "/refunds/" + refund + "/repaid", "{}"));
    assertThat(operator().ids("/v1/record?kind=REFUND_REPAID")).hasSize(1);

    String path = "/v1/restaurants/" + FakeCluster.RESTAURANT + "/ledger?from=" + WEEK;
    List<String> entries = new ArrayList<>();
    for (JsonNode entry : done(operator().get(path)).path("items")) {
      String paid = String.join("", rows(entry.at("/amounts/payments"), "way", "pence"));
      entries.add(entry.path("day").asText() + " " + entry.path("kind").asText() + " " + paid);
    }
    assertThat(entries)
        .containsExactly(
            MONDAY + " SALE ",
            MONDAY + " PAYMENT ONLINE 2035",
            MONDAY + " REFUND ONLINE -500",
            TUESDAY + " REFUND_FAILED ONLINE 500",
            TUESDAY + " DISPUTE ONLINE -900",
            FRIDAY + " DISPUTE_WON ONLINE 900",
            FRIDAY + " REFUND_REPAID AT_DOOR -500");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",'wantedAt':'" + FRIDAY + "T18:00:00Z'"})
  void a_repayment_leaves_the_till_of_its_own_day_whichever_day_the_order_is_for(String wantedAt) {
    String id = chargedOrder(wantedAt);
    String checkout = payments.statement(id).checkoutId();
    done(operator().post("/v1/orders/" + id + "/refunds", "{'pence':500,'reason':'No peas'}"));
    payments.run();
    String refund = payments.book(id).refunds().get(0).id();
    payments.provider().endRefund(checkout, refund, Refund.State.FAILED);
    payments.ask(id);

    goTo(TUESDAY);
    done(
        operator()
            .post("/v1/orders/" + id + "/refunds/" + refund + "/repaid", "{'method':'CASH'}"));

    String path = "/v1/restaurants/" + FakeCluster.RESTAURANT;
    assertThat(
            rows(done(operator().get(path + "/ledger?from=" + WEEK)).path("items"), "day", "kind"))
        .contains(TUESDAY + " REFUND_REPAID");
    JsonNode days = done(operator().get(path + "/takings?from=" + WEEK)).at("/ledger/days");
    assertThat(rows(days, "day", "cashInTillPence"))
        .containsExactlyInAnyOrder(
            TUESDAY + " -500", (wantedAt.isEmpty() ? MONDAY : FRIDAY) + " 0");
  }

  @Test
  void a_refund_in_cash_leaves_the_till_of_its_own_day_although_the_order_is_for_a_later_one() {
    String id = chargedOrder(",'wantedAt':'" + FRIDAY + "T18:00:00Z'");

    goTo(TUESDAY);
    String refund = "{'pence':500,'reason':'No peas','method':'CASH'}";
    done(operator().post("/v1/orders/" + id + "/refunds", refund));

    String path = "/v1/restaurants/" + FakeCluster.RESTAURANT + "/takings?from=" + WEEK;
    assertThat(rows(done(operator().get(path)).at("/ledger/days"), "day", "cashInTillPence"))
        .containsExactlyInAnyOrder(TUESDAY + " -500", FRIDAY + " 0");
  }

  /** Returns the id of an order that is ready and whose online payment is captured. */
  private String chargedOrder(String moreFields) {
    String order = Basket.order("'paymentMethod':'ONLINE'" + moreFields);
    String id = done(Person.guest(frontEnd).post("/v1/orders", order)).path("id").asText();
    payments.run();
    payments.provider().pay(payments.statement(id).checkoutId());
    payments.ask(id);
    frontEnd.cluster().move(id, OrderStatus.READY);
    payments.run();
    return id;
  }

  @Test
  void a_credit_note_that_a_manager_withdraws_stays_and_another_reverses_it() {
    String id = payments.held(Person.guest(frontEnd));
    frontEnd.cluster().move(id, OrderStatus.READY);
    payments.run();
    String refund =
        done(operator().post("/v1/orders/" + id + "/refunds", "{'pence':500,'reason':'Cold'}"))
            .at("/payment/refunds/0/id")
            .asText();
    payments.run();

    goTo(TUESDAY);
    payments
        .provider()
        .endRefund(payments.statement(id).checkoutId(), refund, Refund.State.CANCELLED);
    payments.ask(id);
    String settlement = "/v1/orders/" + id + "/settlement";
    done(operator().post(settlement, done(operator().get(settlement)).at("/choices/1").toString()));

    JsonNode notes = done(operator().get("/v1/orders/" + id + "/credit-notes")).path("items");
    assertThat(rows(notes, "day", "state", "totalPence"))
        .containsExactly(MONDAY + " CANCELLED 500", TUESDAY + " - -500");
    assertThat(notes.at("/1/reverses")).isEqualTo(notes.at("/0/number"));
  }

  @Test
  void a_charged_order_that_is_never_delivered_leaves_no_sale_and_no_money() {
    String id = payments.held(Person.guest(frontEnd));
    frontEnd.cluster().move(id, OrderStatus.READY);
    payments.run();
    done(operator().post("/v1/orders/" + id + "/refunds", "{'pence':35,'reason':'Late'}"));
    frontEnd.setClock(frontEnd.nowMillis() + 1);
    done(operator().post("/v1/orders/" + id + "/cancel", "{'reason':'No driver'}"));
    payments.run();

    String path = "/v1/restaurants/" + FakeCluster.RESTAURANT + "/takings";
    assertThat(
            rows(done(operator().get(path)).at("/ledger/kinds"), "kind", "grossPence", "paidPence"))
        .containsExactly(
            "SALE 2035 0", "PAYMENT 0 2035", "CANCELLATION -2000 0", "REFUND -35 -2035");
  }

  @Test
  void cash_that_is_handed_in_also_settles_money_whose_way_nobody_has_stated() {
    String id = done(Person.guest(frontEnd).post("/v1/orders", Basket.order())).path("id").asText();
    Person.account(frontEnd, "cat", Role.COURIER);
    frontEnd.cluster().claim(id, "cat");
    frontEnd.cluster().move(id, OrderStatus.COMPLETED);

    String path = "/v1/restaurants/" + FakeCluster.RESTAURANT + "/hand-ins";
    JsonNode takings = done(operator().post(path, "{'driverId':'cat','pence':2000}"));

    assertThat(rows(takings.at("/ledger/drivers"), "owesPence", "notStatedPence"))
        .containsExactly("0 35");
    assertThat(takings.at("/ledger/cashInTillPence").asLong()).isEqualTo(2000);
  }

  @Test
  void a_driver_owes_the_cash_until_it_is_handed_in_which_needs_no_majority() {
    String id = place(twoPies().put("service", "DELIVERY"));
    shop.work(id, "accept", "prepare", "ready");
    Person.account(frontEnd, "cat", Role.COURIER).work(id, "claim", "pick-up", "deliver");
    assertThat(drivers(MONDAY)).containsExactly("cat 2520");
    assertThat(ledger(MONDAY).path("cashInTillPence").asLong()).isZero();

    frontEnd.cluster().loseMajority();
    done(post("/hand-ins", "{'driverId':'cat','pence':2120}"));
    assertThat(drivers(MONDAY)).containsExactly("cat 400");
    assertThat(post("/cash-ups", "{'day':'" + MONDAY + "'}").refusal())
        .isEqualTo("503 NO_MAJORITY");
    frontEnd.cluster().regainMajority();
    goTo(FRIDAY);
    assertThat(drivers(MONDAY)).containsExactly("cat 400");
    done(post("/hand-ins", "{'driverId':'cat','pence':400,'day':'" + MONDAY + "'}"));

    assertThat(drivers(MONDAY)).isEmpty();
    assertThat(ledger(MONDAY).path("cashInTillPence").asLong()).isEqualTo(2520);
    for (String wrong :
        List.of("'dan','pence':1", "'cat','pence':0", "'cat','pence':1,'day':'2027-01-16'")) {
      assertThat(post("/hand-ins", "{'driverId':" + wrong + "}").refusal())
          .isEqualTo("400 FIELD_INVALID");
    }
  }

  @Test
  void cash_stays_owed_on_later_days_and_a_hand_in_settles_its_own_day_and_then_the_oldest() {
    deliver("cat");
    done(post("/cash-ups", "{'day':'" + MONDAY + "'}"));
    goTo(TUESDAY);
    deliver("cat");
    deliver("dan");
    goTo(FRIDAY);
    deliver("cat");
    done(post("/hand-ins", "{'driverId':'cat','pence':2620}"));

    assertThat(owed(owner()))
        .containsExactly(MONDAY + " cat 2420", TUESDAY + " cat 2520", TUESDAY + " dan 2520");
    assertThat(owed(courier("dan"))).containsExactly(TUESDAY + " dan 2520");
    assertThat(owed(courier("eve"))).isEmpty();

    done(post("/hand-ins", "{'driverId':'dan','pence':2520,'day':'" + TUESDAY + "'}"));
    done(post("/hand-ins", "{'driverId':'cat','pence':2520}"));
    assertThat(owed(owner())).containsExactly(TUESDAY + " cat 2420");
    assertThat(owed(courier("dan"))).isEmpty();
  }

  @Test
  void cash_that_was_handed_in_too_much_hides_no_later_debt_and_can_be_taken_back() {
    deliver("cat");
    done(post("/hand-ins", "{'driverId':'cat','pence':3520}"));
    goTo(TUESDAY);
    deliver("cat");
    assertThat(owed(owner())).containsExactly(TUESDAY + " cat 2520");

    goTo(FRIDAY);
    done(post("/hand-ins", "{'driverId':'cat','pence':-1000}"));
    assertThat(owed(owner())).containsExactly(TUESDAY + " cat 2520");
  }

  @Test
  void cash_that_is_handed_in_after_the_cash_up_is_owed_in_no_period() {
    deliver("cat");
    done(post("/cash-ups", "{'day':'" + MONDAY + "'}"));
    done(post("/hand-ins", "{'driverId':'cat','pence':2500}"));

    assertThat(drivers("2027-01-05&to=" + MONDAY)).containsExactly("cat 20");
    assertThat(drivers(TUESDAY)).containsExactly("cat 0");
    assertThat(drivers(WEEK)).containsExactly("cat 20");
    assertThat(ledger(MONDAY).path("cashInTillPence").asLong()).isZero();
  }

  @Test
  void a_drivers_deliveries_and_tips_add_up_over_days() {
    for (String day : List.of(TUESDAY, FRIDAY)) {
      goTo(day);
      String id = ready(twoPies().put("service", "DELIVERY").put("tipPence", 150));
      courier("cat").work(id, "claim", "pick-up", "deliver");
      collected(shop.basket(salad).put("tipPence", 50));
    }

    assertThat(rows(ledger(WEEK).path("deliveries"), "name", "orders", "tipPence"))
        .containsExactly("cat 2 300");
  }

  @Test
  void nobody_owes_cash_for_an_order_from_before_hand_ins_could_be_recorded() {
    String today = place(twoPies().put("service", "DELIVERY"));
    String id = OldOrders.copy(frontEnd.cluster(), today, terms -> terms.remove("breakdown"));
    shop.work(id, "accept", "prepare", "ready");
    courier("cat").work(id, "claim", "pick-up");
    frontEnd
        .cluster()
        .make(
            new OrderCommand(
                id, null, ActorRole.COURIER, OrderCommandKind.DELIVER, null, frontEnd.nowMillis()));

    assertThat(drivers(MONDAY)).isEmpty();
    assertThat(owed(owner())).isEmpty();
    assertThat(rows(takings(MONDAY).at("/money/drivers"), "cashPence")).containsExactly("2520");
  }

  @Test
  void a_day_that_was_cashed_up_keeps_its_totals_and_a_late_sale_becomes_an_adjustment() {
    collected(shop.basket(salad));
    String forgotten = ready(twoPies());
    String later = ready(shop.basket(pie));
    JsonNode cashedUp = done(post("/cash-ups", "{'day':'" + MONDAY + "','countedCashPence':300}"));
    assertThat(cashedUp.at("/ledger/days/0/countedCashPence").asLong()).isEqualTo(300);
    assertThat(post("/cash-ups", "{'day':'" + MONDAY + "','countedCashPence':310}").refusal())
        .isEqualTo("409 ALREADY_CASHED_UP");

    goTo(TUESDAY);
    shop.work(forgotten, "collect");
    assertThat(ledger(MONDAY).path("days")).isEqualTo(cashedUp.at("/ledger/days"));
    assertThat(entries(MONDAY)).contains("SALE 2400 400 2400").endsWith("ADJUSTMENT -2400 -400 0");
    assertThat(entries(TUESDAY)).containsExactly("ADJUSTMENT 2400 400 0");

    done(post("/cash-ups", "{'day':'" + TUESDAY + "'}"));
    shop.work(later, "collect");
    assertThat(days(WEEK)).containsExactly(MONDAY + " 310", TUESDAY + " 2400", "2027-01-13 1200");
    assertThat(ledger(WEEK).path("cashInTillPence").asLong()).isEqualTo(3910);
  }

  @Test
  void a_change_that_finds_no_open_day_within_31_days_stays_on_its_own_day() {
    String forgotten = ready(twoPies());
    goTo("2027-02-20");
    for (int day = 0; day <= 31; day++) {
      done(post("/cash-ups", "{'day':'" + LocalDate.parse(MONDAY).plusDays(day) + "'}"));
    }

    shop.work(forgotten, "collect");

    assertThat(days(MONDAY)).containsExactly(MONDAY + " 2400");
    assertThat(ledger(MONDAY + "&to=2027-02-20").at("/totals/grossPence").asLong()).isEqualTo(2400);
  }

  @Test
  void the_pages_of_a_long_period_have_every_entry_once() {
    String shortened = place(twoPies());
    shop.work(shortened, "accept");
    done(owner().post("/v1/orders/" + shortened + "/shorten", "{" + lines(0, 1) + "}"));
    shop.work(shortened, "prepare", "ready", "collect");
    goTo("2027-04-01");
    collected(shop.basket(salad));

    List<String> kinds = new ArrayList<>();
    String path = "/ledger?limit=2&from=" + MONDAY + "&to=2027-06-01";
    for (JsonNode page = shop.get(path);
        ;
        page = shop.get(path + "&cursor=" + page.path("nextCursor").asText())) {
      kinds.addAll(rows(page.path("items"), "kind"));
      if (page.path("nextCursor").isNull()) {
        break;
      }
    }

    assertThat(kinds).containsExactly("SALE", "SHORTENING", "PAYMENT", "SALE", "PAYMENT");
    assertThat(owner().get("/v1/restaurants/" + shop.id() + path + "&cursor=lx").refusal())
        .isEqualTo("400 PARAMETER_INVALID");
  }

  private void goTo(String day) {
    shop.setClock(day + "T12:00:00Z");
  }

  /** A new session each time, because tests move the clock by days. */
  private Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  private Person operator() {
    return Person.account(frontEnd, "boss", Role.OPERATOR);
  }

  private Person courier(String name) {
    return Person.account(frontEnd, name, Role.COURIER);
  }

  private void deliver(String driver) {
    String id = ready(twoPies().put("service", "DELIVERY"));
    courier(driver).work(id, "claim", "pick-up", "deliver");
  }

  private List<String> owed(Person viewer) {
    JsonNode owed = done(viewer.get("/v1/restaurants/" + shop.id() + "/cash-owed"));
    return rows(owed.path("items"), "day", "name", "owesPence");
  }

  private ObjectNode twoPies() {
    ObjectNode basket = shop.basket(pie);
    basket.withObject("/lines/0").put("quantity", 2);
    return basket;
  }

  private String place(ObjectNode basket) {
    return done(shop.order("ann", basket.put("paymentMethod", "CASH"))).path("id").asText();
  }

  private String ready(ObjectNode basket) {
    String id = place(basket);
    shop.work(id, "accept", "prepare", "ready");
    return id;
  }

  private String collected(ObjectNode basket) {
    String id = ready(basket);
    shop.work(id, "collect");
    return id;
  }

  private static String lines(int line, int quantity) {
    return "'lines':[{'line':" + line + ",'quantity':" + quantity + "}]";
  }

  private HttpAnswer refund(String id, String fields) {
    return owner().post("/v1/orders/" + id + "/refunds", "{'reason':'Cold'," + fields + "}");
  }

  private HttpAnswer post(String path, String body) {
    return owner().post("/v1/restaurants/" + shop.id() + path, body);
  }

  private JsonNode creditNotes(String id) {
    return done(owner().get("/v1/orders/" + id + "/credit-notes"));
  }

  private JsonNode takings(String from) {
    return shop.get("/takings?from=" + from);
  }

  private JsonNode ledger(String from) {
    return takings(from).path("ledger");
  }

  private List<String> drivers(String from) {
    return rows(ledger(from).path("drivers"), "name", "owesPence");
  }

  private List<String> days(String from) {
    return ledger(from)
        .path("days")
        .valueStream()
        .map(day -> day.path("day").asText() + " " + day.at("/totals/grossPence"))
        .toList();
  }

  /** The kind, gross, tax and outstanding amount of each entry. */
  private List<String> entries(String from) {
    return shop.get("/ledger?from=" + from)
        .path("items")
        .valueStream()
        .map(
            entry ->
                "%s %s %s %s"
                    .formatted(
                        entry.path("kind").asText(),
                        entry.at("/amounts/grossPence"),
                        entry.at("/amounts/taxPence"),
                        entry.at("/amounts/outstandingPence")))
        .toList();
  }

  private static List<String> rates(JsonNode amounts) {
    return rows(amounts.path("rates"), "rate", "grossPence", "netPence", "taxPence");
  }
}
