package grapevine.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import grapevine.ordering.payments.PaymentProvider.Failure;
import java.net.InetAddress;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers that the stand-in never gives: those of a proxy, or of a Stripe that has changed. */
class OddAnswersTest {
  private static final String KEY = "sk_test_hidden";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | ''
          200 | {}
          200 | <html>sk_test_hidden</html>
          307 | ''
          400 | <html>Bad request with Bearer sk_test_hidden</html>
          400 | {"error": {"code": "lock_timeout", "message": "sk_test_hidden"}}
          403 | {"error": {"message": "The key 'rk_test_****dden' lacks a permission"}}
          404 | {"error": {"message": "Unrecognized request URL"}}
          502 | {"message": "sk_test_hidden"}
          """)
  void leave_the_outcome_unknown_and_show_no_key(int status, String body) throws Exception {
    try (MockWebServer server = new MockWebServer()) {
      server.start(InetAddress.getLoopbackAddress(), 0);
      server.enqueue(
          new MockResponse.Builder()
              .code(status)
              .addHeader("Location", "/elsewhere")
              .addHeader("Request-Id", "req_1")
              .body(body)
              .build());
      StripeProvider provider =
          new StripeProvider(new StripeCredentials(KEY, server.url("/").toString()), "c1");

      Failure failure =
          catchThrowableOfType(
              Failure.class, () -> provider.open(StripeProviderTest.checkout("o", "", 100), "k"));

      assertThat(failure.isRefusal()).isFalse();
      assertThat(failure).hasNoCause().message().doesNotContain("k_test", "dden");
      assertThat(server.getRequestCount()).isEqualTo(1);
      assertThat(server.takeRequest().getHeaders().names())
          .noneMatch(name -> name.startsWith("X-Stripe-Client"));
    }
  }
}
