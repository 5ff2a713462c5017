package grapevine.benchmark.compare;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.net.Http;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import okhttp3.Request;

/**
 * Sends the calls before and after the load: one at a time for each customer, each with the
 * customer's latest token.
 */
final class SetupRequests {
  /** How many threads should call at the same time. Each keeps its connection. */
  static final int AT_ONCE = 32;

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int UNAVAILABLE = 503;
  private static final int TRIES_MAX = 10;
  private static final long PAUSE_MILLIS = 500;
  private static final String GUEST = "Grapevine-Guest";
  private static final String TOKEN = "Causal-Token";

  // Each order has an idempotency key.
  private final OkHttpClient http =
      Http.keepingConnections(Http.client(TIMEOUT, TIMEOUT))
          .connectionPool(new ConnectionPool(AT_ONCE, 1, TimeUnit.MINUTES))
          .build();
  private final URI orders;

  SetupRequests(URI base) {
    this.orders = base.resolve("/v1/orders");
  }

  /** Places that many orders for a customer, and reads the last one back. */
  Customer withOrders(Customer customer, int count, String body, boolean needsTwoDisks)
      throws IOException, InterruptedException {
    Customer known = new Customer(customer.guest(), customer.token(), List.of());
    for (int i = 0; i < count; i++) {
      known = withOneMore(known, body, needsTwoDisks);
    }
    return readBack(known);
  }

  /** Whether the system shows this order to its customer. */
  boolean has(Customer customer, String id) throws IOException, InterruptedException {
    Http.Answer response = send(request(URI.create(orders + "/" + id), customer), Set.of(200, 404));
    return response.status() == 200 && id(response).equals(id);
  }

  private Customer withOneMore(Customer customer, String body, boolean needsTwoDisks)
      throws IOException, InterruptedException {
    Http.Answer response = place(customer, body);
    for (int tries = 1; needsTwoDisks && isOnOneDisk(response); tries++) {
      if (tries == TRIES_MAX) {
        throw new IOException("orders are on one disk only: is a replica manager missing?");
      }
      Thread.sleep(PAUSE_MILLIS);
      response = place(customer, body);
    }
    List<String> ids = new ArrayList<>(customer.orders());
    ids.add(id(response));
    return after(response, new Customer(customer.guest(), customer.token(), ids));
  }

  private Http.Answer place(Customer customer, String body)
      throws IOException, InterruptedException {
    return send(
        request(orders, customer)
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .post(Http.json(body.getBytes(StandardCharsets.UTF_8))),
        Set.of(201));
  }

  private Customer readBack(Customer customer) throws IOException, InterruptedException {
    String last = customer.orders().get(customer.orders().size() - 1);
    URI order = URI.create(orders + "/" + last);
    Http.Answer response = send(request(order, customer), Set.of(200));
    if (!id(response).equals(last)) {
      throw new IOException(order + " answers another order: " + id(response));
    }
    return after(response, customer);
  }

  private static Request.Builder request(URI uri, Customer customer) {
    Request.Builder request = new Request.Builder().url(uri.toString());
    if (!customer.guest().isEmpty()) {
      request.header(GUEST, customer.guest()).header(TOKEN, customer.token());
    }
    return request;
  }

  private Http.Answer send(Request.Builder builder, Set<Integer> expected)
      throws IOException, InterruptedException {
    Request request = builder.build();
    Http.Answer response = Http.send(http, request, Integer.MAX_VALUE);
    // Processes that have just started are slow, and may refuse some of the first calls.
    for (int tries = 1; response.status() == UNAVAILABLE && tries < TRIES_MAX; tries++) {
      Thread.sleep(PAUSE_MILLIS);
      response = Http.send(http, request, Integer.MAX_VALUE);
    }
    if (!expected.contains(response.status())) {
      throw new IOException(
          request.method() + " " + request.url() + " answers " + response.status());
    }
    return response;
  }

  private static boolean isOnOneDisk(Http.Answer response) {
    return isOnOneDisk(Json.read(response.body().toByteArray(), JsonNode.class));
  }

  /** Only Grapevine acknowledges such an order, when a replica manager is missing or slow. */
  static boolean isOnOneDisk(JsonNode order) {
    return order.path("durability").asInt(2) < 2;
  }

  private static String id(Http.Answer response) throws IOException {
    return Json.read(response.body().toByteArray(), JsonNode.class).path("id").asText();
  }

  /** Takes the guest and token from an answer. Systems without guests do not send them. */
  private static Customer after(Http.Answer response, Customer customer) {
    return new Customer(
        Objects.requireNonNullElse(response.headers().get(GUEST), customer.guest()),
        Objects.requireNonNullElse(response.headers().get(TOKEN), customer.token()),
        customer.orders());
  }
}
