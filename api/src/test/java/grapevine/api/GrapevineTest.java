package grapevine.api;

import static grapevine.api.TwoFrontEnds.ORDER;
import static grapevine.api.TwoFrontEnds.PATIENCE;
import static grapevine.api.TwoFrontEnds.events;
import static grapevine.api.TwoFrontEnds.followed;
import static grapevine.api.TwoFrontEnds.json;
import static grapevine.api.TwoFrontEnds.next;
import static grapevine.api.TwoFrontEnds.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class GrapevineTest {
  @RegisterExtension private final TwoFrontEnds cluster = new TwoFrontEnds();

  @Test
  void an_order_says_whether_its_sale_still_counts() {
    cluster.first.enqueue(
        json(
                200,
                """
                {"items": [{"authors": {"saleStands": true}}, {"authors": {"removedDishesCount": true}},
                  {"authors": {"voidedBy": {"id": "kim"}}}, {}]}""")
            .build());

    assertThat(cluster.user.orders())
        .extracting(Order::stillCounts)
        .containsExactly(true, true, false, false);
  }

  @Test
  void a_list_reads_its_next_page_only_when_that_is_needed() throws Exception {
    cluster.first.enqueue(
        json(200, "{\"items\":[{\"id\":\"a\"},{\"id\":\"b\"}],\"nextCursor\":\"c+1\"}").build());
    assertThat(cluster.user.restaurants("DH1 3LE").findFirst().orElseThrow().id()).isEqualTo("a");
    assertThat(next(cluster.first).getTarget())
        .isEqualTo("/v1/restaurants?limit=100&postcode=DH1%203LE");

    cluster.first.enqueue(json(200, "{\"items\":[],\"nextCursor\":\"c+1\"}").build());
    cluster.first.enqueue(json(200, "{\"items\":[{\"id\":\"c\"}],\"nextCursor\":null}").build());
    assertThat(cluster.user.orders()).extracting(Order::id).containsExactly("c");
    next(cluster.first);
    assertThat(next(cluster.first).getTarget()).isEqualTo("/v1/orders?limit=100&cursor=c%2B1");
  }

  @Test
  void an_order_is_placed_as_it_was_quoted() throws Exception {
    Quote quote = cluster.quoted();
    cluster.first.enqueue(json(201, ORDER).build());
    cluster.user.place(quote);
    assertThat(next(cluster.first).getBody().utf8())
        .isEqualTo(
            """
            {"restaurantId":"vine","service":"COLLECTION","lines":[{"itemId":"chana","quantity":2,\
            "choices":["mild"]}],"expectedTotalPence":1950}\
            """);
  }

  @Test
  void added_tax_is_0_unless_the_answer_has_it() throws Exception {
    assertThat(cluster.quoted().addedTaxPence()).isZero();

    String taxed = "{\"addedTax\":{\"pence\":213,\"taxes\":[]}}";
    cluster.first.enqueue(json(200, taxed).build());
    Quote quote = cluster.user.quote(Basket.forCollection("vine"));
    cluster.first.enqueue(json(201, taxed).build());

    assertThat(quote.addedTaxPence()).isEqualTo(213);
    assertThat(cluster.user.place(quote).addedTaxPence()).isEqualTo(213);
  }

  @Test
  void the_way_of_payment_goes_with_the_order_and_not_with_its_quote() throws Exception {
    cluster.first.enqueue(
        json(200, "{\"paymentMethods\":[\"ONLINE\",\"LATER_WAY\"]}")
            .addHeader("Grapevine-Guest", "guest-1")
            .build());
    Quote quote =
        cluster.user.quote(Basket.forCollection("vine").withPaymentMethod(PaymentMethod.ONLINE));
    assertThat(next(cluster.first).getBody().utf8()).doesNotContain("paymentMethod");
    assertThat(quote.paymentMethods()).containsExactly(PaymentMethod.ONLINE);

    String waiting =
        """
      {"status":"AWAITING_PAYMENT","totalPence":1950,"toCollectPence":0,"paid":false,\
      "payment":{"method":"ONLINE","url":"https://pay.invalid/1"}}\
      """;
    cluster.first.enqueue(json(201, waiting).build());
    Order order = cluster.user.place(quote);
    assertThat(next(cluster.first).getBody().utf8()).contains("\"paymentMethod\":\"ONLINE\"");
    assertThat(order.status()).isEqualTo(OrderStatus.AWAITING_PAYMENT);
    assertThat(order.paymentUrl().orElseThrow()).hasHost("pay.invalid");
    assertThat(order.toCollectPence()).isZero();
  }

  @Test
  void a_refusal_carries_the_code_and_the_whole_document() throws Exception {
    Quote quote = cluster.quoted();
    String document =
        """
        {"title":"The price has changed","status":409,"code":"PRICE_CHANGED","detail":"Look again.",\
        "retryable":false,"quote":{"totalPence":2000}}\
        """;
    cluster.first.enqueue(json(409, document).build());
    GrapevineException refusal =
        catchThrowableOfType(GrapevineException.class, () -> cluster.user.place(quote));
    assertThat(refusal.code()).isEqualTo("PRICE_CHANGED");
    assertThat(refusal.status()).isEqualTo(409);
    assertThat(refusal.isRetryable()).isFalse();
    assertThat(refusal.json()).isEqualTo(document);
    assertThat(refusal).hasMessage("The price has changed (PRICE_CHANGED). Look again.");
  }

  @Test
  void a_status_of_a_later_release_is_unknown() {
    cluster.first.enqueue(json(200, "{\"id\":\"o-77\",\"status\":\"TELEPORTED\"}").build());
    Order order = cluster.user.order("o-77");
    assertThat(order.status()).isEqualTo(OrderStatus.UNKNOWN);
    assertThat(order.json()).contains("TELEPORTED");
  }

  @Test
  void a_kitchen_commands_its_orders() throws Exception {
    cluster.quoted();
    Kitchen kitchen = cluster.user.kitchen("vine");
    cluster.first.enqueue(json(200, ORDER.replace("PLACED", "ACCEPTED")).build());
    assertThat(kitchen.accept("o-77").status()).isEqualTo(OrderStatus.ACCEPTED);
    assertThat(next(cluster.first).getTarget()).isEqualTo("/v1/orders/o-77/accept");

    cluster.first.enqueue(json(200, ORDER.replace("PLACED", "REJECTED")).build());
    kitchen.reject("o-77", "no chickpeas");
    assertThat(next(cluster.first).getBody().utf8()).isEqualTo("{\"reason\":\"no chickpeas\"}");
  }

  @Test
  void a_kitchen_gets_its_whole_list_after_each_change_and_hears_when_it_is_cut() throws Exception {
    cluster.first.enqueue(
        events(
            """
            event: list
            data: {"watch":"orders:vine","items":[{"id":"a"}],"more":false}

            event: order
            data: {"watch":"orders:vine","after":null,"order":{"id":"b"}}

            event: more
            data: {"watch":"orders:vine","more":true}

            event: gone
            data: {"watch":"orders:vine","id":"a"}

            event: more
            data: {"watch":"orders:vine","more":false}

            """));
    assertKitchenHears("[a]", "[b, a]", "cut true", "[b, a]", "[b]", "cut false", "[b]");
    assertThat(next(cluster.first).getTarget())
        .isEqualTo("/v1/events?watch=orders%3Avine&watch=side");
  }

  @Test
  void two_lists_share_one_stream() throws Exception {
    assertBothHear("orders:vine", "later:vine", cluster.user.kitchen("vine")::follow, "side");
    assertBothHear("offers", "claimed", cluster.user::followDeliveries);
    assertBothHear(
        "offers:DH1:800",
        "claimed",
        (offers, claimed) -> cluster.user.followDeliveries("DH1", 800, offers, claimed));
    assertBothHear(
        "districts:LS6",
        "claimed",
        (offers, claimed) -> cluster.user.followDeliveriesIn("LS6", offers, claimed));
  }

  private void assertBothHear(
      String one,
      String other,
      BiFunction<Watcher<List<Order>>, Watcher<List<Order>>, Subscription> follow,
      String... more)
      throws InterruptedException {
    String list = "event: list\ndata: {\"watch\":\"%s\",\"items\":[{\"id\":\"%<s\"}]}\n\n";
    cluster.first.enqueue(events(list.formatted(one) + list.formatted(other)));
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    Subscription subscription =
        follow.apply(
            now -> heard.add("1 " + now.get(0).id()), now -> heard.add("2 " + now.get(0).id()));

    assertThat(heard.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo("1 " + one);
    assertThat(heard.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo("2 " + other);
    subscription.close();
    assertThat(next(cluster.first).getUrl().queryParameterValues("watch"))
        .containsExactlyElementsOf(Stream.concat(Stream.of(one, other), Stream.of(more)).toList());
  }

  private void assertKitchenHears(String... expected) throws InterruptedException {
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    Watcher<List<Order>> watcher =
        new Watcher<>() {
          @Override
          public void changed(List<Order> now) {
            heard.add(now.stream().map(Order::id).toList().toString());
          }

          @Override
          public void cut(boolean isCut) {
            heard.add("cut " + isCut);
          }
        };
    Subscription subscription = cluster.user.kitchen("vine").follow(watcher);
    for (String next : expected) {
      assertThat(heard.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(next);
    }
    subscription.close();
  }

  @Test
  void a_subscription_that_is_refused_tells_why() throws Exception {
    cluster.first.enqueue(json(401, "{\"code\":\"SESSION_EXPIRED\"}").build());
    GrapevineException reason =
        catchThrowableOfType(
            GrapevineException.class, () -> cluster.user.waitFor("o-77", now -> true, PATIENCE));
    assertThat(reason.code()).isEqualTo("SESSION_EXPIRED");
  }

  @Test
  void waiting_ends_when_the_time_is_over() throws Exception {
    cluster.first.enqueue(followed("event-1", "PLACED"));
    assertThat(cluster.user.waitFor("o-77", now -> false, Duration.ofMillis(1))).isEmpty();
  }

  @Test
  void the_exception_of_a_watcher_ends_its_subscription() throws Exception {
    cluster.first.enqueue(followed("event-1", "PLACED"));
    CompletableFuture<RuntimeException> ended = new CompletableFuture<>();
    IllegalStateException bug = new IllegalStateException("bug");
    Watcher<Order> watcher =
        new Watcher<>() {
          @Override
          public void changed(Order now) {
            throw bug;
          }

          @Override
          public void ended(RuntimeException reason) {
            ended.complete(reason);
          }
        };
    Subscription subscription = cluster.user.follow("o-77", watcher);
    assertThat(ended.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isSameAs(bug);
    subscription.close();
  }

  @Test
  void a_session_file_makes_the_program_the_same_customer_again(@TempDir Path folder)
      throws Exception {
    ConnectionSettings settings =
        ConnectionSettings.of(url(cluster.first)).withSessionFile(folder.resolve("session.json"));
    cluster.first.enqueue(json(200, ORDER).addHeader("Grapevine-Guest", "guest-1").build());
    cluster.first.enqueue(json(200, ORDER).build());
    for (int start = 0; start < 2; start++) {
      try (Grapevine program = Grapevine.connect(settings)) {
        program.order("o-77");
      }
    }
    assertThat(next(cluster.first).getHeaders().get("Grapevine-Guest")).isNull();
    assertThat(next(cluster.first).getHeaders().get("Grapevine-Guest")).isEqualTo("guest-1");
  }

  @Test
  void after_close_calls_say_what_to_do() {
    cluster.user.close();
    assertThatIllegalStateException()
        .isThrownBy(() -> cluster.user.order("o-77"))
        .withMessageContaining("connect again");
  }

  @Test
  void settings_have_bounds() {
    assertThatIllegalArgumentException().isThrownBy(Grapevine::connect);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Grapevine.connect("127.0.0.1:8080"))
        .withMessageContaining("give one such as http://127.0.0.1:8080");
    ConnectionSettings settings = ConnectionSettings.of("http://127.0.0.1:8080");
    assertThatIllegalArgumentException().isThrownBy(() -> settings.withTimeout(Duration.ZERO));
  }
}
