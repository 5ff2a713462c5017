package grapevine.ordering.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.region.Language;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.common.security.ClusterKey;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.notifications.NotificationType;
import grapevine.ordering.orders.ArrivalEstimate;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.takings.Receipt;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each kind of mail in the reader's language, with the region's money and clock. */
class MailComposerTest {
  private static final Translator DUTCH = Translator.of(Region.of("NL", null), "nl");
  private static final Translator TOKYO = Translator.english(Region.of("JP", null));
  private static final Translator PSEUDO = Translator.of(Region.of("JP", null), Language.PSEUDO);
  private static final MailTokensAndHashes KEYS =
      new MailTokensAndHashes(ClusterKey.of("a key for tests, long enough"));
  private static final Hash128 HASH = new Hash128(2, 2);
  private static final String ID = DerivedIds.orderId(HASH);
  private static final long NOW = Rfc3339.toMillis("2026-07-01T17:00:00Z");
  private static final String AT = Rfc3339.ofMillis(NOW);

  /** Typed texts have no Latin letters, so that any such letter is the server's. */
  private static final String NAME = "寿司屋";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PLACED          | is geplaatst           | Totaal: € 12,50                 | Total: ¥1,250
          REJECTED        | is geweigerd           | Je hebt € 12,50 online betaald  | You have paid ¥1,250 online
          EXPIRED         | niet op tijd bevestigd | Je krijgt € 2,15 terug          | You will be refunded ¥215
          CANCELLED       | is geannuleerd         | Je krijgt € 2,15 terug          | You will be refunded ¥215
          DELIVERY_FAILED | niet worden bezorgd    | Je krijgt € 2,15 terug          | You will be refunded ¥215
          RESUMED         | gaat toch door         | woensdag 1 juli, tussen 19:30   | July 2, between 02:30 and 02:45
          DELAYED         | is vertraagd           | tussen 19:30 en 19:45           | between 02:30 and 02:45
          CHANGED         | is gewijzigd           | Totaal: € 12,50                 | Total: ¥1,250
          REPRICED        | een nieuwe prijs       | heeft een nieuwe prijs          | After refunds, you have paid
          SHORTENED       | gerechten van je       | Het nieuwe totaal is € 12,50    | The new total is ¥1,250
          REFUNDED        | Terugbetaling voor     | € 2,15 wordt teruggestort       | ¥215 goes back the way that you paid
          REFUND_FAILED   | is mislukt             | Je krijgt nog € 2,15 van het    | The restaurant owes you ¥215
          """)
  void a_mail_about_an_order_follows_language_and_region(
      NotificationType occasion, String subject, String inAmsterdam, String inTokyo) {
    Order order = order(occasion, FulfilmentType.DELIVERY, OrderPayment.Online.TAKEN, "売切");
    Mail dutch = mail(occasion, order, DUTCH, true);

    assertThat(dutch.language()).isEqualTo("nl");
    assertThat(dutch.subject()).contains(subject);
    assertThat(dutch.text().replace('\u00a0', ' ')).contains(inAmsterdam, NAME, "Meld je hier af");
    assertThat(mail(occasion, order, TOKYO, true).text()).contains(inTokyo);
    assertNoEnglish(mail(occasion, order, PSEUDO, false));
    for (FulfilmentType service : FulfilmentType.values()) {
      assertNoEnglish(mail(occasion, order(occasion, service, null, "売切"), PSEUDO, true));
      for (OrderPayment.Online online : OrderPayment.Online.values()) {
        assertNoEnglish(mail(occasion, order(occasion, service, online, "売切"), PSEUDO, true));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(AccountMailKind.class)
  void a_mail_about_an_account_is_translated(AccountMailKind kind) {
    assertNoEnglish(composer(PSEUDO).of(kind, NAME));
    assertThat(composer(DUTCH).of(kind, NAME).subject())
        .isIn(
            "Bevestig je e-mailadres",
            "Kies een nieuw wachtwoord",
            "Een test van de mailserver",
            "Je e-mailadres is gewijzigd",
            "We kunnen je geen link voor een nieuw wachtwoord sturen",
            "Je account heeft een tweede factor",
            "Je tweede factor is vervangen",
            "Je tweede factor is verwijderd",
            "Je tweede factor is gereset",
            "Je hebt nieuwe herstelcodes");
  }

  @Test
  void a_receipt_names_the_countrys_tax() {
    Order order = order(NotificationType.PLACED, FulfilmentType.DELIVERY, null, null);

    assertThat(mail(NotificationType.PLACED, order, DUTCH, true).text().replace('\u00a0', ' '))
        .contains("Btw-nummer 123", "Inclusief 13,5% btw over € 12,50: € 1,49");
  }

  @Test
  void added_taxes_stand_above_the_total_and_have_their_names_only_in_a_mail_that_may_quote() {
    Order order = order(NotificationType.PLACED, FulfilmentType.DELIVERY, null, null);
    String added =
        """
        {"pence":149,"taxes":[{"name":"Visit me","percent":13.5,"netPence":1101,"taxPence":149}]}""";
    Translator english = Translator.english(Region.byDefault());

    assertThat(mail(NotificationType.PLACED, order, english, true, added).text())
        .contains("Visit me 13.5%: £1.49\nTip: £1.00\nTotal: £12.50")
        .doesNotContain("Includes");
    assertThat(mail(NotificationType.PLACED, order, english, false, added).text())
        .contains("VAT 13.5%: £1.49")
        .doesNotContain("Visit me");
  }

  @Test
  void a_preset_reason_is_translated_and_a_typed_one_never() {
    assertThat(cancelledFor("No proof of age was shown")).contains("geen leeftijdsbewijs getoond");
    assertThat(cancelledFor("Dishes")).contains("Opgegeven reden: Dishes");
    assertThat(cancelledFor("{{reason}} $1")).contains("Opgegeven reden: {{reason}} $1");
  }

  private static String cancelledFor(String reason) {
    Order order = order(NotificationType.CANCELLED, FulfilmentType.DELIVERY, null, reason);
    return mail(NotificationType.CANCELLED, order, DUTCH, true).text();
  }

  /** Links and dates do not come from the catalogue. */
  private static void assertNoEnglish(Mail mail) {
    String text = mail.subject() + mail.text();
    assertThat(text.replaceAll("https://\\S+|shop\\.example|Thursday|July", ""))
        .doesNotContainPattern("[a-zA-Z]");
  }

  private static Mail mail(
      NotificationType occasion, Order order, Translator translator, boolean quotes) {
    return mail(occasion, order, translator, quotes, "null");
  }

  private static Mail mail(
      NotificationType occasion,
      Order order,
      Translator translator,
      boolean quotes,
      String addedTax) {
    String receipt =
        """
        {"kind":"RECEIPT","orderId":"%s","number":"7","status":"%s",
        "seller":{"name":"%s","vatNumber":"123"},"lines":[],"subtotalPence":1000,"discountPence":50,
        "deliveryFeePence":100,"serviceFeePence":100,"tipPence":100,"totalPence":1250,"addedTax":%s,
        "vat":[{"percent":13.5,"grossPence":1250,"vatPence":149}],"paid":[],"refunds":[],"notes":[]}
        """
            .formatted(ID, order.status(), NAME, addedTax);
    OrderStatusText news =
        OrderStatusText.of(
            order,
            new OrderStatusText.OnlineSums(0, 0),
            read(receipt, Receipt.class),
            null,
            "0123",
            translator);
    return composer(translator)
        .ofOrder(
            notification(occasion),
            order,
            news,
            List.of(),
            quotes,
            new MailComposer.RestaurantContact(null, false));
  }

  private static MailComposer composer(Translator translator) {
    ObjectNode settings = Json.mapper().valueToTree(Settings.of(SettingsFact.NONE, false));
    settings.put("publicUrl", "https://shop.example").put("mailFrom", "orders@shop.example");
    return new MailComposer(
        Action.wanted(notification(NotificationType.PLACED).task(), NOW),
        read(settings.toString(), Settings.class),
        new Recipient(new SetEmail("c", "ann@example.org", null, NOW), "花子", null, null),
        KEYS,
        translator);
  }

  private static Notification notification(NotificationType occasion) {
    return new Notification("c", null, ID, occasion, NOW);
  }

  /**
   * @param online null for an order that is paid at the door
   */
  private static Order order(
      NotificationType occasion,
      FulfilmentType service,
      OrderPayment.Online online,
      String reason) {
    String placed =
        """
        {"op":"place-order","orderId":"%s","customerId":"c","requestHash":"%s","placedAtMillis":%d,
        "restaurantId":"r1","restaurantName":"%s","service":"%s","lines":[],"subtotalPence":1250,
        "discountPence":0,"deliveryFeePence":0,"serviceFeePence":0,"tipPence":0,"totalPence":1250}
        """
            .formatted(ID, HASH, NOW, NAME, service);
    OrderStatus status =
        Stream.of(OrderStatus.values())
            .filter(each -> each.publicName().equals(occasion.name()))
            .findFirst()
            .orElse(OrderStatus.PLACED);
    Order order =
        Order.placed((PlaceOrder) read(placed, Operation.class), 1)
            .after(status, List.of(new Order.Event(occasion.name(), AT, "restaurant", reason)))
            .withArrival(
                new ArrivalEstimate("2026-07-01T17:30:00Z", "2026-07-01T17:45:00Z", 20, 10, null));
    return online == null ? order : paidOnline(order, online, occasion);
  }

  private static Order paidOnline(
      Order order, OrderPayment.Online online, NotificationType occasion) {
    Refund.State state =
        occasion == NotificationType.REFUND_FAILED ? Refund.State.FAILED : Refund.State.PENDING;
    List<OrderPayment.Refunded> refunds =
        List.of(new OrderPayment.Refunded("r", 215, state, "冷たい", AT, false));
    OrderPayment payment =
        new OrderPayment(
            PaymentMethod.ONLINE,
            online,
            1250,
            1250,
            null,
            null,
            AT,
            refunds,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    ObjectNode json = Json.mapper().valueToTree(order);
    boolean isFailed = state == Refund.State.FAILED;
    json.withObject("/balance")
        .put("duePence", 0)
        .put("dueInCashPence", 0)
        .put("refundingPence", isFailed ? 0 : 215)
        .put("owedPence", isFailed ? 215 : 0);
    json.set("payment", Json.mapper().valueToTree(payment));
    return read(json.toString(), Order.class);
  }

  private static <T> T read(String json, Class<T> type) {
    return Json.readOwn(json.getBytes(StandardCharsets.UTF_8), type);
  }
}
