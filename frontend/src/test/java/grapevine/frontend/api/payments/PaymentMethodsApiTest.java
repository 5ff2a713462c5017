package grapevine.frontend.api.payments;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.link.LinkMessage;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.restaurants.PaymentTerms;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Which ways of payment a restaurant states, and which of them a basket can use. */
class PaymentMethodsApiTest {
  private static final String PAYMENTS = "/v1/restaurants/vine/payments";
  private static final String ALL = "{'methods':['ONLINE','CASH','CARD_AT_DOOR']}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private OnlinePayments payments;
  private Person ann;
  private Person owner;
  private Person operator;

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd);
    frontEnd.cluster().reportAllChanges();
    ann = Person.guest(frontEnd);
    owner = Person.account(frontEnd, "owner", Role.RESTAURANT);
    operator = Person.account(frontEnd, "boss", Role.OPERATOR);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
  }

  @Test
  void a_real_restaurant_goes_online_by_its_own_word_an_account_and_the_setting() {
    done(operator.put("/v1/settings", "{'onlinePayments':false}"));
    Takeaway takeaway = new Takeaway(frontEnd);
    String path = takeaway.path() + "/payments";
    String online = takeaway.order(",'paymentMethod':'ONLINE'");
    assertThat(done(ann.get(takeaway.path())).has("paymentMethods")).isFalse();
    assertThat(ann.post("/v1/orders", online).text("detail"))
        .contains("has not set its payment methods");
    assertThat(done(ann.post("/v1/orders", takeaway.order(""))).has("payment")).isFalse();

    assertThat(done(owner.put(path, ALL)).path("whyNotOnline").asText()).contains("switched off");
    done(operator.put("/v1/settings", "{'onlinePayments':true}"));
    assertThat(ann.get(path).text("whyNotOnline")).contains("no Stripe account");
    assertThat(methods(ann.get(takeaway.path()))).containsExactly("CASH", "CARD_AT_DOOR");

    done(operator.put(takeaway.path() + "/stripe-account", "{'account':' acct_17 '}"));
    assertThat(methods(ann.get(takeaway.path()))).containsExactly("CASH", "CARD_AT_DOOR", "ONLINE");
    assertThat(operator.get(path).text("account")).isEqualTo("acct_17");
    assertThat(done(ann.get(path)).has("account")).isFalse();
    assertThat(checkout(ann.post("/v1/orders", online)).account()).isEqualTo("acct_17");
  }

  @Test
  void a_change_of_the_business_sends_no_restaurants_money_to_another_account() {
    Takeaway takeaway = new Takeaway(frontEnd);
    String online = takeaway.order(",'paymentMethod':'ONLINE'");
    done(owner.put(takeaway.path() + "/payments", ALL));
    done(operator.put(takeaway.path() + "/stripe-account", "{'account':'acct_17'}"));

    done(operator.put("/v1/settings", "{'business':'ONE_RESTAURANT','onlinePayments':true}"));
    assertThat(checkout(ann.post("/v1/orders", online)).account()).isEqualTo("acct_17");

    done(operator.put(takeaway.path() + "/stripe-account", "{'account':''}"));
    assertThat(checkout(ann.post("/v1/orders", online)).account()).isEmpty();

    done(operator.put("/v1/settings", "{'business':'MARKETPLACE'}"));
    assertThat(ann.post("/v1/orders", online).refusal()).isEqualTo("409 PAYMENT_METHOD_REFUSED");
  }

  @Test
  void an_invented_restaurant_is_never_paid_to_the_keys_own_account() {
    done(operator.put("/v1/settings", "{'business':'ONE_RESTAURANT'}"));

    HttpAnswer placed = ann.post("/v1/orders", OnlinePayments.order(PaymentMethod.ONLINE));

    assertThat(checkout(placed).account()).isEqualTo("acct_demo");
  }

  @Test
  void a_playground_has_online_payments_on_until_an_operator_chooses() {
    List<PaymentMethod> all = List.of(PaymentMethod.values());
    assertThat(new PaymentTerms(all, "", null, null, null).usableBy(Viewer.guest("ann"), true))
        .isEqualTo(all);
    assertThat(new PaymentTerms(all, "", null, null, null).usableBy(Viewer.guest("ann"), false))
        .doesNotContain(PaymentMethod.ONLINE);
    assertThat(new PaymentTerms(all, "", false, null, null).usableBy(Viewer.guest("ann"), true))
        .doesNotContain(PaymentMethod.ONLINE);
  }

  @Test
  void a_restaurant_must_take_at_least_one_method() {
    assertThat(owner.put(PAYMENTS, "{'methods':[]}").refusal()).isEqualTo("400 FIELD_INVALID");
  }

  @Test
  void a_key_that_is_pasted_as_an_account_is_refused_and_not_repeated() {
    HttpAnswer refused =
        operator.put("/v1/restaurants/vine/stripe-account", "{'account':'sk_test_123'}");
    assertThat(refused.refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(refused.json().toString()).doesNotContain("sk_test");
  }

  @Test
  void a_refusal_names_the_ways_that_are_possible_but_a_retry_finds_its_order() {
    String byCard = OnlinePayments.order(PaymentMethod.CARD_AT_DOOR);
    String id = done(ann.post("/v1/orders", byCard, "first")).path("id").asText();
    String token = owner.put(PAYMENTS, "{'methods':['CASH','ONLINE']}").header("Causal-Token");

    HttpAnswer refused =
        frontEnd.post("/v1/orders", byCard, "Idempotency-Key", "k", "Causal-Token", token);

    assertThat(refused.refusal()).isEqualTo("409 PAYMENT_METHOD_REFUSED");
    assertThat(methods(refused)).containsExactly("CASH", "ONLINE");
    assertThat(refused.text("detail")).endsWith("You can pay in cash or online.");
    assertThat(ann.post("/v1/orders", byCard, "first").text("id")).isEqualTo(id);
  }

  @Test
  void a_remembered_price_does_not_let_another_way_pass() {
    done(owner.put(PAYMENTS, "{'methods':['CASH']}"));
    done(ann.post("/v1/orders", OnlinePayments.order(PaymentMethod.CASH)));
    assertThat(ann.post("/v1/orders", OnlinePayments.order(PaymentMethod.ONLINE)).refusal())
        .isEqualTo("409 PAYMENT_METHOD_REFUSED");
  }

  @Test
  void an_order_beyond_the_life_of_a_hold_is_paid_at_the_door() {
    String inAWeek = Rfc3339.ofMillis(frontEnd.nowMillis() + TimeUnit.DAYS.toMillis(7));
    HttpAnswer refused =
        ann.post(
            "/v1/orders", Basket.order("'paymentMethod':'ONLINE','wantedAt':'" + inAWeek + "'"));
    assertThat(refused.text("detail")).contains("six days");
    assertThat(methods(refused)).containsExactly("CASH", "CARD_AT_DOOR");
  }

  @Test
  void a_quote_offers_no_online_payment_while_the_majority_is_away() {
    String basket = Basket.quote("chana", "2");
    assertThat(methods(ann.ask("/v1/quotes", basket))).contains("ONLINE");
    frontEnd.cluster().cutOff("rm2", "rm3");
    assertThat(methods(ann.ask("/v1/quotes", basket))).containsExactly("CASH", "CARD_AT_DOOR");
  }

  @Test
  void a_telephone_order_is_paid_at_the_door() {
    assertThat(
            owner
                .post("/v1/telephone-orders", OnlinePayments.order(PaymentMethod.ONLINE))
                .text("detail"))
        .startsWith("A telephone order");
    JsonNode order =
        done(owner.post("/v1/telephone-orders", OnlinePayments.order(PaymentMethod.CASH)));
    assertThat(order.at("/payment/method").asText()).isEqualTo("CASH");
    assertThat(order.path("toCollectPence").asLong()).isEqualTo(2035);
  }

  @Test
  void the_customer_returns_only_to_an_address_of_ours() {
    frontEnd
        .cluster()
        .hearFrontEnd(
            new LinkMessage.FrontEndReport(
                "fe2", "https://order.example.org", VectorTimestamp.ZERO));

    assertThat(returnTo("Origin", "https://order.example.org"))
        .isEqualTo("https://order.example.org");
    assertThat(returnTo("Host", "localhost:8080")).isEqualTo("http://localhost:8080");
    assertThat(returnTo("Origin", "https://foreign.example")).isEqualTo(frontEnd.url());
    assertThat(returnTo("Host", "foreign.example")).isEqualTo(frontEnd.url());
  }

  private String returnTo(String header, String value) {
    HttpAnswer placed =
        frontEnd.post(
            "/v1/orders",
            OnlinePayments.order(PaymentMethod.ONLINE),
            "Idempotency-Key",
            value,
            header,
            value);
    String page = "/#/order/" + placed.text("id") + "?from=payment";
    String url = checkout(placed).returnUrl();
    assertThat(url).endsWith(page);
    return url.replace(page, "");
  }

  private CheckoutParameters checkout(HttpAnswer placed) {
    payments.run();
    return payments.book(done(placed).path("id").asText()).checkout();
  }

  private static List<String> methods(HttpAnswer answer) {
    List<String> methods = new ArrayList<>();
    answer.json().path("paymentMethods").forEach(method -> methods.add(method.asText()));
    return methods;
  }
}
