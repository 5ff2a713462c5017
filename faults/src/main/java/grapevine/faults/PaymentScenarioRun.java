package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Runs one {@link PaymentScenario} to its end, as both the customer and the kitchen. Every call is
 * retried until its outcome is known, so each step must succeed. Not thread-safe.
 */
final class PaymentScenarioRun {
  private static final long LOOK_EVERY_MILLIS = 250;
  private static final String REASON = "The story says so.";

  private final PaymentTestRestaurant shop;
  private final ApiUser customer;
  private final ApiUser owner;
  private final StripeStandInClient.Button button;
  private final String name;
  private final long pauseMillis;
  private final Map<String, Long> refunds = new TreeMap<>();
  private JsonNode order;
  private boolean wasPaid;
  private long collectedPence;

  /**
   * @param name part of every key
   * @param pauseMillis before each step
   */
  PaymentScenarioRun(
      PaymentTestRestaurant shop,
      ApiUser customer,
      ApiUser owner,
      StripeStandInClient.Button button,
      String name,
      long pauseMillis) {
    this.shop = shop;
    this.customer = customer;
    this.owner = owner;
    this.button = button;
    this.name = name;
    this.pauseMillis = pauseMillis;
  }

  /** Throws {@link CannotRunException} if a step is refused, or if the order stands still. */
  void play(PaymentScenario scenario) throws InterruptedException {
    customer.enter();
    order = done(customer, shop.order(name));
    String page = page();
    switch (scenario) {
      case COLLECTED -> serve(page);
      case PAID_TWICE -> {
        String first = id();
        order = done(customer, shop.order(name));
        if (!id().equals(first)) {
          throw new CannotRunException("the key of order " + first + " has also placed " + id());
        }
        String again = page();
        shop.standIn().pay(page, button);
        serve(again);
      }
      case SHORTENED -> {
        pay(page);
        step(owner, "accept", fields());
        ObjectNode less = reason();
        less.putArray("lines")
            .addObject()
            .put("line", 0)
            .put("quantity", PaymentTestRestaurant.PORTIONS - 1);
        step(owner, "shorten", less);
        work("prepare", "ready");
        handOver();
      }
      case AMENDED -> {
        amend(page);
        work("prepare", "ready");
        collectedPence = order.path("toCollectPence").asLong();
        ObjectNode paid = fields();
        paid.putArray("payments")
            .addObject()
            .put("method", "CARD_AT_DOOR")
            .put("pence", order.path("totalPence").asLong() - shop.pricePence());
        step(owner, "collect", paid);
      }
      case AMENDED_AND_CANCELLED -> {
        amend(page);
        step(owner, "cancel", reason());
      }
      case REFUNDED -> {
        serve(page);
        refund("all", reason());
      }
      case REFUNDED_IN_PARTS -> {
        serve(page);
        // They are small, so that Stripe would accept each of them twice.
        refund("first", reason().put("pence", 110));
        refund("first", reason().put("pence", 110));
        refund("second", reason().put("pence", 70));
      }
      case REJECTED -> {
        pay(page);
        step(owner, "reject", reason());
      }
      case CANCELLED_WHEN_PAID -> {
        pay(page);
        step(customer, "cancel", fields());
      }
      case CANCELLED_WHEN_READY -> {
        pay(page);
        work("accept", "prepare", "ready");
        step(owner, "cancel", reason());
      }
      case NEVER_PAID -> step(customer, "cancel", fields());
      case CANCELLED_AND_PAID -> {
        step(customer, "cancel", fields());
        shop.standIn().pay(page, button);
      }
      case AT_DOOR, AT_DOOR_AND_PAID -> {
        step(customer, "pay-at-door", fields().put("method", "CASH"));
        if (scenario == PaymentScenario.AT_DOOR_AND_PAID) {
          shop.standIn().pay(page, button);
        }
        awaitInKitchen();
        work("accept", "prepare", "ready");
        handOver();
      }
    }
  }

  /** Empty if no order was acknowledged. */
  Optional<ObservedPayment> told() {
    return Optional.ofNullable(order)
        .map(
            last ->
                new ObservedPayment(
                    id(),
                    last.path("status").asText(),
                    last.path("totalPence").asLong(),
                    wasPaid,
                    collectedPence,
                    refunds));
  }

  private String page() throws InterruptedException {
    return await(customer, "a page to pay on", shown -> shown.at("/payment/url").isTextual())
        .at("/payment/url")
        .asText();
  }

  private void serve(String page) throws InterruptedException {
    pay(page);
    work("accept", "prepare", "ready");
    handOver();
  }

  /** Half of the customers come back from the page. For the others, Stripe's event has to do. */
  private void pay(String page) throws InterruptedException {
    shop.standIn().pay(page, button);
    if (id().hashCode() % 2 == 0) {
      done(customer, FrontEndRequest.ask(path() + "/payment/check", Json.bytes(fields())));
    }
    await(customer, "its payment", shown -> shown.path("paid").asBoolean());
    wasPaid = true;
    awaitInKitchen();
  }

  /** The amendment is sent twice with one key, and must count once. */
  private void amend(String page) throws InterruptedException {
    pay(page);
    work("accept");
    ObjectNode more = Basket.withLine(fields(), shop.dish().item(), 1);
    step(owner, "amend", more);
    step(owner, "amend", more);
    if (order.path("lines").size() != 2) {
      throw new CannotRunException("one amendment has made this of order " + id() + ": " + order);
    }
  }

  private void awaitInKitchen() throws InterruptedException {
    order = await(owner, "the kitchen", shown -> shown.path("status").asText().equals("PLACED"));
  }

  private void work(String... steps) throws InterruptedException {
    for (String step : steps) {
      step(owner, step, fields());
    }
  }

  private void handOver() throws InterruptedException {
    collectedPence = order.path("toCollectPence").asLong();
    work("collect");
  }

  /** The same word makes the same request, with the same key. */
  private void refund(String word, ObjectNode wish) throws InterruptedException {
    await(owner, "its money", shown -> shown.at("/payment/online").asText().equals("TAKEN"));
    String key = name + "-refund-" + word;
    order =
        done(
            owner,
            FrontEndRequest.write(path() + "/refunds", Json.bytes(wish.put("reason", key)), key));
    for (JsonNode refund : order.at("/payment/refunds")) {
      // Only the first counts as asked for, so the judge finds a second.
      if (refund.path("reason").asText().equals(key)) {
        refunds.put(
            refund.path("id").asText(),
            wish.path("pence").asLong(order.path("totalPence").asLong()));
        return;
      }
    }
    throw new CannotRunException("the answer to a refund of order " + id() + " does not show it");
  }

  private void step(ApiUser by, String step, ObjectNode body) throws InterruptedException {
    order =
        done(by, FrontEndRequest.write(path() + "/" + step, Json.bytes(body), name + "-" + step));
  }

  private JsonNode done(ApiUser by, FrontEndRequest call) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(pauseMillis);
    AttemptOutcome outcome = by.ask(call).outcome();
    if (!outcome.isDone()) {
      if (order != null) {
        endIfExpired(by.ask(FrontEndRequest.get(path())).outcome().body());
      }
      throw new CannotRunException(
          call.path() + " ended with " + outcome.code() + " " + outcome.body());
    }
    return outcome.body();
  }

  private JsonNode await(ApiUser by, String what, Predicate<JsonNode> hasCome)
      throws InterruptedException {
    long began = System.nanoTime();
    while (true) {
      TimeUnit.MILLISECONDS.sleep(
          LOOK_EVERY_MILLIS + customer.backOffMillis(System.nanoTime() - began));
      AttemptOutcome read = by.ask(FrontEndRequest.get(path())).outcome();
      if (read.isDone() && hasCome.test(read.body())) {
        return read.body();
      }
      endIfExpired(read.body());
      if (System.nanoTime() - began > shop.patience().toNanos()) {
        throw new CannotRunException(
            "order " + id() + " still waits for " + what + ": " + read.body());
      }
    }
  }

  private void endIfExpired(JsonNode shown) {
    if (shown.path("status").asText().equals(ObservedPayment.EXPIRED)) {
      order = shown;
      throw new CannotRunException("order " + id() + " has expired");
    }
  }

  private String id() {
    return order.path("id").asText();
  }

  private String path() {
    return "/v1/orders/" + id();
  }

  private static ObjectNode fields() {
    return Json.mapper().createObjectNode();
  }

  private static ObjectNode reason() {
    return fields().put("reason", REASON);
  }
}
