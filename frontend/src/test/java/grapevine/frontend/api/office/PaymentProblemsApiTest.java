package grapevine.frontend.api.office;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Hash128;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PayAtDoor;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.InMemoryPaymentProvider.Fault;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.ProviderListPage;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Dispute;
import grapevine.ordering.payments.Reconciliation;
import grapevine.ordering.payments.Refund;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Money that needs a person, the comparison of the books, and a provider that does not play along.
 */
class PaymentProblemsApiTest {
  private static final String ALL = "/v1/office/money-cases";
  private static final String OWN = "/v1/restaurants/vine/money-cases";
  private static final String COMPARISONS = "/v1/office/comparisons";
  private static final String ACCOUNT = "acct_demo";
  private static final long PENCE = 2035;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);

  /** By the name of a method: what the provider does in its place. */
  private final Map<String, Trouble> troubles = new TreeMap<>();

  private final List<String> calls = new ArrayList<>();
  private OnlinePayments payments;
  private InMemoryPaymentProvider provider;
  private Person ann;
  private Person boss;

  private interface Trouble {
    Object instead(Object[] arguments) throws PaymentProvider.Failure;
  }

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd, this::troubled);
    provider = payments.provider();
    ann = Person.guest(frontEnd);
    boss = Person.withCredential(frontEnd);
    owner();
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
  }

  @Test
  @Tag("slow")
  void equal_books_are_compared_each_day_in_pages_and_nothing_is_asked() {
    for (int i = 0; i <= ProviderListPage.LINES_MAX; i++) {
      taken();
    }
    calls.clear();

    pass(Duration.ofDays(1));
    finishRun();

    assertThat(last().path("payments").asInt()).isEqualTo(ProviderListPage.LINES_MAX + 1);
    assertThat(last().path("differences")).isEmpty();
    assertThat(calls).containsExactly("list", "list", "list", "list");
    String first = last().path("startedAt").asText();
    pass(Duration.ofDays(1));
    finishRun();
    assertThat(last().path("startedAt").asText()).isGreaterThan(first);
  }

  @Test
  void a_payment_that_is_under_way_is_no_difference() {
    String id = payments.waiting(ann);
    provider.pay(checkoutId(id));

    compare();

    assertThat(last().path("payments").asInt()).isOne();
    assertThat(last().path("differences")).isEmpty();
  }

  @Test
  void a_new_refund_of_an_old_payment_is_found_and_mended() {
    String id = taken();
    pass(Duration.ofDays(60));
    finishRun();
    provider.refundAtProvider(checkoutId(id), 300);

    compare();

    assertThat(last().path("payments").asInt()).isZero();
    assertThat(last().findValuesAsText("kind")).containsExactly("REFUND_DIFFERED");
    assertThat(payments.book(id).refundablePence()).isEqualTo(PENCE - 300);
    assertThat(kinds(boss, ALL)).isEmpty();
    compare();
    assertThat(last().path("differences")).isEmpty();
  }

  @Test
  void a_second_payment_stays_a_case_until_it_is_ticked_off() throws Exception {
    String id = taken();
    provider.pay(provider.open(payments.book(id).checkout(), "by hand").checkoutId());

    compare();
    compare();

    assertThat(kinds(owner(), OWN)).containsExactly("SECOND_PAYMENT");
    String tick = tickOfFirst();
    done(boss.post("/v1/restaurants/another/money-cases/tick-off", tick));
    assertThat(kinds(boss, ALL)).hasSize(1);
    assertThat(done(owner().post(OWN + "/tick-off", tick)).path("items")).isEmpty();
    compare();
    assertThat(last().path("differences")).isEmpty();
    assertThat(kinds(boss, ALL)).isEmpty();
  }

  @Test
  void a_report_is_bounded_but_every_unknown_payment_becomes_a_case() throws Exception {
    taken();
    int count = Reconciliation.DIFFERENCES_MAX + 3;
    for (int i = 0; i < count; i++) {
      CheckoutParameters lost =
          new CheckoutParameters(
              DerivedIds.orderId(new Hash128(7, i)), ACCOUNT, 500, "Vine", "/", 0, 0);
      provider.pay(provider.open(lost, "lost/" + i).checkoutId());
    }

    compare();

    assertThat(last().path("differences")).hasSize(Reconciliation.DIFFERENCES_MAX);
    assertThat(last().path("more").asInt()).isEqualTo(3);
    List<String> kinds = new ArrayList<>();
    for (String query = ""; query != null; ) {
      JsonNode page = done(boss.get(ALL + query));
      kinds.addAll(page.findValuesAsText("kind"));
      query =
          page.path("nextCursor").isNull() ? null : "?cursor=" + page.path("nextCursor").asText();
    }
    assertThat(kinds).hasSize(count).containsOnly("PAYMENT_UNKNOWN");
    assertThat(kinds(owner(), OWN)).isEmpty();
  }

  @Test
  void a_payment_that_the_provider_lacks_is_found_without_asking_for_the_others() {
    String gone = taken();
    taken();
    pass(Duration.ofHours(2));
    troubles.put(
        "list",
        asked ->
            new ProviderListPage(
                provider.list(ACCOUNT, (ProviderListPage.Kind) asked[1], 0, null).lines().stream()
                    .filter(line -> !line.orderId().equals(gone))
                    .toList(),
                null));
    refuse("read", "No such checkout.");
    calls.clear();

    compare();

    assertThat(last().findValuesAsText("kind")).containsExactly("PAYMENT_MISSING");
    assertThat(calls).containsOnlyOnce("read");
  }

  @Test
  void a_live_key_does_not_miss_the_payments_of_test_orders() {
    payments.connectKey(StripeMode.TEST);
    frontEnd.cluster().move(payments.held(owner()), OrderStatus.READY);
    payments.run();
    pass(Duration.ofHours(2));
    payments.connectKey(StripeMode.LIVE);
    troubles.put("list", asked -> new ProviderListPage(List.of(), null));
    refuse("read", "No such checkout.");

    compare();

    assertThat(last().path("differences")).isEmpty();
  }

  @Test
  void a_failed_refund_is_owed_and_cannot_be_ticked_off() {
    String id = taken();
    String refund = refund(id, 300);
    provider.endRefund(checkoutId(id), refund, Refund.State.FAILED);
    payments.ask(id);

    assertThat(kinds(owner(), OWN)).containsExactly("OWED");
    assertThat(boss.post(ALL + "/tick-off", tickOfFirst()).refusal()).isEqualTo("403 NOT_ALLOWED");
    done(owner().post("/v1/orders/" + id + "/refunds/" + refund + "/repaid", ""));
    assertThat(kinds(boss, ALL)).isEmpty();
  }

  @Test
  void a_refund_that_is_cancelled_at_the_provider_is_found_once() {
    String id = taken();
    provider.endRefund(checkoutId(id), refund(id, PENCE), Refund.State.CANCELLED);

    compare();

    assertThat(done(ann.get("/v1/orders/" + id)).at("/payment/refunds/0/state").asText())
        .isEqualTo("STOPPED");
    assertThat(kinds(boss, ALL)).containsExactly("SURPRISE");
    compare();
    assertThat(last().path("differences")).isEmpty();
  }

  @Test
  void a_cancelled_refund_of_the_dashboard_stops_no_other() {
    String id = taken();
    provider.refundAtProvider(checkoutId(id), PENCE);
    provider.endRefund(checkoutId(id), "re_1", Refund.State.CANCELLED);

    refund(id, 300);

    assertThat(payments.book(id).refunds())
        .extracting(Refund::state)
        .containsExactly(Refund.State.DONE, Refund.State.CANCELLED);
  }

  @Test
  void an_automatic_refund_that_is_cancelled_stays_owed_and_is_not_made_again() {
    String id = taken();
    frontEnd.cluster().make(new PayAtDoor(id, PaymentMethod.CASH, frontEnd.nowMillis()));
    payments.run();
    provider.endRefund(checkoutId(id), "auto-1", Refund.State.CANCELLED);

    compare();

    assertThat(kinds(boss, ALL)).contains("SURPRISE");
    assertThat(payments.statement(id).refunds()).hasSize(1);
    assertThat(done(ann.get("/v1/orders/" + id)).path("owedPence").asLong()).isEqualTo(PENCE);
  }

  @Test
  void a_refund_that_waits_for_funds_is_a_case_until_it_is_made() {
    String id = taken();
    provider.nextWrite(Fault.REFUND_PENDING);
    String refund = refund(id, 300);
    assertThat(kinds(owner(), OWN)).containsExactly("REFUND_PENDING");

    provider.endRefund(checkoutId(id), refund, Refund.State.DONE);
    pass(Duration.ofHours(1));

    assertThat(kinds(owner(), OWN)).isEmpty();
  }

  @Test
  void each_dispute_is_a_case_with_its_own_amount() {
    String id = taken();
    long now = frontEnd.nowMillis();
    provider.dispute(checkoutId(id), new Dispute("dp_1", 600, "lost", now));
    provider.dispute(checkoutId(id), new Dispute("dp_2", 250, "needs_response", now));
    compare();
    assertThat(done(boss.get(ALL)).findValuesAsText("id"))
        .containsExactly("DISPUTE/lost/600", "DISPUTE/needs_response/250");

    provider.dispute(checkoutId(id), new Dispute("dp_2", 250, "lost", now));
    compare();
    assertThat(done(boss.get(ALL)).findValuesAsText("id")).containsExactly("DISPUTE/lost/850");
    compare();
    assertThat(last().path("differences")).isEmpty();
  }

  @Test
  void an_inquiry_that_becomes_a_dispute_is_noticed_at_its_event() {
    String id = taken();
    long now = frontEnd.nowMillis();
    provider.dispute(checkoutId(id), new Dispute("dp_1", PENCE, "warning_needs_response", now));
    compare();

    provider.dispute(checkoutId(id), new Dispute("dp_1", PENCE, "needs_response", now));
    sendWithoutOrder("charge.dispute.updated");

    assertThat(done(boss.get(ALL)).findValuesAsText("about")).containsExactly("needs_response");
  }

  @Test
  void a_refund_of_the_dashboard_that_is_cancelled_is_noticed_at_its_event() {
    String id = taken();
    provider.refundAtProvider(checkoutId(id), 300);
    compare();

    provider.endRefund(checkoutId(id), "re_1", Refund.State.CANCELLED);
    sendWithoutOrder("refund.updated");

    assertThat(payments.book(id).refundablePence()).isEqualTo(PENCE);
  }

  @Test
  void errors_stored_for_the_opening_of_a_page_do_not_leave_the_order_without_one() {
    provider.nextWrite(Fault.ERROR_BEFORE);
    String id = payments.waiting(ann);
    provider.nextWrite(Fault.ERROR_AFTER);
    pass(Duration.ofSeconds(1));
    pass(Duration.ofSeconds(2));

    assertThat(done(ann.get("/v1/orders/" + id)).at("/payment/url").asText())
        .isEqualTo("https://pay.invalid/cs_2");
  }

  @Test
  void a_refund_that_was_stopped_is_not_lost_in_silence() {
    String id = taken();
    provider.refundAtProvider(checkoutId(id), 300);

    refund(id, 300);

    assertThat(payments.statement(id).refunds()).hasSize(1);
    assertThat(kinds(owner(), OWN)).containsExactly("SURPRISE");
  }

  @Test
  void an_error_stored_for_a_refund_is_shown_and_the_refund_is_made_once_after_it() {
    String id = taken();
    provider.nextWrite(Fault.ERROR_BEFORE);
    refund(id, 300);
    tryAgain(3);
    assertThat(kinds(boss, ALL)).containsExactly("FAILING");

    provider.forgetKeys();
    tryAgain(2);

    assertThat(payments.statement(id).refunds()).hasSize(1);
    assertThat(kinds(boss, ALL)).isEmpty();
  }

  @Test
  void a_capture_that_is_refused_for_good_is_given_up_and_stays_a_case() {
    refuse("take", "This account cannot take payments.");
    String id = taken();

    for (int i = 0; i < 60; i++) {
      pass(Duration.ofHours(6));
    }

    assertThat(done(boss.get(ALL)).findValuesAsText("words"))
        .containsExactly("This account cannot take payments.");
    calls.clear();
    pass(Duration.ofHours(6));
    assertThat(calls).doesNotContain("take");
    troubles.clear();
    payments.ask(id);
    assertThat(payments.statement(id).takenPence()).isEqualTo(PENCE);
    assertThat(kinds(boss, ALL)).isEmpty();
  }

  @Test
  void a_wrong_key_is_still_shown_when_the_unpaid_order_has_ended() {
    refuse("open", "The key is wrong.");
    refuse("list", "The key is wrong.");
    String id = payments.waiting(ann);
    for (int i = 0; i < 3; i++) {
      pass(Duration.ofSeconds(10));
    }
    assertThat(kinds(owner(), OWN)).containsExactly("FAILING");
    assertThat(boss.get(ALL).json().toString()).doesNotContain("Ada", "Stockton");

    pass(Duration.ofMinutes(15));

    assertThat(ann.get("/v1/orders/" + id).text("status")).isEqualTo("EXPIRED");
    assertThat(kinds(boss, ALL)).isEmpty();
    assertThat(comparison().path("failure").asText()).isEqualTo("The key is wrong.");
  }

  @Test
  void a_page_that_stays_open_beyond_its_time_is_not_asked_for_without_a_pause() {
    troubles.put("release", asked -> asked[1]);
    String id = payments.waiting(ann);
    calls.clear();

    pass(Duration.ofMinutes(16));
    assertThat(calls).containsExactly("read", "release");

    pass(Duration.ofMinutes(15));
    assertThat(ann.get("/v1/orders/" + id).text("status")).isEqualTo("EXPIRED");
  }

  @Test
  void a_hold_that_comes_while_the_page_is_being_closed_is_released_soon() {
    String id = payments.waiting(ann);
    troubles.put(
        "release",
        asked -> {
          troubles.clear();
          provider.pay(checkoutId(id));
          return payments.statement(id);
        });
    ann.work(id, "cancel");
    payments.run();

    pass(Duration.ofMinutes(1));

    assertThat(payments.statement(id).stage()).isEqualTo(ProviderStatus.Stage.RELEASED);
  }

  @Test
  void food_that_was_handed_over_without_money_is_a_case() {
    String id = payments.held(ann);
    provider.lapse(checkoutId(id));
    frontEnd.cluster().move(id, OrderStatus.READY);
    Person.account(frontEnd, "cy", Role.COURIER).work(id, "claim", "pick-up", "deliver");

    payments.run();

    assertThat(kinds(owner(), OWN)).containsExactly("NOT_PAID");
    assertThat(done(boss.get(ALL)).at("/items/0/unpaidPence").asLong()).isEqualTo(PENCE);
  }

  @Test
  void a_choice_of_the_door_that_arrives_after_the_capture_is_a_case() {
    String id = taken();

    frontEnd.cluster().make(new PayAtDoor(id, PaymentMethod.CASH, frontEnd.nowMillis()));
    payments.run();

    assertThat(payments.statement(id).refunds()).hasSize(1);
    assertThat(kinds(owner(), OWN)).containsExactly("NOT_PAID");
  }

  @Test
  void money_that_was_taken_although_the_book_released_it_is_a_case_until_it_is_refunded()
      throws Exception {
    String id = payments.held(ann);
    provider.take(payments.book(id).checkout(), payments.statement(id), PENCE, "dashboard");
    ann.work(id, "cancel");
    payments.run();
    assertThat(kinds(owner(), OWN)).containsExactly("KEPT");

    refund(id, PENCE);

    assertThat(kinds(owner(), OWN)).isEmpty();
  }

  /** A decision that throws would stop every member. */
  @Test
  void a_refund_by_hand_may_come_before_the_book_is_opened() {
    String id = ann.post("/v1/orders", OnlinePayments.order(PaymentMethod.ONLINE)).text("id");
    done(ann.post("/v1/orders/" + id + "/pay-at-door", "{'method':'CASH'}"));
    frontEnd.cluster().move(id, OrderStatus.COMPLETED);

    refund(id, 300);

    assertThat(payments.book(id).checkout()).isNotNull();
    assertThat(payments.book(id).refunds()).hasSize(1);
    assertThat(provider.ledger()).isEmpty();
  }

  @Test
  void an_account_without_orders_is_not_compared() {
    assertThat(boss.post(COMPARISONS, "{'account':'acct_typo'}").refusal())
        .isEqualTo("404 NOT_FOUND");
  }

  private PaymentProvider troubled(PaymentProvider real) {
    return (PaymentProvider)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {PaymentProvider.class},
            (proxy, method, arguments) -> {
              if (!method.getName().equals("mode")) {
                calls.add(method.getName());
              }
              Trouble trouble = troubles.get(method.getName());
              try {
                return trouble == null
                    ? method.invoke(real, arguments)
                    : trouble.instead(arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private void refuse(String method, String words) {
    troubles.put(
        method,
        asked -> {
          throw new PaymentProvider.Failure(words, true);
        });
  }

  /** A new session each time, because tests move the clock by days. */
  private Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  private String taken() {
    String id = payments.held(ann);
    frontEnd.cluster().move(id, OrderStatus.READY);
    payments.run();
    return id;
  }

  private String refund(String id, long pence) {
    JsonNode order =
        done(
            owner()
                .post("/v1/orders/" + id + "/refunds", "{'pence':" + pence + ",'reason':'Cold'}"));
    payments.run();
    return order.at("/payment/refunds/0/id").asText();
  }

  private String checkoutId(String id) {
    return payments.statement(id).checkoutId();
  }

  private void pass(Duration time) {
    frontEnd.setClock(frontEnd.nowMillis() + time.toMillis());
    payments.run();
  }

  private void tryAgain(int times) {
    for (int i = 0; i < times; i++) {
      pass(Duration.ofMinutes(5));
    }
  }

  private void compare() {
    done(boss.post(COMPARISONS, "{'account':'" + ACCOUNT + "'}"));
    payments.run();
    finishRun();
  }

  private void sendWithoutOrder(String type) {
    String event = "{\"id\":\"evt_1\",\"type\":\"%s\",\"account\":\"%s\"}".formatted(type, ACCOUNT);
    done(OnlinePayments.send(frontEnd, event, OnlinePayments.SECRET));
    payments.run();
    finishRun();
  }

  private void finishRun() {
    for (int tries = 0; !comparison().has("nextAt"); tries++) {
      assertThat(tries).isLessThan(20);
      pass(Duration.ofMinutes(1));
    }
  }

  private JsonNode comparison() {
    return done(boss.get(COMPARISONS)).at("/items/0");
  }

  private JsonNode last() {
    return comparison().required("last");
  }

  private static List<String> kinds(Person who, String path) {
    return done(who.get(path)).findValuesAsText("kind");
  }

  private String tickOfFirst() {
    JsonNode first = done(boss.get(ALL)).at("/items/0");
    return "{'orderId':'%s','caseId':'%s'}"
        .formatted(first.path("orderId").asText(), first.at("/cases/0/id").asText());
  }
}
