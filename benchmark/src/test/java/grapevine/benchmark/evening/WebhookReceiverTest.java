package grapevine.benchmark.evening;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Proxy;
import java.time.Duration;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.junit.jupiter.api.Test;

/** The secret, the headers and the signature are the example of the Standard Webhooks libraries. */
class WebhookReceiverTest {
  private static final String SIGNED = "{\"test\": 2432232314}";

  private final OkHttpClient http =
      new OkHttpClient.Builder().proxy(Proxy.NO_PROXY).readTimeout(Duration.ofMinutes(2)).build();

  @Test
  void only_the_signed_body_at_the_restaurant_with_that_secret_counts_as_signed()
      throws IOException {
    try (WebhookReceiver receiver = new WebhookReceiver()) {
      receiver.trust("a", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
      receiver.trust("b", "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA");
      assertThat(send(receiver, "a", SIGNED).isSigned()).isTrue();
      assertThat(send(receiver, "a", SIGNED + " ").isSigned()).isFalse();
      assertThat(send(receiver, "b", SIGNED).isSigned()).isFalse();
      assertThat(send(receiver, "c", SIGNED).isSigned()).isFalse();
    }
  }

  private WebhookReceiver.Delivery send(WebhookReceiver receiver, String restaurantId, String body)
      throws IOException {
    Request request =
        new Request.Builder()
            .url(receiver.urlOf(restaurantId))
            .header("webhook-id", "msg_p5jXN8AQM9LWM0D4loKWxJek")
            .header("webhook-timestamp", "1614265330")
            .header("webhook-signature", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=")
            .post(RequestBody.create(body, null))
            .build();
    try (Response response = http.newCall(request).execute()) {
      assertThat(response.code()).isEqualTo(204);
    }
    return receiver.poll();
  }
}
