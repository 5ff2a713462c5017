package grapevine.replica.push;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.region.Language;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.notifications.NotificationType;
import grapevine.ordering.orders.ArrivalEstimate;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PlaceOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PushMessageTest {
  private static final Hash128 HASH = new Hash128(2, 2);
  private static final String ID = DerivedIds.orderId(HASH);
  private static final String WHICH = "Order " + OrderNumber.of(ID) + " at Roma.";
  private static final long NOW = Rfc3339.toMillis("2026-07-01T17:00:00Z");
  private static final Translator BRITISH = Translator.english(Region.byDefault());

  /** RFC 8291, section 4. */
  private static final int BYTES_MAX = 3_993;

  @ParameterizedTest
  @EnumSource(NotificationType.class)
  void no_message_has_what_the_customer_wrote_or_is_too_long(NotificationType occasion) {
    Order order =
        order("\u0001".repeat(Bounds.NAME_CHARS))
            .after(
                OrderStatus.REJECTED, List.of(event(occasion, "\u0001".repeat(Bounds.NOTE_CHARS))));
    PushMessage message = PushMessage.of(occasion, order, NOW, BRITISH);

    assertThat(Json.text(message)).doesNotContain("Ada", "North", "0191", "DH1", "onions");
    assertThat(Json.bytes(message)).hasSizeLessThan(BYTES_MAX);
  }

  @ParameterizedTest
  @EnumSource(names = {"ACCEPTED", "NEW_ORDER", "OFFER"})
  void customers_kitchens_and_couriers_are_told_that_an_order_is_a_test(NotificationType occasion) {
    ObjectNode marked = Json.mapper().valueToTree(order("Roma"));
    Order test = Json.readOwn(Json.bytes(marked.put("test", true)), Order.class);

    assertThat(PushMessage.of(occasion, test, NOW, BRITISH).title())
        .isEqualTo("TEST: " + PushMessage.of(occasion, order("Roma"), NOW, BRITISH).title());
  }

  @Test
  void a_refusal_gives_its_reason_and_opens_the_order() {
    Order order =
        order("Roma")
            .after(OrderStatus.REJECTED, List.of(event(NotificationType.REJECTED, "No gas")));

    assertThat(PushMessage.of(NotificationType.REJECTED, order, NOW, BRITISH))
        .extracting(PushMessage::title, PushMessage::body, PushMessage::path)
        .containsExactly(
            "Sorry, your order was declined", WHICH + " Reason: No gas", "/#/order/" + ID);
  }

  @Test
  void a_refusal_names_the_one_that_has_won() {
    Order order =
        order("Roma")
            .after(OrderStatus.REJECTED, List.of(event(NotificationType.REJECTED, "No gas")));

    assertThat(PushMessage.of(NotificationType.EXPIRED, order, NOW, BRITISH))
        .isEqualTo(PushMessage.of(NotificationType.REJECTED, order, NOW, BRITISH));
  }

  @Test
  void times_are_those_of_london_and_none_is_given_where_the_way_is_not_known() {
    assertThat(accepted("2026-07-01", null)).isEqualTo(WHICH + " Arrives 18:30 to 18:45.");
    assertThat(accepted("2026-07-02", null))
        .isEqualTo(WHICH + " Arrives Thu 2 Jul, 18:30 to 18:45.");
    assertThat(accepted("2026-07-01", true)).isEqualTo(WHICH);
  }

  @Test
  void a_shortening_names_the_new_total() {
    Order order = order("Roma");

    assertThat(PushMessage.of(NotificationType.SHORTENED, order, NOW, BRITISH).body())
        .isEqualTo(WHICH + " The new total is " + BRITISH.money(order.totalPence()) + ".");
  }

  @Test
  void kitchens_and_couriers_are_sent_to_their_own_pages() {
    assertThat(PushMessage.of(NotificationType.NEW_ORDER, order("Roma"), NOW, BRITISH))
        .extracting(PushMessage::title, PushMessage::path)
        .containsExactly("New order " + OrderNumber.of(ID), "/kitchen#/inbox/r1");
    assertThat(PushMessage.of(NotificationType.OFFER, order("Roma"), NOW, BRITISH).path())
        .isEqualTo("/courier#/");
  }

  @Test
  void a_step_replaces_the_one_before_but_not_the_news_that_dishes_are_missing() {
    assertThat(PushMessage.of(NotificationType.READY, order("Roma"), NOW, BRITISH).tag())
        .isEqualTo(PushMessage.of(NotificationType.ACCEPTED, order("Roma"), NOW, BRITISH).tag())
        .isNotEqualTo(
            PushMessage.of(NotificationType.SHORTENED, order("Roma"), NOW, BRITISH).tag());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PLACED           | moet de bestelling nog bevestigen | It waits for
          ACCEPTED         | Bezorging 19:30 tot 19:45         | Arrives 02:30 to 02:45
          PREPARING        | Je eten wordt bereid              | Arrives 02:30 to 02:45
          READY            | klaar voor de bezorger            | Arrives 02:30 to 02:45
          OUT_FOR_DELIVERY | Je eten is onderweg               | Arrives 02:30 to 02:45
          COMPLETED        | Eet smakelijk                     | Enjoy your meal
          REJECTED         | Reden: 売切                        | Reason: 売切
          EXPIRED          | niet bevestigd                    | It will not be cooked
          CANCELLED        | helaas geannuleerd                | Reason: 売切
          DELIVERY_FAILED  | niet worden bezorgd               | Reason: 売切
          RESUMED          | gaat toch door                    | Arrives 02:30 to 02:45
          DELAYED          | 19:45. Reden: 売切                 | 02:45. Reason: 売切
          SHORTENED        | totaal is € 0,00                  | The new total is ¥0.
          REFUNDED         | heb je € 0,00 betaald             | you have paid ¥0.
          REFUND_FAILED    | heb je € 0,00 betaald             | you have paid ¥0.
          SURPRISE         | automatische terugbetalingen      | automatic refunds wait
          NEW_ORDER        | Bezorgen vanaf 寿司屋               | Delivery from 寿司屋
          OFFER            | bezorging beschikbaar             | From 寿司屋
          """)
  void a_message_follows_language_and_region(
      NotificationType occasion, String inAmsterdam, String inTokyo) {
    Order order =
        order("寿司屋")
            .after(OrderStatus.PLACED, List.of(event(occasion, "売切")))
            .withArrival(
                new ArrivalEstimate("2026-07-01T17:30:00Z", "2026-07-01T17:45:00Z", 20, 10, null));

    assertThat(shown(occasion, order, "NL", "nl")).contains(inAmsterdam);
    assertThat(shown(occasion, order, "JP", "en")).contains(inTokyo);
    assertThat(shown(occasion, order, "JP", Language.PSEUDO).replace(OrderNumber.of(ID), ""))
        .doesNotContainPattern("[a-zA-Z]");
  }

  @Test
  void a_failed_refund_names_a_debt_only_if_there_is_one() {
    ObjectNode json = Json.mapper().valueToTree(order("Roma"));
    json.withObject("/balance").put("owedPence", 215);
    Order owed = Json.readOwn(Json.bytes(json), Order.class);

    assertThat(shown(NotificationType.REFUND_FAILED, owed, "NL", "nl"))
        .contains("Je krijgt nog € 2,15");
    assertThat(shown(NotificationType.REFUND_FAILED, owed, "JP", "en")).contains("owes you ¥215.");
    assertThat(shown(NotificationType.REFUND_FAILED, order("Roma"), "JP", "en"))
        .doesNotContain("owes");
  }

  private static String shown(NotificationType occasion, Order order, String country, String tag) {
    PushMessage message =
        PushMessage.of(occasion, order, NOW, Translator.of(Region.of(country, null), tag));
    assertThat(message.lang()).isEqualTo(tag);
    return (message.title() + " " + message.body()).replace('\u00a0', ' ');
  }

  private static String accepted(String day, Boolean travelUnknown) {
    ArrivalEstimate arrival =
        new ArrivalEstimate(day + "T17:30:00Z", day + "T17:45:00Z", 20, 10, travelUnknown);
    return PushMessage.of(
            NotificationType.ACCEPTED, order("Roma").withArrival(arrival), NOW, BRITISH)
        .body();
  }

  private static Order.Event event(NotificationType occasion, String reason) {
    return new Order.Event(occasion.name(), Rfc3339.ofMillis(NOW), "restaurant", reason);
  }

  private static Order order(String restaurant) {
    String json =
        """
        {"op":"place-order","orderId":"%s","customerId":"c","requestHash":"%s","placedAtMillis":%d,
        "restaurantId":"r1","restaurantName":%s,"service":"DELIVERY","postcode":"DH1 3LE",
        "lines":[],"subtotalPence":0,"discountPence":0,"deliveryFeePence":0,"serviceFeePence":0,
        "tipPence":0,"totalPence":0,"note":"No onions",
        "deliverTo":{"name":"Ada King","line1":"1 North Road","phone":"0191 496 0000"}}
        """
            .formatted(ID, HASH, NOW, Json.text(restaurant));
    Operation placed = Json.readOwn(json.getBytes(StandardCharsets.UTF_8), Operation.class);
    return Order.placed((PlaceOrder) placed, 1);
  }
}
