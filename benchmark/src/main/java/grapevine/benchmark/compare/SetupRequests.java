package grapevine.benchmark.compare;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Sends the setup calls before the load starts: one at a time for each customer, each with the
 * customer's latest token.
 */
final class SetupRequests {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int UNAVAILABLE = 503;
  private static final int TRIES_MAX = 10;
  private static final long PAUSE_MILLIS = 500;
  private static final String GUEST = "Grapevine-Guest";
  private static final String TOKEN = "Causal-Token";

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
  private final URI orders;
  private final String body;
  private final boolean needsTwoDisks;

  SetupRequests(URI base, String body, boolean needsTwoDisks) {
    this.needsTwoDisks = needsTwoDisks;
    this.orders = base.resolve("/v1/orders");
    this.body = body;
  }

  /** Places that many orders for a customer, and reads the last one back. */
  Customer withOrders(Customer customer, int count) throws IOException, InterruptedException {
    Customer known = new Customer(customer.guest(), customer.token(), List.of());
    for (int i = 0; i < count; i++) {
      known = withOneMore(known);
    }
    return readBack(known);
  }

  private Customer withOneMore(Customer customer) throws IOException, InterruptedException {
    HttpResponse<byte[]> response = place(customer);
    for (int tries = 1; needsTwoDisks && isOnOneDisk(response); tries++) {
      if (tries == TRIES_MAX) {
        throw new IOException("orders are on one disk only: is a replica manager missing?");
      }
      Thread.sleep(PAUSE_MILLIS);
      response = place(customer);
    }
    List<String> ids = new ArrayList<>(customer.orders());
    ids.add(id(response));
    return after(response, new Customer(customer.guest(), customer.token(), ids));
  }

  private HttpResponse<byte[]> place(Customer customer) throws IOException, InterruptedException {
    return send(
        request(orders, customer)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .POST(HttpRequest.BodyPublishers.ofString(body)),
        201);
  }

  private Customer readBack(Customer customer) throws IOException, InterruptedException {
    String last = customer.orders().get(customer.orders().size() - 1);
    URI order = URI.create(orders + "/" + last);
    HttpResponse<byte[]> response = send(request(order, customer).GET(), 200);
    if (!id(response).equals(last)) {
      throw new IOException(order + " answers another order: " + id(response));
    }
    return after(response, customer);
  }

  private static HttpRequest.Builder request(URI uri, Customer customer) {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(TIMEOUT);
    if (!customer.guest().isEmpty()) {
      request.header(GUEST, customer.guest()).header(TOKEN, customer.token());
    }
    return request;
  }

  private HttpResponse<byte[]> send(HttpRequest.Builder builder, int expected)
      throws IOException, InterruptedException {
    HttpRequest request = builder.build();
    HttpResponse<byte[]> response = http.send(request, BodyHandlers.ofByteArray());
    // Processes that have just started are slow, and may refuse some of the first calls.
    for (int tries = 1; response.statusCode() == UNAVAILABLE && tries < TRIES_MAX; tries++) {
      Thread.sleep(PAUSE_MILLIS);
      response = http.send(request, BodyHandlers.ofByteArray());
    }
    if (response.statusCode() != expected) {
      throw new IOException(
          request.method() + " " + request.uri() + " answers " + response.statusCode());
    }
    return response;
  }

  /** Only Grapevine acknowledges such an order, when a replica manager is missing or slow. */
  private static boolean isOnOneDisk(HttpResponse<byte[]> response) {
    return Json.read(response.body(), JsonNode.class).path("durability").asInt(2) < 2;
  }

  private static String id(HttpResponse<byte[]> response) throws IOException {
    return Json.read(response.body(), JsonNode.class).path("id").asText();
  }

  /** Takes the guest and token from an answer. Systems without guests do not send them. */
  private static Customer after(HttpResponse<byte[]> response, Customer customer) {
    return new Customer(
        response.headers().firstValue(GUEST).orElse(customer.guest()),
        response.headers().firstValue(TOKEN).orElse(customer.token()),
        customer.orders());
  }
}
