package grapevine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.payments.CheckoutParameters;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A release may retry the call of the one before it, so a session's parameters never change. */
@NullMarked
class SessionParametersTest {
  private static final String SHARED =
      """
      cancel_url=http://127.0.0.1:1/
      line_items[0][price_data][currency]=eur
      line_items[0][price_data][product_data][name]=Soup
      line_items[0][price_data][unit_amount]=2450
      line_items[0][quantity]=1
      locale=nl
      managed_payments[enabled]=false
      metadata[grapevine_cluster]=c1
      metadata[grapevine_order]=o
      mode=payment
      payment_intent_data[description]=Soup
      payment_intent_data[metadata][grapevine_cluster]=c1
      payment_intent_data[metadata][grapevine_order]=o
      success_url=http://127.0.0.1:1/
      """;

  @Test
  void a_session_for_cards_has_the_parameters_of_earlier_releases() throws Exception {
    CheckoutParameters cards =
        new CheckoutParameters(
            "o", "", 2_450, "Soup", "http://127.0.0.1:1/", 0, 0, "EUR", "nl", null, null);
    String own =
        """
        payment_intent_data[capture_method]=manual
        payment_method_types[0]=card
        """;

    assertThat(sent(cards)).containsExactlyInAnyOrderElementsOf((SHARED + own).lines().toList());
  }

  @Test
  void a_session_with_local_methods_holds_cards_and_link_and_converts_no_price() throws Exception {
    String own =
        """
        adaptive_pricing[enabled]=false
        payment_method_options[card][capture_method]=manual
        payment_method_options[link][capture_method]=manual
        """;

    assertThat(sent(LocalMethodsTest.ORDER))
        .filteredOn(parameter -> !parameter.startsWith("excluded_payment_method_types["))
        .containsExactlyInAnyOrderElementsOf((SHARED + own).lines().toList());
  }

  @Test
  void a_session_states_its_deadline_beside_the_button() throws Exception {
    CheckoutParameters checkout =
        new CheckoutParameters(
            "o",
            "",
            2_450,
            "Soup",
            "http://127.0.0.1:1/",
            0,
            0,
            "EUR",
            "nl",
            null,
            "Pay by 18:15.");

    assertThat(sent(checkout)).contains("custom_text[submit][message]=Pay by 18:15.");
  }

  private static List<String> sent(CheckoutParameters checkout) throws Exception {
    try (MockWebServer server = new MockWebServer()) {
      server.start(InetAddress.getLoopbackAddress(), 0);
      server.enqueue(new MockResponse.Builder().body("{\"status\": \"open\"}").build());
      StripeCredentials access = new StripeCredentials("sk_test_a", server.url("/").toString());
      new StripeProvider(access, "c1", Duration.ofMinutes(1)).open(checkout, "k");
      String form = Objects.requireNonNull(server.takeRequest().getBody()).utf8();
      return List.of(URLDecoder.decode(form, StandardCharsets.UTF_8).split("&", -1));
    }
  }
}
