package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.ConnectionSettings;
import grapevine.api.Grapevine;
import grapevine.api.Kitchen;
import grapevine.api.Order;
import grapevine.api.OrderStatus;
import grapevine.api.Subscription;
import grapevine.api.Watcher;
import grapevine.common.Json;
import grapevine.common.kitchen.KitchenPresence;
import grapevine.common.time.TestClock;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailSender;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R31 in a real cluster whose first machine is cut off from the other two. */
@NullMarked
@Tag("slow")
class UnseenOrdersTest {
  private static final String SHOP = "dh1-3le-burger";
  private static final String PATH = "/v1/restaurants/" + SHOP;
  private static final String PASSWORD = "correct horse";
  private static final String CREDENTIAL = "Grapevine-Credential";
  private static final Duration LOOK_INTERVAL = Duration.ofMillis(KitchenPresence.REPORT_MILLIS);

  @TempDir Path folder;
  private final List<Mail> mails = new CopyOnWriteArrayList<>();
  private final Screen screen = new Screen();
  private RunningCluster cluster;
  private String owner;
  private String basket;

  private static final class Screen implements Watcher<List<Order>> {
    private volatile List<String> orders = List.of();
    private volatile boolean isComplete = true;
    private volatile boolean isConnected;

    @Override
    public void changed(List<Order> now) {
      orders = now.stream().map(Order::id).toList();
      isConnected = true;
    }

    @Override
    public void complete(boolean now) {
      isComplete = now;
    }
  }

  @BeforeEach
  void open() throws Exception {
    MailSender outside =
        mail -> {
          mails.add(mail);
          return MailSender.Outcome.TAKEN;
        };
    cluster =
        new RunningCluster(() -> folder, 3, 2).asPlayground().withMail(member -> outside).started();
    String key = RunningCluster.KEY.linkCredential();
    String login = "'name':'Olga','password':'" + PASSWORD + "'";
    send(1, "POST", "/v1/accounts", "{" + login + ",'role':'OPERATOR'}", CREDENTIAL, key);
    cluster.awaitConvergence();
    send(1, "PUT", PATH + "/owner", "{'account':'Olga'}", CREDENTIAL, key);
    send(
        1,
        "PUT",
        "/v1/settings",
        "{'publicUrl':'https://shop.example','mailFrom':'orders@shop.example'}",
        CREDENTIAL,
        key);
    cluster.awaitConvergence();
    owner =
        "Bearer "
            + send(1, "POST", "/v1/sessions", "{" + login + "}", "Accept", "*/*")
                .path("session")
                .asText();
    asOwner(1, "PUT", "/v1/email", "{'email':'olga@shop.example'}");
    String dish =
        asOwner(
                1,
                "POST",
                PATH + "/menu/items",
                "{'category':'Pies','name':'Pie','pricePence':2000}")
            .path("id")
            .asText();
    basket =
        "{'restaurantId':'%s','service':'COLLECTION','lines':[{'itemId':'%s','quantity':1}],'deliverTo':{'name':'Ann'}}"
            .formatted(SHOP, dish);
    cluster.awaitConvergence();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  @SuppressWarnings("try") // the subscription is only held
  void the_library_follows_both_sides_and_answers_each_order_where_it_is() {
    try (Grapevine api = Grapevine.connect(ConnectionSettings.of(cluster.frontEnd(1)))) {
      api.logIn("Olga", PASSWORD);
      Kitchen kitchen = api.kitchen(SHOP);
      String before = order(1);
      cluster.awaitConvergence();
      try (Subscription unused = kitchen.follow(screen)) {
        await().until(() -> screen.isConnected);
        cluster.cutOffFirstMachine(true);
        List<String> all = List.of(before, order(1), order(2));
        await().until(() -> screen.orders.containsAll(all) && screen.isComplete);
        all.forEach(id -> assertThat(kitchen.accept(id).status()).isEqualTo(OrderStatus.ACCEPTED));
        await()
            .until(
                () ->
                    asOwner(2, "GET", "/v1/orders/" + before, "")
                        .path("status")
                        .asText()
                        .equals("ACCEPTED"));

        cluster.closeFrontEnd(2);
        await().until(() -> !screen.isComplete);
      }
    }
  }

  @Test
  void a_minority_alerts_the_owner_pauses_its_shop_and_resumes_with_the_kitchen() {
    asOwner(1, "PUT", PATH + "/outage-policy", "{'pauseWithoutKitchen':true}");
    cluster.awaitConvergence();
    cluster.cutOffFirstMachine(true);
    order(1);
    await()
        .atMost(LOOK_INTERVAL.multipliedBy(8))
        .pollInterval(LOOK_INTERVAL)
        .until(this::isPausedAMinuteLater);
    await().until(() -> !mails.isEmpty());
    assertThat(mails)
        .singleElement()
        .satisfies(
            mail -> {
              assertThat(mail.to()).isEqualTo("olga@shop.example");
              assertThat(mail.subject()).startsWith("Nobody has seen order");
              assertThat(mail.text()).contains("https://shop.example/kitchen#/inbox/" + SHOP);
            });

    asOwner(1, "GET", PATH + "/orders", "");
    await().until(() -> asOwner(1, "GET", PATH, "").path("openNow").asBoolean());
  }

  @Test
  void a_telephone_order_without_a_majority_counts_against_the_limit_after_the_merge() {
    asOwner(1, "PUT", PATH + "/slots", "{'perQuarter':3}");
    cluster.awaitConvergence();
    String tomorrow = PATH + "/slots?date=" + TestClock.today(ZoneOffset.UTC).plusDays(2);
    String at = asOwner(1, "GET", tomorrow, "").at("/slots/0/at").asText();
    cluster.cutOffFirstMachine(true);
    asOwner(1, "POST", "/v1/telephone-orders", "{'wantedAt':'" + at + "'," + basket.substring(1));
    cluster.cutOffFirstMachine(false);
    await().until(() -> asOwner(2, "GET", tomorrow, "").at("/slots/0/ordersLeft").asInt() == 2);
  }

  private boolean isPausedAMinuteLater() {
    cluster.skipTimeOfDay(Duration.ofMinutes(1));
    return !asOwner(1, "GET", PATH, "").path("openNow").asBoolean();
  }

  private String order(int frontEnd) {
    return send(frontEnd, "POST", "/v1/orders", basket, "Accept", "*/*").path("id").asText();
  }

  private JsonNode asOwner(int frontEnd, String method, String path, String body) {
    return send(frontEnd, method, path, body, "Authorization", owner);
  }

  /** Retries as clients do, because a playground's calls end after a second and a half. */
  private JsonNode send(int frontEnd, String method, String path, String body, String... header) {
    HttpRequest.Builder request =
        PlainHttp.request(cluster.frontEnd(frontEnd) + path)
            .headers(header)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    HttpResponse<String> answer =
        await().until(() -> PlainHttp.send(request), it -> it.statusCode() < 500);
    assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201);
    return Json.read(answer.body(), JsonNode.class);
  }
}
