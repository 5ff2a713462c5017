package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static grapevine.client.ClientFixture.url;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Payments, refunds and payment methods in the terminal. */
class PaymentCommandsTest extends ClientTestBase {
  private static final String PAGE = "https://pay.invalid/c/" + "x".repeat(120);
  private static final String WAITING =
      order(
          "AWAITING_PAYMENT",
          "'payment':{'method':'ONLINE','url':'" + PAGE + "','payBy':'2026-11-21T18:15:00Z'}");
  private static final String PAID = order("PLACED", "'paid':true,'payment':{'method':'ONLINE'}");
  private static final String IN_CASH =
      order("PLACED", "'toCollectPence':2988,'payment':{'method':'CASH'}");
  private static final String TO_REVIEW = "DH1 3LE\n1\n3 2\n1\n1\nc\n";
  private static final String DETAILS = "\nAda King\n1 North Road\n\n0191 496 0000\n\nyes\n";

  /** The path and body of each write. */
  private final List<String> written = new CopyOnWriteArrayList<>();

  private volatile String answer;
  private volatile String now;

  @BeforeEach
  void serve() {
    client.becomeGuest();
    client.first.setDispatcher(
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) {
            return answerTo(request);
          }
        });
  }

  private MockResponse answerTo(RecordedRequest request) {
    String path = request.getUrl().encodedPath();
    if (path.equals("/v1/events")) {
      return new MockResponse.Builder()
          .addHeader("Content-Type", "text/event-stream")
          .body("id: t-1\n" + ApiBodies.listEvent("order:o-77", now))
          .build();
    }
    if (!request.getMethod().equals("GET") && !path.equals("/v1/quotes")) {
      written.add(path + " " + request.getBody().utf8());
      now = path.endsWith("/pay-at-door") ? IN_CASH : now;
      return json(200, path.endsWith("/pay-at-door") ? IN_CASH : answer).build();
    }
    String body =
        switch (path) {
          case "/v1/restaurants" -> ApiBodies.RESTAURANTS;
          case "/v1/restaurants/r-1/menu" -> ApiBodies.MENU;
          case "/v1/quotes" ->
              ApiBodies.QUOTE.replace(
                  "\"issues\"", "\"paymentMethods\":[\"CASH\",\"ONLINE\"],\"issues\"");
          default -> now;
        };
    return json(200, body).build();
  }

  @Test
  void place_shows_the_whole_link_and_waits_until_the_order_is_paid() {
    answer = WAITING;
    now = PAID;

    assertThat(client.runFirst("place", "r-1", "--collection", "--item", "i-1", "--pay", "Online"))
        .isZero();

    assertThat(written).singleElement().asString().contains("\"paymentMethod\":\"ONLINE\"");
    assertThat(client.err.lines()).contains("Pay on this page by 18:15:", PAGE);
    assertThat(client.out.lines()).contains("PAID");
  }

  @Test
  void place_fails_if_the_order_ends_unpaid() {
    answer = WAITING;
    now = order("EXPIRED", "'paid':false");

    assertThat(client.runFirst("place", "r-1", "--collection", "--item", "i-1", "--pay", "online"))
        .isEqualTo(5);

    assertThat(client.errText).contains("not paid");
    assertThat(client.out).doesNotContain("Order placed");
  }

  @Test
  void piped_answers_meet_no_new_question() {
    answer = ApiBodies.ORDER;
    now = answer;

    assertThat(client.run(url(client.first), TO_REVIEW + DETAILS, "order")).isZero();

    assertThat(written).singleElement().asString().doesNotContain("paymentMethod");
  }

  @Test
  void the_dialogue_offers_the_door_while_it_waits() {
    answer = WAITING;
    now = WAITING;

    assertThat(
            client.run(
                url(client.first), TO_REVIEW + "pay online\n" + DETAILS + "\ncash\n", "order"))
        .isZero();

    assertThat(client.out).contains("You pay online.", PAGE, "To pay: \u00a329.88 in cash");
    assertThat(written)
        .hasSize(2)
        .last()
        .isEqualTo("/v1/orders/o-77/pay-at-door {\"method\":\"CASH\"}");
  }

  @Test
  void a_refund_needs_an_amount_or_the_word_for_all() {
    answer =
        order(
            "COMPLETED",
            "'paid':true,'payment':{'takenPence':900,'refunds':[{'pence':450,'state':'FAILED'}]}");

    assertThat(client.runFirst("refund", "o-77", "--reason", "Cold")).isEqualTo(2);
    assertThat(client.runFirst("refund", "o-77", "--reason", "Cold", "--all")).isZero();
    assertThat(client.runFirst("refund", "o-77", "--reason", "Cold", "--amount", "\u00a34.50"))
        .isZero();
    assertThat(client.runFirst("refund", "o-77", "--reason", "Typo", "--tip", "18", "--all"))
        .isEqualTo(2);
    assertThat(client.runFirst("refund", "o-77", "--reason", "Typo", "--tip", "18")).isZero();

    assertThat(written)
        .containsExactly(
            "/v1/orders/o-77/refunds {\"reason\":\"Cold\"}",
            "/v1/orders/o-77/refunds {\"pence\":450,\"reason\":\"Cold\"}",
            "/v1/orders/o-77/refunds {\"tipPence\":1800,\"reason\":\"Typo\"}");
    assertThat(client.out)
        .contains(
            "Paid online: \u00a39.00", "Refund of \u00a34.50: FAILED, so the restaurant owes it");
  }

  @Test
  void a_restaurant_sets_its_ways_and_hears_why_online_does_not_work() {
    answer =
        "{\"methods\":[\"CASH\",\"ONLINE\"],\"onlinePossible\":false,\"whyNotOnline\":\"No account.\"}";

    assertThat(client.runFirst("payments", "r-1", "--take", "cheque")).isEqualTo(2);
    assertThat(client.runFirst("payments", "r-1", "--take", "cash, online")).isZero();

    assertThat(written)
        .containsExactly("/v1/restaurants/r-1/payments {\"methods\":[\"CASH\",\"ONLINE\"]}");
    assertThat(client.out).contains("Customers pay in cash or online.", "No account.");
  }

  @Test
  void the_takings_say_what_each_driver_hands_in() {
    now =
        """
        {"from":"2026-12-01","to":"2026-12-01","totalPence":3000,"ledger":{"totals":{}},\
        "money":{"toCardsPence":100,"leftPence":2900,\
        "ways":[{"way":"CASH","orders":1,"totalPence":1000},{"way":"AT_DOOR","orders":2,"totalPence":2000}],\
        "drivers":[{"name":"Dev","cashPence":1000,"cardPence":0,"notStatedPence":700}]}}""";

    assertThat(client.runFirst("takings", "r-1")).isZero();

    assertThat(client.out)
        .containsSubsequence("1 in cash", "10.00", "2 at the door, method not recorded", "20.00")
        .containsSubsequence("Refunded to cards", "1.00", "Money received", "29.00", "1.00 less")
        .containsSubsequence("Collected by drivers", "Dev", "10.00", "0.00", "7.00");
  }

  private static String order(String status, String fields) {
    return ApiBodies.ORDER.replace(
        "\"status\":\"PLACED\",\"settled\"",
        "\"status\":\"" + status + "\"," + fields.replace('\'', '"') + ",\"settled\"");
  }
}
