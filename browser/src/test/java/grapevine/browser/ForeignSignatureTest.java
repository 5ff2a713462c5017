package grapevine.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.standin.StripeSignature;
import grapevine.stripe.StripeEvents;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares our signatures with those of an independent implementation, Vercel's {@code emulate}.
 * The test is in this module because it needs npm.
 */
class ForeignSignatureTest {
  private static final String SECRET = "whsec_5ec2e7";

  @TempDir Path folder;

  @Test
  void its_event_is_accepted_unless_it_was_changed_and_the_stand_in_signs_alike() throws Exception {
    List<String> sent = NodeProgram.install("emulate", "sign.js", folder).run(SECRET);
    assertThat(sent).hasSize(2);
    String signature = sent.get(0);
    byte[] body = Base64.getDecoder().decode(sent.get(1));
    long signedAtMillis = 1_000 * Long.parseLong(signature.substring(2, signature.indexOf(',')));
    StripeEvents events = new StripeEvents(List.of(SECRET));

    assertThat(events.check(body, signature, signedAtMillis))
        .extracting(
            StripeEvents.Event::type, StripeEvents.Event::cluster, StripeEvents.Event::orderId)
        .containsExactly("payment_intent.created", "c1", "o1");
    byte[] changed = new String(body, UTF_8).replace("\"o1\"", "\"o2\"").getBytes(UTF_8);
    assertThatThrownBy(() -> events.check(changed, signature, signedAtMillis))
        .isInstanceOf(StripeEvents.Refused.class);
    assertThat(StripeSignature.header(SECRET, body, signedAtMillis)).isEqualTo(signature);
  }
}
