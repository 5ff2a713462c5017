package grapevine.frontend.api.payments;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.AccountPermissions;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailPerformer;
import grapevine.ordering.mail.MailSender;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderFieldVisibility;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderResponse;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.payments.OpenPayments;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.restaurants.PaymentTerms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** With a Stripe test key, only staff can pay online, and their orders are not real sales. */
@NullMarked
class TestModeApiTest {
  private static final String SHOP = "/v1/restaurants/" + FakeCluster.RESTAURANT;
  private static final String ONLINE = OnlinePayments.order(PaymentMethod.ONLINE);

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private final List<Mail> mails = new ArrayList<>();
  private OnlinePayments payments;
  private Person guest;
  private Person owner;
  private Person operator;

  @BeforeEach
  void open() {
    MailSender sender =
        mail -> {
          mails.add(mail);
          return MailSender.Outcome.TAKEN;
        };
    MailPerformer mailing =
        new MailPerformer(sender, new MailTokensAndHashes(RunningFrontEnd.KEY), true);
    payments =
        new OnlinePayments(frontEnd, UnaryOperator.identity(), Map.of(Task.Kind.MAIL, mailing));
    frontEnd.cluster().reportAllChanges();
    guest = Person.guest(frontEnd);
    owner = Person.account(frontEnd, "owner", Role.RESTAURANT);
    operator = Person.account(frontEnd, "boss", Role.OPERATOR);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    connect(StripeMode.TEST);
  }

  @Test
  void the_public_is_not_offered_online_payment_and_cannot_ask_for_it() {
    // The owner's price is cached first, and the others' orders could use it.
    assertThat(quotedMethods(owner)).contains("ONLINE");

    for (Person stranger :
        List.of(
            guest,
            Person.account(frontEnd, "ann", Role.CUSTOMER),
            Person.account(frontEnd, "cora", Role.COURIER),
            Person.account(frontEnd, "rival", Role.RESTAURANT))) {
      assertThat(stranger.post("/v1/orders", ONLINE).refusal())
          .isEqualTo("409 PAYMENT_METHOD_REFUSED");
      assertThat(quotedMethods(stranger)).contains("CASH").doesNotContain("ONLINE");
      assertThat(done(stranger.get(SHOP)).path("paymentMethods").toString())
          .contains("CASH")
          .doesNotContain("ONLINE");
    }
    assertThat(frontEnd.cluster().orderCount()).isZero();
    assertThat(done(owner.get(SHOP + "/payments")).path("testMode").asBoolean()).isTrue();
  }

  @Test
  void a_cook_can_pay_but_not_a_driver_or_the_cook_of_another_restaurant() {
    PaymentTerms terms = termsInTestMode();

    assertThat(terms.takesOnlineFrom(employee("vine", StaffRole.COOK), false)).isTrue();
    assertThat(terms.takesOnlineFrom(employee("vine", StaffRole.DRIVER), false)).isFalse();
    assertThat(terms.takesOnlineFrom(employee("other", StaffRole.COOK), false)).isFalse();
  }

  @Test
  void in_a_playground_everybody_can_pay_with_a_test_key() {
    PaymentTerms terms = termsInTestMode();

    assertThat(terms.takesOnlineFrom(Viewer.guest("ann"), true)).isTrue();
    assertThat(terms.takesOnlineFrom(Viewer.guest("ann"), false)).isFalse();
  }

  @Test
  void only_the_online_orders_of_test_mode_are_marked() {
    assertThat(done(operator.post("/v1/orders", ONLINE)).path("test").asBoolean()).isTrue();
    assertThat(done(owner.post("/v1/orders", OnlinePayments.order(PaymentMethod.CASH))).has("test"))
        .isFalse();

    connect(StripeMode.LIVE);

    assertThat(done(owner.post("/v1/orders", ONLINE)).has("test")).isFalse();
    assertThat(done(guest.post("/v1/orders", ONLINE)).has("test")).isFalse();
    assertThat(done(owner.get(SHOP + "/payments")).has("testMode")).isFalse();
  }

  @Test
  void a_test_order_and_its_refund_change_nothing_in_the_books() throws IOException {
    connect(StripeMode.LIVE);
    deliver(payments.held(guest));
    JsonNode takings = done(owner.get(SHOP + "/takings"));
    JsonNode entries = done(owner.get(SHOP + "/ledger"));
    assertThat(takings.path("totalPence").asInt()).isEqualTo(2035);
    connect(StripeMode.TEST);

    String id = payments.held(owner);
    deliver(id);
    done(owner.post(path(id) + "/refunds", "{'pence':100,'reason':'A trial'}"));
    payments.run();

    assertThat(payments.statement(id).refunds()).hasSize(1);
    assertThat(done(owner.get(SHOP + "/takings"))).isEqualTo(takings);
    assertThat(done(owner.get(SHOP + "/ledger"))).isEqualTo(entries);
    assertThat(done(owner.get(path(id) + "/credit-notes")).path("items")).isEmpty();
    assertThat(owner.rows(SHOP + "/orders/export"))
        .map(row -> row.get("Status") + " " + row.get("Online (\u00a3)"))
        .containsExactlyInAnyOrder("COMPLETED 20.35", "TEST ");
  }

  @Test
  void a_test_order_says_so_on_stripe_s_page_its_receipt_and_its_mails() {
    done(
        operator.put(
            "/v1/settings", "{'publicUrl':'https://shop.example','mailFrom':'a@shop.example'}"));
    done(owner.put("/v1/email", "{'email':'owner@example.org'}"));
    String id = payments.held(owner);
    deliver(id);

    assertThat(payments.book(id).checkout().title()).startsWith("TEST: ");
    JsonNode receipt = done(owner.get(path(id) + "/receipt"));
    assertThat(receipt.path("kind").asText()).isEqualTo("ORDER_SUMMARY");
    assertThat(receipt.has("receiptNumber")).isFalse();
    assertThat(receipt.at("/notes/0").asText()).startsWith("TEST: ");
    assertThat(mails)
        .isNotEmpty()
        .allSatisfy(
            mail -> {
              assertThat(mail.subject()).startsWith("TEST: ");
              assertThat(mail.text()).contains("no money moves");
            });
  }

  /** A webhook gets the kitchen's view. */
  @Test
  void every_view_of_a_test_order_has_the_mark() {
    String id = payments.held(owner);
    Order order =
        frontEnd
            .cluster()
            .states()
            .newest(state -> OrderReader.once(state).find(id))
            .orElseThrow()
            .order();

    assertThat(OrderFieldVisibility.values())
        .allSatisfy(
            view ->
                assertThat(Json.text(OrderResponse.of(view.show(order), 1)))
                    .contains("\"test\":true"));
  }

  @Test
  void a_test_order_takes_and_returns_no_money_in_person() {
    assertRefused(payments.waiting(owner), "pay-at-door", "{'method':'CASH'}");
    String unanswered = payments.held(owner);
    frontEnd.cluster().expire(unanswered, "owner");
    assertRefused(unanswered, "reenter", "{}");

    String id = payments.held(owner);
    owner.work(id, "accept");
    assertRefused(
        id, "amend", "{'lines':[{'itemId':'%s','quantity':1}]}".formatted(FakeCluster.ITEM));
    owner.work(id, "prepare", "ready", "hand-over", "pick-up");
    payments.run();
    assertRefused(id, "deliver", "{'payments':[{'method':'CASH','pence':200}],'tipPence':200}");
    owner.work(id, "deliver");
    assertRefused(id, "refunds", "{'pence':100,'reason':'A trial','method':'CASH'}");
  }

  @Test
  void a_test_key_opens_no_page_for_a_real_order() {
    connect(StripeMode.LIVE);
    String id = done(guest.post("/v1/orders", ONLINE)).path("id").asText();

    connect(StripeMode.TEST);
    payments.run();

    assertThat(payments.provider().statementsOf(id)).isEmpty();
    assertThat(
            done(guest.post(path(id) + "/pay-at-door", "{'method':'CASH'}"))
                .path("status")
                .asText())
        .isEqualTo("PLACED");
  }

  @Test
  void a_live_key_charges_no_test_order_and_need_not_wait_for_one() {
    String held = payments.held(owner);
    String unopened = done(owner.post("/v1/orders", ONLINE)).path("id").asText();
    assertThat(frontEnd.cluster().states().newest(OpenPayments::in)).isEmpty();

    connect(StripeMode.LIVE);
    deliver(held);

    assertThat(payments.provider().statementsOf(unopened)).isEmpty();
    assertThat(done(owner.get(path(unopened))).path("status").asText()).isEqualTo("EXPIRED");
    assertThat(payments.statement(held).takenPence()).isZero();
    assertThat(payments.run()).isZero();
  }

  @Test
  void on_the_waiting_day_nobody_can_pay_with_a_test_key_and_the_owner_is_told_why() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);

    assertThat(guest.post("/v1/orders", ONLINE).refusal()).isEqualTo("409 PAYMENT_METHOD_REFUSED");
    assertThat(owner.post("/v1/orders", ONLINE).refusal()).isEqualTo("409 PAYMENT_METHOD_REFUSED");
    JsonNode shown = done(owner.get(SHOP + "/payments"));
    assertThat(shown.path("whyNotOnline").asText()).contains("test mode", "upgrade");
    assertThat(shown.has("testMode")).isFalse();

    connect(StripeMode.LIVE);
    assertThat(done(guest.post("/v1/orders", ONLINE)).has("test")).isFalse();
  }

  private static PaymentTerms termsInTestMode() {
    return new PaymentTerms(
        List.of(PaymentMethod.values()),
        "",
        true,
        null,
        new PaymentTerms.TestMode("vine", "owner"));
  }

  private static Viewer employee(String restaurantId, StaffRole job) {
    return new Viewer(
        "sam",
        "sam",
        Role.CUSTOMER,
        new AccountPermissions(new TreeMap<>(Map.of(restaurantId, job)), false));
  }

  private void connect(StripeMode mode) {
    payments.connectKey(mode);
    // An answer tells the front end of the change, so that it drops the prices that it has cached.
    done(operator.get("/v1/settings"));
  }

  private static String quotedMethods(Person person) {
    return done(person.ask("/v1/quotes", Basket.quote(FakeCluster.ITEM, "2")))
        .path("paymentMethods")
        .toString();
  }

  private void deliver(String id) {
    owner.work(id, "accept", "prepare", "ready", "hand-over", "pick-up", "deliver");
    payments.run();
  }

  private void assertRefused(String id, String command, String body) {
    assertThat(owner.post(path(id) + "/" + command, body).text("detail"))
        .as(command)
        .contains("This is a test order");
  }

  private static String path(String id) {
    return "/v1/orders/" + id;
  }
}
