package grapevine.frontend.api.payments;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PayAtDoor;
import grapevine.ordering.orders.SettlementRules;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A report from Stripe that nobody has asked for changes no sale until a manager settles it. */
@NullMarked
class SurpriseApiTest {
  private static final String ISSUES = "/v1/restaurants/vine/money-cases";
  private static final long PENCE = 2035;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);

  private OnlinePayments payments;
  private Person ann;
  private String id = "";

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd);
    ann = Person.guest(frontEnd);
    owner();
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
  }

  @Test
  void a_lone_refund_in_the_dashboard_lowers_the_price_by_itself() {
    charge();

    refundInDashboard(300);

    assertThat(issues()).isEmpty();
    assertThat(offer().path("soldPence").asLong()).isEqualTo(PENCE - 300);
    assertThat(offer().path("choices")).isEmpty();
  }

  @Test
  void a_cancelled_refund_stays_owed_and_is_sent_again_under_its_credit_note() {
    charge();
    end(refund("'pence':400"), Refund.State.CANCELLED);

    assertThat(issues()).containsExactly("SURPRISE");
    assertThat(order().path("owedPence").asLong()).isEqualTo(400);
    assertThat(order().at("/payment/unsettled").asBoolean()).isTrue();
    assertThat(choices()).containsExactly("1635 400 0", "2035 0 0");

    settle(0, "ONLINE");

    assertThat(issues()).isEmpty();
    assertThat(sentPence()).isEqualTo(400);
    assertThat(order().has("owedPence")).isFalse();
    assertThat(notes()).containsExactly("400");
    assertThat(creditNotes().findValuesAsText("state")).containsExactly("STOPPED");
    assertThat(operator().ids("/v1/record?kind=PAYMENT_SETTLED")).hasSize(1);
  }

  @Test
  void a_withdrawn_credit_note_sells_its_dish_again() {
    charge();
    JsonNode lines = creditNotes().path("refundableLines");
    end(refund("'lines':[{'line':0,'quantity':1}]"), Refund.State.CANCELLED);
    long pence = offer().path("owedPence").asLong();

    settle(1, "ONLINE");

    assertThat(sentPence()).isZero();
    assertThat(notes()).containsExactly("" + pence, "-" + pence);
    assertThat(creditNotes().findValuesAsText("state")).containsExactly("CANCELLED");
    assertThat(creditNotes().path("refundableLines")).isEqualTo(lines);
    assertThat(offer().path("soldPence").asLong()).isEqualTo(PENCE);
  }

  @Test
  void a_refund_in_the_dashboard_that_pays_a_failed_one_lowers_the_price_only_once() {
    charge();
    end(refund("'pence':400"), Refund.State.FAILED);
    assertThat(issues()).containsExactly("OWED");

    refundInDashboard(400);

    assertThat(issues()).containsExactly("SURPRISE");
    assertThat(order().has("owedPence")).isFalse();
    assertThat(choices()).containsExactly("1635 0 0");
    settle(0, "ONLINE");
    assertThat(issues()).isEmpty();
    assertThat(notes()).containsExactly("400");
  }

  @Test
  void a_repayment_that_crosses_a_surprise_is_recorded() {
    charge();
    String failed = refund("'pence':400");
    end(failed, Refund.State.FAILED);
    refundInDashboard(100);

    done(owner().post("/v1/orders/" + id + "/refunds/" + failed + "/repaid", "{'method':'CASH'}"));

    assertThat(offer().path("givenBackPence").asLong()).isEqualTo(500);
    assertThat(choices()).containsExactly("1535 0 0", "1635 0 100");
  }

  @Test
  void money_that_went_back_twice_is_a_lower_price_or_is_due() {
    charge();
    refund("'pence':400,'method':'CASH'");

    refundInDashboard(400);

    assertThat(order().at("/balance/duePence").asLong()).isZero();
    assertThat(order().at("/balance/refundablePence").asLong()).isEqualTo(PENCE - 800);
    assertThat(choices()).containsExactly("1235 0 0", "1635 0 400");
    settle(0, "ONLINE");
    assertThat(notes()).containsExactly("400", "400");
    assertThat(creditNotes().findValuesAsText("state")).containsExactly("BY_HAND", "DONE");
  }

  @Test
  void money_that_the_customer_has_to_return_gets_no_credit_note() {
    charge();
    refund("'pence':400,'method':'CASH'");
    refundInDashboard(400);

    settle(1, "ONLINE");

    assertThat(order().at("/balance/duePence").asLong()).isEqualTo(400);
    assertThat(issues()).isEmpty();
    assertThat(notes()).containsExactly("400");
  }

  @Test
  void a_refund_in_the_dashboard_beside_a_pending_one_is_a_surprise() {
    charge();
    payments.provider().nextWrite(InMemoryPaymentProvider.Fault.REFUND_PENDING);
    refund("'pence':400");

    refundInDashboard(400);

    assertThat(issues()).contains("SURPRISE");
    assertThat(offer().path("soldPence").asLong()).isEqualTo(PENCE - 400);
  }

  @Test
  void what_the_bank_has_taken_back_is_not_paid_again_unless_the_dispute_is_won() {
    charge();
    end(refund("'pence':400"), Refund.State.CANCELLED);
    dispute("needs_response");
    assertThat(choices()).containsExactly("1635 0 0");

    settle(0, "ONLINE");
    assertThat(issues()).containsExactly("DISPUTE");
    assertThat(order().has("owedPence")).isFalse();

    dispute("won");
    assertThat(issues()).containsExactly("SURPRISE");
    settle(0, "ONLINE");
    assertThat(sentPence()).isEqualTo(400);
    assertThat(notes()).containsExactly("400");
  }

  @Test
  void automatic_refunds_wait_for_the_settlement_but_those_of_managers_do_not() {
    charge();
    end(refund("'pence':400"), Refund.State.CANCELLED);

    refund("'pence':100");
    frontEnd.cluster().make(new PayAtDoor(id, PaymentMethod.CASH, frontEnd.nowMillis()));
    payments.run();

    assertThat(sentPence()).isEqualTo(100);
    settle(0, "ONLINE");
    assertThat(sentPence()).isEqualTo(PENCE);
  }

  @Test
  void a_refund_that_waits_is_held_back_when_stripe_has_an_unknown_one() {
    charge();
    payments.provider().refundAtProvider(payments.statement(id).checkoutId(), 300);

    refund("'pence':500");

    assertThat(sentPence()).isEqualTo(300);
    assertThat(choices()).containsExactly("1535 200 0", "1735 0 0");
    settle(0, "CASH");
    assertThat(sentPence()).isEqualTo(300);
    assertThat(order().at("/balance/refundedPence").asLong()).isEqualTo(500);
  }

  /** Seed 270. After a restore, nobody knows whether staff have repaid it. */
  @Test
  void a_refund_that_waits_is_held_back_when_stripe_has_an_unknown_one_that_failed() {
    charge();
    String checkoutId = payments.statement(id).checkoutId();
    payments.provider().refundAtProvider(checkoutId, 300);
    payments.provider().endRefund(checkoutId, "re_1", Refund.State.FAILED);

    refund("'pence':300");

    assertThat(sentPence()).isZero();
    assertThat(choices()).containsExactly("1735 300 0", "2035 0 0");
  }

  @Test
  void a_choice_whose_amounts_no_longer_hold_is_refused_and_a_retry_counts_once() {
    charge();
    end(refund("'pence':400"), Refund.State.CANCELLED);
    String outdated = body(0, "ONLINE");
    refundInDashboard(100);

    assertThat(owner().post(path(), outdated).refusal()).isEqualTo("409 ORDER_CHANGED");

    String body = body(0, "ONLINE");
    String[] headers = {
      "Authorization", frontEnd.bearer("owner", Role.RESTAURANT), "Idempotency-Key", "settle-once"
    };
    done(frontEnd.post(path(), body, headers));
    done(frontEnd.post(path(), body, headers));
    payments.run();
    assertThat(sentPence()).isEqualTo(400);
    assertThat(owner().post(path(), body).refusal()).isEqualTo("409 ORDER_CHANGED");
  }

  @Test
  void a_key_that_has_settled_a_surprise_takes_no_other_request_and_settles_no_later_one() {
    charge();
    end(refund("'pence':400"), Refund.State.CANCELLED);
    String body = body(0, "ONLINE");
    List<String> others = List.of(body(1, "ONLINE"), body(0, "CASH"));
    String[] headers = {
      "Authorization", frontEnd.bearer("owner", Role.RESTAURANT), "Idempotency-Key", "settle-once"
    };
    JsonNode first = done(frontEnd.post(path(), body, headers));
    payments.run();

    assertThat(others)
        .extracting(other -> frontEnd.post(path(), other, headers).status())
        .containsOnly(422);

    end(refund("'pence':100"), Refund.State.CANCELLED);
    assertThat(frontEnd.post(path(), body(0, "ONLINE"), headers).refusal())
        .isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
    assertThat(done(frontEnd.post(path(), body, headers))).isEqualTo(first);
    assertThat(issues()).containsExactly("SURPRISE");
    assertThat(operator().ids("/v1/record?kind=PAYMENT_SETTLED")).hasSize(1);
  }

  @Test
  void a_repayment_that_a_settlement_overtakes_is_refused() {
    charge();
    String failed = refund("'pence':400");
    end(failed, Refund.State.CANCELLED);
    var query =
        new OrderQuery.PreparePaymentSettlement(
            new OrderQuery.GetOrder(id, Viewer.guest("nobody")),
            "other",
            null,
            PaymentMethod.ONLINE,
            frontEnd.nowMillis());
    Operation settlement =
        frontEnd
            .cluster()
            .states()
            .newest(state -> OrderQueryHandler.once(ContactReader.of(state).facts()).find(id))
            .map(found -> new SettlementRules(found.account()).prepare(query).update())
            .orElseThrow();
    Person owner = owner();
    frontEnd.cluster().beforeNextDecision(() -> frontEnd.cluster().force(settlement));

    assertThat(owner.post("/v1/orders/" + id + "/refunds/" + failed + "/repaid", "{}").status())
        .isEqualTo(404);
  }

  @Test
  void only_managers_see_or_settle_a_surprise_and_nobody_ticks_it_off() {
    charge();
    end(refund("'pence':400"), Refund.State.CANCELLED);
    Person stranger = Person.account(frontEnd, "stranger", Role.RESTAURANT);

    assertThat(ann.get(path()).refusal()).isEqualTo("403 NOT_ALLOWED");
    assertThat(stranger.post(path(), body(1, "ONLINE")).status()).isEqualTo(404);
    String tick = "{'orderId':'" + id + "','caseId':'SURPRISE//0'}";
    assertThat(operator().post(ISSUES + "/tick-off", tick).refusal()).isEqualTo("403 NOT_ALLOWED");
  }

  @Test
  void a_manager_can_name_any_price_up_to_that_of_the_dishes() {
    charge();
    refund("'pence':100");
    end(refund("'pence':400"), Refund.State.CANCELLED);

    JsonNode choice = done(owner().get(path() + "?soldPence=9999")).at("/choices/0");
    done(owner().post(path(), choice.toString()));

    assertThat(choice.path("soldPence").asLong()).isEqualTo(PENCE);
    assertThat(order().at("/balance/duePence").asLong()).isEqualTo(100);
    assertThat(notes()).containsExactly("100", "400", "-500");
  }

  private void charge() {
    id = payments.held(ann);
    frontEnd.cluster().move(id, OrderStatus.READY);
    payments.run();
  }

  /** Returns the refund's id. */
  private String refund(String fields) {
    JsonNode refunds =
        done(owner().post("/v1/orders/" + id + "/refunds", "{" + fields + ",'reason':'Cold'}"))
            .at("/payment/refunds");
    payments.run();
    return refunds.get(refunds.size() - 1).path("id").asText();
  }

  private void end(String refundId, Refund.State state) {
    payments.provider().endRefund(payments.statement(id).checkoutId(), refundId, state);
    payments.ask(id);
  }

  private void refundInDashboard(long pence) {
    payments.provider().refundAtProvider(payments.statement(id).checkoutId(), pence);
    payments.ask(id);
  }

  private void dispute(String status) {
    payments
        .provider()
        .dispute(
            payments.statement(id).checkoutId(),
            new ProviderStatus.Dispute("dp_1", PENCE, status, 1));
    payments.ask(id);
  }

  private void settle(int choice, String method) {
    done(owner().post(path(), body(choice, method)));
    payments.run();
  }

  private String body(int choice, String method) {
    return ((ObjectNode) offer().path("choices").get(choice)).put("method", method).toString();
  }

  /** Each with its price, its refund and what is due. */
  private List<String> choices() {
    List<String> choices = new ArrayList<>();
    for (JsonNode it : offer().path("choices")) {
      choices.add(it.path("soldPence") + " " + it.path("refundPence") + " " + it.path("duePence"));
    }
    return choices;
  }

  private long sentPence() {
    return payments.statement(id).refunds().stream()
        .filter(it -> it.movesMoney())
        .mapToLong(it -> it.pence())
        .sum();
  }

  private List<String> notes() {
    return creditNotes().path("items").findValuesAsText("totalPence");
  }

  private JsonNode creditNotes() {
    return done(owner().get("/v1/orders/" + id + "/credit-notes"));
  }

  private List<String> issues() {
    return done(owner().get(ISSUES)).findValuesAsText("kind");
  }

  private JsonNode offer() {
    return done(owner().get(path()));
  }

  private JsonNode order() {
    return done(owner().get("/v1/orders/" + id));
  }

  private String path() {
    return "/v1/orders/" + id + "/settlement";
  }

  private Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  private Person operator() {
    return Person.withCredential(frontEnd);
  }
}
