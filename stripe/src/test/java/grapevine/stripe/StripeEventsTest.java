package grapevine.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.standin.StripeSignature;
import grapevine.stripe.StripeEvents.Event;
import grapevine.stripe.StripeEvents.Refused;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class StripeEventsTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final StripeEvents EVENTS = new StripeEvents(List.of("whsec_old", "whsec_new"));
  private static final byte[] BODY =
      """
      {"id": "evt_1", "type": "charge.refunded", "api_version": "2019-02-19", "data": {"object": {
        "description": "Café", "metadata": {"grapevine_cluster": "c1", "grapevine_order": "o1"}}}}
      """
          .getBytes(UTF_8);

  @ParameterizedTest
  @ValueSource(strings = {"whsec_old", "whsec_new"})
  void an_event_of_any_version_gives_its_ids_under_either_secret(String secret) throws Refused {
    assertThat(EVENTS.check(BODY, StripeSignature.header(secret, BODY, NOW), NOW))
        .isEqualTo(new Event("evt_1", "charge.refunded", "c1", "o1"));
  }

  @Test
  void an_event_without_our_metadata_names_no_order() throws Refused {
    byte[] body = "{\"id\": \"evt_1\", \"type\": \"payout.paid\"}".getBytes(UTF_8);

    assertThat(EVENTS.check(body, StripeSignature.header("whsec_new", body, NOW), NOW))
        .isEqualTo(new Event("evt_1", "payout.paid", null, null));
  }

  @Test
  void without_a_secret_every_event_is_refused() {
    assertThatThrownBy(
            () ->
                StripeEvents.NONE.check(BODY, StripeSignature.header("whsec_new", BODY, NOW), NOW))
        .isInstanceOf(Refused.class)
        .hasMessageContaining("--stripe-webhook-secret-file");
  }

  @Test
  void a_signature_counts_for_five_minutes_and_only_with_our_secret() throws Refused {
    String signature = StripeSignature.header("whsec_new", BODY, NOW);

    assertThat(EVENTS.check(BODY, signature, NOW + 300_000).orderId()).isEqualTo("o1");
    assertThatThrownBy(() -> EVENTS.check(BODY, signature, NOW + 301_000))
        .isInstanceOf(Refused.class);
    assertThatThrownBy(() -> EVENTS.check(BODY, StripeSignature.header("whsec_x", BODY, NOW), NOW))
        .isInstanceOf(Refused.class);
  }

  @Test
  void the_signature_is_checked_before_the_body_is_parsed() {
    byte[] broken = "{".getBytes(UTF_8);

    assertThatThrownBy(
            () -> EVENTS.check(broken, StripeSignature.header("whsec_new", BODY, NOW), NOW))
        .hasMessageContaining("signature is wrong");
    assertThatThrownBy(
            () -> EVENTS.check(broken, StripeSignature.header("whsec_new", broken, NOW), NOW))
        .hasMessageContaining("not JSON");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", "t", "t=x,v1=0", "t=1800000000,v1", "t=1800000000"})
  void a_malformed_header_is_refused(String header) {
    assertThatThrownBy(() -> EVENTS.check(BODY, header, NOW)).isInstanceOf(Refused.class);
  }

  @Test
  void the_file_has_one_secret_a_line_and_nothing_else(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("secrets"), "\uFEFFwhsec_a\r\n\r\n whsec_b \r\n");
    assertThat(
            StripeEvents.read(file).check(BODY, StripeSignature.header("whsec_b", BODY, NOW), NOW))
        .isNotNull();

    Files.writeString(file, "sk_test_hidden");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StripeEvents.read(file))
        .withMessageContaining("an API key")
        .withMessageNotContaining("hidden");
  }
}
