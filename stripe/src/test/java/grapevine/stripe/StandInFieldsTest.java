package grapevine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.gson.annotations.SerializedName;
import com.stripe.Stripe;
import com.stripe.model.Account;
import com.stripe.model.Charge;
import com.stripe.model.Dispute;
import com.stripe.model.Event;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.model.StripeCollection;
import com.stripe.model.StripeError;
import com.stripe.model.WebhookEndpoint;
import com.stripe.model.checkout.Session;
import grapevine.common.Json;
import grapevine.standin.Ledger;
import grapevine.standin.Payment;
import grapevine.standin.StripeOperation;
import grapevine.standin.StripeStandIn;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Compares the stand-in's answers and events with the classes of Stripe's library. The library
 * ignores a field that it does not know, so no other test would notice an invented one.
 */
@NullMarked
class StandInFieldsTest {
  private static final Map<String, Class<?>> OBJECTS =
      Map.of(
          "account", Account.class,
          "charge", Charge.class,
          "checkout.session", Session.class,
          "dispute", Dispute.class,
          "event", Event.class,
          "list", StripeCollection.class,
          "payment_intent", PaymentIntent.class,
          "refund", Refund.class,
          "webhook_endpoint", WebhookEndpoint.class);
  private static final String EXPAND = "expand[0]=payment_intent.latest_charge.refunds";

  private final StripeStandIn standIn = new StripeStandIn(() -> 1_800_000_000_000L);
  private final Ledger ledger = standIn.ledger();
  private final MockWebServer webhook = new MockWebServer();
  private final OkHttpClient http =
      new OkHttpClient.Builder().readTimeout(Duration.ofMinutes(1)).build();
  private final Queue<JsonNode> events = new ConcurrentLinkedQueue<>();
  private final List<JsonNode> answers = new ArrayList<>();

  StandInFieldsTest() throws IOException {
    webhook.setDispatcher(
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest event) {
            events.add(Json.read(Objects.requireNonNull(event.getBody()).utf8(), JsonNode.class));
            return new MockResponse.Builder().build();
          }
        });
    webhook.start(InetAddress.getLoopbackAddress(), 0);
    standIn.events().sendTo(List.of(webhook.url("/").uri()));
  }

  @AfterEach
  void stop() {
    standIn.close();
    webhook.close();
  }

  @Test
  void every_field_that_the_stand_in_sends_exists_in_stripe_s_library() throws IOException {
    payInEveryWay();
    call("GET", "account", "");
    String endpoint =
        "webhook_endpoints/"
            + call("POST", "webhook_endpoints", "url=" + webhook.url("/") + "&enabled_events[0]=*");
    call("POST", endpoint, "disabled=true");
    for (String list : List.of("payment_intents", "refunds", "disputes", "webhook_endpoints")) {
      call("GET", list, "");
    }
    call("DELETE", endpoint, "");
    awaitEvents();

    assertThat(StripeOperation.values()).allMatch(call -> standIn.faults().count(call) > 0);
    assertThat(eventTypes()).containsAll(StripeEvents.TYPES);
    assertThat(Stream.concat(answers.stream(), events.stream()))
        .flatMap(sent -> unknownFields(sent, Object.class))
        .isEmpty();
  }

  @Test
  void every_field_of_an_error_exists_in_stripe_s_library() throws IOException {
    JsonNode error = send("GET", "checkout/sessions/cs_test_0", "").path("error");

    assertThat(error).isNotEmpty();
    assertThat(unknownFields(error, StripeError.class)).isEmpty();
  }

  @Test
  void an_invented_field_is_found_at_any_depth() {
    String list =
        """
        {"object": "list", "data": [
          {"object": "charge", "payment_method_details": {"ideal": {"colour": "red"}}}]}
        """;

    assertThat(unknownFields(Json.read(list, JsonNode.class), Object.class))
        .containsExactly("Ideal.colour");
  }

  @Test
  void a_bank_redirect_and_its_refund_send_their_events_and_none_of_a_hold() throws IOException {
    ledger.refundInDashboard(ledger.pay(open(), "ideal").intentId(), 100);
    ledger.skip(Duration.ofMinutes(1));
    awaitEvents();

    assertThat(eventTypes())
        .containsExactlyInAnyOrder(
            "checkout.session.completed",
            "payment_intent.succeeded",
            "refund.created",
            "charge.refunded",
            "refund.updated");
  }

  private void payInEveryWay() throws IOException {
    call("POST", "checkout/sessions/" + ledger.decline(open()).sessionId() + "/expire", EXPAND);
    call("POST", "payment_intents/" + ledger.pay(open()).intentId() + "/cancel", "");
    Payment card = ledger.pay(open());
    call("POST", "payment_intents/" + card.intentId() + "/capture", "");
    for (Payment paid :
        List.of(card, ledger.pay(open(), "ideal"), ledger.pay(open(), "bancontact"))) {
      for (boolean isLow : List.of(false, true)) {
        ledger.setBalanceLow(isLow);
        call("POST", "refunds", EXPAND + "&amount=1&payment_intent=" + paid.intentId());
      }
      call("GET", "checkout/sessions/" + paid.sessionId() + "?" + EXPAND, "");
    }
    ledger.finishRefund(card.intentId());
    ledger.inquire(card.intentId());
    ledger.dispute(card.intentId());
    ledger.closeDispute(card.intentId(), true);
  }

  private String open() throws IOException {
    return call(
        "POST",
        "checkout/sessions",
        "mode=payment&success_url=http://127.0.0.1:1/&line_items[0][quantity]=1"
            + "&line_items[0][price_data][currency]=eur&line_items[0][price_data][unit_amount]=900"
            + "&line_items[0][price_data][product_data][name]=Soup&metadata[a]=b"
            + "&payment_method_options[card][capture_method]=manual");
  }

  /** Keeps the answer, and returns its id. */
  private String call(String method, String path, String form) throws IOException {
    JsonNode answer = send(method, path, form);
    assertThat(answer.has("object")).as("%s", answer).isTrue();
    answers.add(answer);
    return answer.path("id").asText();
  }

  private JsonNode send(String method, String path, String form) throws IOException {
    MediaType type = MediaType.get("application/x-www-form-urlencoded");
    boolean isOwn = path.matches("account|webhook_endpoints.*");
    Request.Builder request =
        new Request.Builder()
            .url(standIn.url() + "/v1/" + path)
            .header("Authorization", "Bearer " + standIn.key())
            .header("Stripe-Version", Stripe.API_VERSION)
            .method(method, method.equals("POST") ? RequestBody.create(form, type) : null);
    if (!isOwn) {
      // Only the events of a connected account have the field "account".
      request.header("Stripe-Account", "acct_roma");
    }
    try (Response response = http.newCall(request.build()).execute()) {
      return Json.read(response.body().string(), JsonNode.class);
    }
  }

  private void awaitEvents() {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> standIn.events().counts().waiting() == 0);
  }

  private List<String> eventTypes() {
    return events.stream().map(event -> event.path("type").asText()).toList();
  }

  /**
   * @param declared the class of the field that holds the node, unless the node names its own
   */
  private static Set<String> unknownFields(JsonNode node, Class<?> declared) {
    Set<String> unknown = new TreeSet<>();
    Class<?> type = OBJECTS.getOrDefault(node.path("object").asText(), declared);
    if (node.isArray()) {
      node.forEach(element -> unknown.addAll(unknownFields(element, Object.class)));
    } else if (type != Map.class) {
      for (Map.Entry<String, JsonNode> sent : node.properties()) {
        field(type, sent.getKey())
            .ifPresentOrElse(
                known -> unknown.addAll(unknownFields(sent.getValue(), known.getType())),
                () -> unknown.add(type.getSimpleName() + "." + sent.getKey()));
      }
    }
    return unknown;
  }

  private static Optional<Field> field(Class<?> type, String name) {
    return Stream.of(type.getDeclaredFields())
        .filter(field -> jsonName(field).equals(name))
        .findFirst();
  }

  private static String jsonName(Field field) {
    SerializedName given = field.getAnnotation(SerializedName.class);
    return given == null
        ? field.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT)
        : given.value();
  }
}
