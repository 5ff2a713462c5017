package grapevine.stripe;

import static grapevine.stripe.LocalMethodsTest.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.payments.PaymentProvider.Failure;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Refunded;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States of a payment with local methods that the stand-in does not have. */
@NullMarked
class UnfinishedPaymentsTest {
  private static final ProviderStatus OPEN =
      new ProviderStatus("cs_1", Stage.OPEN, "http://127.0.0.1:1/", null, 0, List.of(), null);

  private final MockWebServer server = new MockWebServer();
  private final StripeProvider provider;

  UnfinishedPaymentsTest() throws IOException {
    server.start(InetAddress.getLoopbackAddress(), 0);
    StripeCredentials access = new StripeCredentials("sk_test_a", server.url("/").toString());
    provider = new StripeProvider(access, "c1", Duration.ofMinutes(1));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "open, requires_action, OPEN",
    "expired, requires_action, OPEN",
    "complete, processing, OPEN",
    "expired, requires_payment_method, RELEASED",
    "complete, requires_payment_method, RELEASED",
    "expired, canceled, RELEASED",
    "expired, succeeded, TAKEN"
  })
  void a_payment_is_open_for_as_long_as_a_bank_can_complete_it(
      String session, String intent, Stage stage) throws Failure {
    answer(session, intent, "ideal");

    assertThat(provider.read(ORDER, "cs_1").stage()).isEqualTo(stage);
  }

  @Test
  void a_page_is_closed_once_while_the_customer_is_at_the_bank() throws Exception {
    answer("expired", "requires_action", "ideal");

    ProviderStatus closed = provider.release(ORDER, OPEN, "release/1");
    assertThat(closed.stage()).isEqualTo(Stage.OPEN);
    assertThat(closed.url()).isNull();
    assertThat(Objects.requireNonNull(server.takeRequest().getBody()).utf8())
        .contains("payment_intent");

    assertThat(provider.release(ORDER, closed, "release/2")).isEqualTo(closed);
    assertThat(server.getRequestCount()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"card,", "link,", "twint, true", "newer_than_the_library, true"})
  void only_cards_and_link_were_held(String method, Boolean chargedAtOnce) throws Failure {
    answer("complete", "succeeded", method);

    assertThat(provider.read(ORDER, "cs_1").chargedAtOnce()).isEqualTo(chargedAtOnce);
  }

  @Test
  void a_refund_that_waits_for_the_customer_is_pending() throws Failure {
    answer("complete", "succeeded", "ideal");

    assertThat(provider.read(ORDER, "cs_1").refunds())
        .extracting(Refunded::state)
        .containsExactly(Refund.State.PENDING);
  }

  private void answer(String session, String intent, String method) {
    String body =
        """
        {"id": "cs_1", "object": "checkout.session", "status": "%s", "payment_intent": {
          "id": "pi_1", "object": "payment_intent", "status": "%s", "currency": "eur",
          "amount_received": 2450, "latest_charge": {
            "id": "py_1", "object": "charge", "payment_method_details": {"type": "%s"},
            "refunds": {"object": "list", "has_more": false, "data": [{
              "id": "pyr_1", "object": "refund", "status": "requires_action",
              "amount": 1, "currency": "eur", "created": 1}]}}}}
        """
            .formatted(session, intent, method);
    server.enqueue(new MockResponse.Builder().body(body).build());
  }
}
