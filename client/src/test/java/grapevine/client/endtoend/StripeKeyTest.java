package grapevine.client.endtoend;

import static grapevine.client.endtoend.Office.STRIPE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.standin.Payment;
import grapevine.standin.StripeFaults.Fault;
import grapevine.standin.StripeOperation;
import grapevine.standin.StripeStandIn;
import grapevine.standin.WebhookEndpoints.Endpoint;
import grapevine.stripe.StripeEvents;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An operator pastes, tests, replaces and removes the Stripe key of a running cluster. */
@NullMarked
class StripeKeyTest {
  private static final String KEY = "sk_live_standin_first";
  private static final String RESTRICTED = "rk_live_standin_first";
  private static final String OF_OTHER_ACCOUNT = "sk_live_standin_second";

  @TempDir static Path folder;
  @AutoClose private static final StripeAccounts accounts = new StripeAccounts();
  private static final StripeStandIn stripe = accounts.open(KEY, RESTRICTED);
  private static final StripeStandIn other = accounts.open(OF_OTHER_ACCOUNT);

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).withStandInAt(accounts.url());

  private final Office office =
      new Office(cluster.frontEnd(1), RunningCluster.KEY.linkCredential());

  @BeforeEach
  void begin() {
    office.done("PUT", "/v1/settings", "{'business':'ONE_RESTAURANT','publicUrl':''}");
  }

  @AfterEach
  void end() {
    stripe.faults().heal();
    stripe.ledger().setManagedPayments(false);
    stripe.ledger().setManagedPaymentsUnknown(false);
    office.done("DELETE", STRIPE + "?abandonOpenPayments=true", "");
    for (StripeStandIn account : List.of(stripe, other)) {
      account.webhooks().all().forEach(endpoint -> account.webhooks().delete(endpoint.id()));
    }
  }

  @Test
  void a_key_makes_one_webhook_however_often_it_is_pasted() {
    JsonNode connected = office.paste(KEY).path("connection");
    Endpoint made = onlyEndpoint(stripe);

    assertThat(connected.path("account").asText()).isEqualTo(stripe.account());
    assertThat(connected.path("mode").asText()).isEqualTo("LIVE");
    assertThat(connected.path("webhook").asText()).isEqualTo("READY");
    assertThat(made.url()).isEqualTo(cluster.frontEnd(1) + "/v1/stripe/events");
    assertThat(made.events()).isEqualTo(StripeEvents.TYPES);
    assertThat(made.version()).isNotNull();

    assertThat(office.paste(KEY).path("connection")).isEqualTo(connected);
    office.paste(RESTRICTED);
    assertThat(onlyEndpoint(stripe)).isEqualTo(made);
  }

  @Test
  void a_test_mends_the_webhook_and_keeps_its_secret() {
    office.paste(KEY);
    Endpoint made = onlyEndpoint(stripe);
    stripe.webhooks().disable(made.id());
    office.testStripe();
    assertThat(onlyEndpoint(stripe)).isEqualTo(made);

    String moved = cluster.frontEnd(1).replace("127.0.0.1", "localhost");
    office.done("PUT", "/v1/settings", "{'publicUrl':'" + moved + "'}");
    office.testStripe();
    assertThat(onlyEndpoint(stripe).url()).startsWith(moved);
    assertThat(onlyEndpoint(stripe).secret()).isEqualTo(made.secret());

    stripe.webhooks().delete(made.id());
    assertThat(office.testStripe().has("warning")).isFalse();
    assertThat(onlyEndpoint(stripe).id()).isNotEqualTo(made.id());
  }

  @Test
  void a_test_opens_the_payment_page_of_an_order_and_quotes_a_refusal() {
    office.paste(KEY);
    int pages = stripe.ledger().payments().size();
    office.done("POST", STRIPE + "/test?account=acct_chipper", "");
    assertThat(stripe.ledger().payments().stream().skip(pages))
        .singleElement()
        .extracting(Payment::account, Payment::state)
        .containsExactly("acct_chipper", Payment.State.EXPIRED);

    stripe.ledger().setManagedPayments(true);
    stripe.ledger().setManagedPaymentsUnknown(true);
    assertThat(office.refusal("POST", STRIPE + "/test", ""))
        .contains("STRIPE_FAILED", "Managed Payments handles this parameter", "test again");
    assertThat(office.paste(KEY).path("warning").asText()).contains("Managed Payments");
  }

  @Test
  void a_marketplace_also_hears_its_connected_accounts() {
    office.done("PUT", "/v1/settings", "{'business':'MARKETPLACE'}");
    office.paste(KEY);

    assertThat(stripe.webhooks().all()).map(Endpoint::isConnect).containsExactly(false, true);
  }

  @Test
  void each_refusal_names_its_cause_and_stores_nothing() {
    assertThat(refusalOf("sk_test_unknown")).contains("does not accept this key");
    assertThat(refusalOf("sk_live_real")).contains("a live key is sent only to Stripe");
    stripe.faults().next(StripeOperation.OPEN, Fault.NO_PERMISSION);
    stripe.faults().next(StripeOperation.REFUND, Fault.NO_PERMISSION);
    assertThat(refusalOf(RESTRICTED))
        .contains("lacks permissions: Checkout Sessions (write), Charges and Refunds (write).");
    stripe.faults().next(StripeOperation.CREATE_WEBHOOK, Fault.NO_PERMISSION);
    assertThat(refusalOf(RESTRICTED)).contains("lacks permissions: Webhook Endpoints (write).");
    stripe.faults().next(StripeOperation.ACCOUNT, Fault.TOO_MANY);
    assertThat(refusalOf(KEY)).contains("Stripe answers 429");

    assertThat(office.get(STRIPE).path("state").asText()).isEqualTo("NONE");
    assertThat(office.refusal("POST", STRIPE + "/test", "")).contains("no key to test");
    assertThat(stripe.webhooks().all()).isEmpty();
  }

  @Test
  void a_restricted_key_need_not_read_its_account() {
    stripe.faults().next(StripeOperation.ACCOUNT, Fault.NO_PERMISSION);

    assertThat(office.paste(RESTRICTED).at("/connection/account").asText())
        .isEqualTo(stripe.account());
  }

  @Test
  void a_failure_halfway_leaves_no_webhook_for_long() {
    office.done("PUT", "/v1/settings", "{'business':'MARKETPLACE'}");
    stripe.faults().next(StripeOperation.CREATE_WEBHOOK, Fault.NONE);
    stripe.faults().next(StripeOperation.CREATE_WEBHOOK, Fault.ERROR_AFTER);
    assertThat(refusalOf(KEY)).contains("Stripe answers 500");
    Endpoint unknownToUs = onlyEndpoint(stripe);

    office.paste(KEY);

    assertThat(stripe.webhooks().all()).hasSize(2).doesNotContain(unknownToUs);
  }

  @Test
  void open_payments_keep_their_account_unless_they_are_abandoned() {
    office.paste(KEY);
    office.done("PUT", "/v1/settings", "{'onlinePayments':true}");
    ObjectNode basket =
        Json.mapper().valueToTree(new Customer(folder.resolve("ann")).basket(cluster.frontEnd(1)));
    String order =
        "/v1/orders/"
            + office
                .done("POST", "/v1/orders", basket.put("paymentMethod", "ONLINE").toString())
                .path("id")
                .asText();
    await().until(() -> office.get(order).path("payment").has("url"));
    String replacement = "{'key':'" + OF_OTHER_ACCOUNT + "'}";

    assertThat(office.refusal("PUT", STRIPE, replacement))
        .startsWith("PAYMENTS_OPEN: This key is of another account");
    assertThat(office.refusal("DELETE", STRIPE, "")).startsWith("PAYMENTS_OPEN");
    assertThat(other.webhooks().all()).isEmpty();
    office.paste(RESTRICTED);

    office.done("PUT", STRIPE + "?abandonOpenPayments=true", replacement);
    assertThat(stripe.webhooks().all()).isEmpty();
    assertThat(other.webhooks().all()).hasSize(1);

    office.paste(KEY);
    office.done("POST", order + "/pay-at-door", "{'method':'CASH'}");
    await().ignoreExceptions().untilAsserted(() -> office.done("DELETE", STRIPE, ""));
  }

  @Test
  void removing_the_key_deletes_the_webhook_and_switches_online_payments_off() {
    office.paste(KEY);
    office.done("PUT", "/v1/settings", "{'onlinePayments':true}");

    assertThat(office.done("DELETE", STRIPE, "").path("state").asText()).isEqualTo("NONE");

    assertThat(stripe.webhooks().all()).isEmpty();
    assertThat(office.get("/v1/settings").path("onlinePayments").asBoolean()).isFalse();
    assertThat(
            office.get("/v1/record").at("/items/0/details/changes").toString().replace('"', '\''))
        .isEqualTo(
            "[{'setting':'stripeKey','from':true,'to':null},"
                + "{'setting':'stripeWebhook','from':true,'to':null},"
                + "{'setting':'onlinePayments','from':true,'to':false}]");
  }

  @Test
  void a_webhook_that_cannot_be_deleted_is_reported() {
    office.paste(KEY);
    stripe.faults().next(StripeOperation.DELETE_WEBHOOK, Fault.NO_PERMISSION);

    assertThat(office.done("DELETE", STRIPE, "").path("warning").asText())
        .contains("Delete it in Stripe's dashboard", onlyEndpoint(stripe).url());
  }

  private String refusalOf(String key) {
    String refusal = office.refusal("PUT", STRIPE, "{'key':'" + key + "'}");
    assertThat(refusal).startsWith("STRIPE_FAILED").doesNotContain(key);
    return refusal;
  }

  private static Endpoint onlyEndpoint(StripeStandIn account) {
    assertThat(account.webhooks().all()).hasSize(1);
    return account.webhooks().all().get(0);
  }
}
