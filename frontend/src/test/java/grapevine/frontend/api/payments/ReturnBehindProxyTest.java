package grapevine.frontend.api.payments;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.net.AddressRange;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.http.AccessSettings;
import grapevine.ordering.payments.PaymentMethod;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code launch.sh} gives a front end only its address on this machine. */
class ReturnBehindProxyTest {
  @RegisterExtension
  final RunningFrontEnd frontEnd =
      new RunningFrontEnd(
          new AccessSettings(Optional.empty(), List.of(AddressRange.parse("127.0.0.1"))));

  @Test
  void without_a_public_address_the_customer_returns_to_that_of_the_trusted_proxy()
      throws IOException {
    OnlinePayments payments = new OnlinePayments(frontEnd);

    Request request =
        frontEnd
            .request("/v1/orders", "Idempotency-Key", "k", "Host", "order.example.org")
            .header("X-Forwarded-For", "203.0.113.7")
            .header("X-Forwarded-Proto", "https")
            .post(
                RequestBody.create(
                    OnlinePayments.order(PaymentMethod.ONLINE), RunningFrontEnd.JSON))
            .build();

    // A proxy's headers are no part of the contract.
    String id;
    try (Response placed = frontEnd.uncheckedClient().newCall(request).execute()) {
      id = Json.mapper().readTree(placed.body().string()).path("id").asText();
    }
    payments.run();

    assertThat(payments.book(id).checkout().returnUrl())
        .isEqualTo("https://order.example.org/#/order/" + id + "?from=payment");
  }
}
