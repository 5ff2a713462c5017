package grapevine.frontend.api.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.security.SecretBox;
import grapevine.frontend.fake.FakeReplicaPort;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.connections.ConnectionOptions;
import grapevine.ordering.connections.SetStripeConnection;
import grapevine.ordering.connections.StripeChange;
import grapevine.ordering.connections.StripeConnection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The front end's part. {@code ConnectionsTest} has a real replica manager and the stand-in. */
@NullMarked
class StripeConnectionApiTest {
  private static final String PATH = "/v1/office/stripe";
  private static final String KEY = "sk_test_51Abc";
  private static final String EVENTS = "https://shop.example/v1/stripe/events";
  private static final SecretBox BOX = RunningFrontEnd.KEY.secretBox();

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  @AutoClose private final FakeReplicaPort port = new FakeReplicaPort().withConnections();
  private Person operator;

  @BeforeEach
  void start() {
    frontEnd.cluster().raiseLevel();
    frontEnd.cluster().serve("rm1", port.url());
    operator = Person.withCredential(frontEnd);
  }

  @ParameterizedTest
  @ValueSource(strings = {KEY, "  sk_test_51\\nAbc\\n", "\u201csk_test_51Abc\u201d\u00a0\u200b"})
  void a_pasted_key_reaches_the_replica_manager_clean_and_sealed(String pasted) {
    assertThat(paste(pasted).status()).isEqualTo(200);

    assertThat(BOX.open(StripeConnection.KEY_PURPOSE, Objects.requireNonNull(asked().key())))
        .contains(KEY);
    assertThat(port.asked().toString()).doesNotContain("51Abc");
  }

  @ParameterizedTest
  @CsvSource({
    "pk_test_51Abc, a publishable key",
    "whsec_51Abc, the signing secret of a webhook",
    "sk_live_...51Abc, shortened or hidden",
    "Secret key: sk_test_51Abc, other text beside the secret",
    "sk_51Abc, not one whole key",
    "' ', Paste Stripe's secret key"
  })
  void what_is_no_key_is_named_and_not_repeated(String pasted, String cause) {
    HttpAnswer refused = paste(pasted);

    assertThat(refused.text("pointer")).isEqualTo("/key");
    assertThat(refused.text("detail")).contains(cause).doesNotContain("51Abc");
    assertThat(port.asked()).isEmpty();
  }

  @Test
  void what_is_no_key_is_named_in_the_operators_language() {
    HttpAnswer refused = operator.speaking("es").put(PATH, "{'key':'sk_51Abc'}");

    assertThat(refused.text("detail"))
        .startsWith("Has pegado algo que no es una sola clave completa.");
  }

  @Test
  void the_replica_manager_is_told_the_operators_language_in_a_way_that_older_ones_ignore() {
    operator.speaking("es").put(PATH, "{'key':'" + KEY + "'}");

    assertThat(port.asked())
        .last()
        .asString()
        .startsWith("PUT /internal/stripe?language=es ")
        .doesNotContain("\"language\"");
  }

  @Test
  void stripe_gets_a_webhook_only_for_an_https_address_and_a_stand_in_for_any() {
    operator.put("/v1/settings", "{'publicUrl':'http://shop.example'}");
    paste(KEY);
    assertThat(asked().events()).isNull();

    operator.put("/v1/settings", "{'publicUrl':'shop.example'}");
    paste(KEY);
    assertThat(asked().events()).isEqualTo(new StripeChange.Events(EVENTS, true));

    operator.put("/v1/settings", "{'publicUrl':'','business':'ONE_RESTAURANT'}");
    port.with(ConnectionOptions.PATH, 200, Json.text(new ConnectionOptions(false, false, true)));
    paste(KEY);
    assertThat(asked().events())
        .isEqualTo(new StripeChange.Events(frontEnd.url() + "/v1/stripe/events", false));
  }

  @Test
  void it_says_when_the_webhook_no_longer_fits_the_settings() {
    store(0, "whsec_a");

    assertThat(webhookAfter("{'business':'ONE_RESTAURANT'}")).isEqualTo("NO_ADDRESS");
    assertThat(webhookAfter("{'publicUrl':'shop.example'}")).isEqualTo("READY");
    assertThat(webhookAfter("{'publicUrl':'new.example'}")).isEqualTo("OUTDATED");
    assertThat(webhookAfter("{'publicUrl':'shop.example','business':'MARKETPLACE'}"))
        .isEqualTo("OUTDATED");
  }

  @Test
  void events_are_checked_with_the_secret_that_is_stored_now() {
    assertThat(event("whsec_a")).isEqualTo(400);
    store(0, "whsec_a");
    assertThat(event("whsec_a")).isEqualTo(200);
    store(1, "whsec_b");
    assertThat(List.of(event("whsec_a"), event("whsec_b"))).containsExactly(400, 200);
  }

  @Test
  void a_change_that_is_based_on_an_older_state_is_not_stored() {
    store(0, "whsec_a");

    assertThatThrownBy(() -> store(0, "whsec_b")).hasMessageContaining("Superseded");
    assertThat(List.of(event("whsec_a"), event("whsec_b"))).containsExactly(200, 400);
  }

  @Test
  void a_busy_replica_manager_is_passed_over_and_a_refusal_is_passed_on() {
    try (FakeReplicaPort second = new FakeReplicaPort().withConnections()) {
      port.with(StripeChange.PATH, 503, "{\"code\":\"OVERLOADED\",\"detail\":\"Busy.\"}");
      second.with(StripeChange.PATH, 409, "{\"code\":\"STRIPE_FAILED\",\"detail\":\"No.\"}");
      frontEnd.cluster().serve("rm2", second.url());

      HttpAnswer refused = paste(KEY);

      assertThat(refused.refusal()).isEqualTo("409 STRIPE_FAILED");
      assertThat(refused.text("detail")).isEqualTo("No.");
    }
  }

  private HttpAnswer paste(String key) {
    return operator.put(PATH, "{'key':'" + key + "'}");
  }

  private StripeChange asked() {
    String last = port.asked().get(port.asked().size() - 1);
    return Json.read(last.substring(last.indexOf('{')), StripeChange.class);
  }

  private void store(long revision, String secret) {
    var webhook =
        new StripeConnection.Webhook(
            "we_1", EVENTS, false, BOX.seal(StripeConnection.SECRET_PURPOSE, secret));
    var key = BOX.seal(StripeConnection.KEY_PURPOSE, KEY);
    frontEnd
        .cluster()
        .force(
            new SetStripeConnection(
                revision,
                new StripeConnection(key, "acct_1", null, false, List.of(webhook)),
                false));
  }

  private String webhookAfter(String settings) {
    operator.put("/v1/settings", settings);
    JsonNode shown = operator.get(PATH).json();
    return shown.at("/connection/webhook").asText();
  }

  private int event(String secret) {
    return OnlinePayments.send(frontEnd, "{\"id\":\"evt_1\"}", secret).status();
  }
}
