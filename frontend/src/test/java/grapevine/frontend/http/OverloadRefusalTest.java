package grapevine.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.time.VirtualTime;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A front end that has reached its limit of running requests. */
class OverloadRefusalTest {
  private final Server server = new Server();
  private final ServerConnector connector =
      new ServerConnector(server, 1, 1, new HttpConnectionFactory());
  private final AdmissionControl admission = new AdmissionControl(new VirtualTime());
  private final AtomicInteger begun = new AtomicInteger();
  private final AtomicInteger lookups = new AtomicInteger();
  private final CountDownLatch hashing = new CountDownLatch(1);
  private final CompletableFuture<Reply> hashed = new CompletableFuture<>();
  private final HttpClient client = HttpClient.newHttpClient();

  @BeforeEach
  void start() throws Exception {
    connector.setHost("127.0.0.1");
    server.addConnector(connector);
    Router router =
        new Router(
                new RequestMetrics(new ProcessMetrics()),
                OpenApiRoute.ALL,
                request -> request.header("Authorization").isPresent())
            .bind(
                "getMenu", request -> CompletableFuture.completedFuture(Reply.json(200, Map.of())))
            .bind(
                "placeOrder",
                request -> {
                  (request.isForLookUpOnly() ? lookups : begun).incrementAndGet();
                  return CompletableFuture.completedFuture(Reply.json(201, Map.of()));
                })
            .bind(
                "logIn",
                request -> {
                  request.giveUpPlace();
                  hashing.countDown();
                  return hashed;
                })
            .bind(
                "acceptOrder",
                request -> CompletableFuture.completedFuture(Reply.json(200, Map.of())))
            .bindOpen(
                "getHealth",
                request -> CompletableFuture.completedFuture(Reply.json(200, Map.of())));
    server.setHandler(new ApiHandler(router, admission, CorsPolicy.NONE));
    server.start();
    for (int i = 0; i < ConcurrencyLimit.REST; i++) {
      admission.enter(Priority.UNDER_WAY, "");
    }
  }

  @AfterEach
  void stop() throws Exception {
    server.stop();
  }

  @Test
  void refuses_before_any_work_once_its_lookups_are_used_up_and_keeps_the_connection()
      throws Exception {
    for (int i = 0; i < AdmissionControl.LOOKUPS_MAX; i++) {
      order();
    }
    assertThat(lookups).hasValue(AdmissionControl.LOOKUPS_MAX);

    for (int i = 0; i < 20; i++) {
      HttpResponse<String> refused = order();
      assertThat(refused.statusCode()).isEqualTo(503);
      assertThat(refused.body()).contains("\"code\":\"OVERLOADED\"");
      assertThat(refused.headers().firstValue("Retry-After")).contains("1");
    }
    assertThat(begun).hasValue(0);
    assertThat(connector.getConnectedEndPoints()).hasSize(1);
  }

  @Test
  void still_answers_kitchens() throws Exception {
    HttpRequest accept = post("/v1/orders/1/accept");

    assertThat(client.send(accept, HttpResponse.BodyHandlers.ofString()).statusCode())
        .isEqualTo(200);
  }

  @Test
  void still_gives_the_menu_to_staff_but_not_to_customers() throws Exception {
    HttpRequest.Builder menu = HttpRequest.newBuilder(uri("/v1/restaurants/1/menu"));
    assertThat(client.send(menu.build(), HttpResponse.BodyHandlers.ofString()).statusCode())
        .isEqualTo(503);

    menu.header("Authorization", "Bearer cook");
    assertThat(client.send(menu.build(), HttpResponse.BodyHandlers.ofString()).statusCode())
        .isEqualTo(200);
  }

  @Test
  void still_answers_operators() throws Exception {
    HttpRequest health = HttpRequest.newBuilder(uri("/healthz")).build();
    assertThat(client.send(health, HttpResponse.BodyHandlers.ofString()).statusCode())
        .isEqualTo(200);
  }

  @Test
  void admits_a_request_when_another_has_finished() throws Exception {
    admission.leave(admission.nanos(), Reply.json(200, Map.of()));
    order();
    order();
    assertThat(begun).hasValue(2);
  }

  @Test
  void a_login_that_waits_for_its_password_takes_no_room_from_orders() throws Exception {
    admission.leave(admission.nanos(), Reply.json(200, Map.of()));
    var login = client.sendAsync(post("/v1/sessions"), HttpResponse.BodyHandlers.ofString());
    hashing.await();
    order();
    assertThat(begun).hasValue(1);
    hashed.complete(Reply.json(201, Map.of()));
    assertThat(login.join().statusCode()).isEqualTo(201);
    assertThat(admission.underWay()).isEqualTo(ConcurrencyLimit.REST - 1);
  }

  @Test
  void a_retry_is_known_by_its_key_and_its_guest() throws Exception {
    admission.leave(admission.nanos(), null);
    order("first", "ann");
    admission.enter(Priority.UNDER_WAY, "");

    order("first", "ann");
    assertThat(begun).hasValue(2);
    order("second", "ann");
    order("first", "bob");
    assertThat(lookups).hasValue(2);
  }

  private HttpResponse<String> order() throws Exception {
    return order(UUID.randomUUID().toString(), "ann");
  }

  private HttpResponse<String> order(String key, String guest) throws Exception {
    HttpRequest order =
        HttpRequest.newBuilder(post("/v1/orders"), (name, value) -> true)
            .headers("Idempotency-Key", key, "Grapevine-Guest", guest)
            .build();
    return client.send(order, HttpResponse.BodyHandlers.ofString());
  }

  private HttpRequest post(String path) {
    return HttpRequest.newBuilder(uri(path))
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString("{\"restaurantId\":\"vine\"}"))
        .build();
  }

  private URI uri(String path) {
    return URI.create("http://127.0.0.1:" + connector.getLocalPort() + path);
  }
}
