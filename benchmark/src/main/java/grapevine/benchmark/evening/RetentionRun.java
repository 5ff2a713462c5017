package grapevine.benchmark.evening;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.benchmark.evening.Findings.Outcome;
import grapevine.benchmark.evening.RetryingCalls.Answer;
import grapevine.benchmark.evening.SyntheticCountry.Restaurant;
import grapevine.benchmark.report.NumberFormatter;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.DeliverTo;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Enables data retention, waits for the resulting erasure, and compares samples of the old orders
 * before and after it.
 */
final class RetentionRun {
  static final int MONTHS = 13;

  /** The credential of the cluster opens no orders. */
  static final SyntheticCountry.Account OPERATOR =
      SyntheticCountry.Account.named("operator0", Role.OPERATOR);

  private static final int ORDERS_SAMPLED = 200;
  private static final int RESTAURANTS_SAMPLED = 10;
  private static final long POLL_MILLIS = 1_000;
  private static final long NANOS_MAX = TimeUnit.HOURS.toNanos(1);

  private final EveningBenchmark evening;
  private final SyntheticCountry country;
  private final Cluster cluster;
  private final UserDevice operator;
  private final Map<String, Double> stageSeconds = new LinkedHashMap<>();
  private Map<String, JsonNode> ordersBefore;
  private Map<String, JsonNode> takingsBefore;
  private Map<String, Long> bytesBefore;
  private long beganNanos;
  private String stage = "NOT ASKED";
  private long erased;

  /**
   * @param stageSeconds when each stage was first seen, from the change of the setting
   * @param bytesBefore the size of each member's database
   */
  record Result(
      long orders,
      Map<String, Double> stageSeconds,
      Map<String, Long> bytesBefore,
      Map<String, Long> bytesAfter) {}

  RetentionRun(EveningBenchmark evening, SyntheticCountry country, Cluster cluster) {
    this.evening = evening;
    this.country = country;
    this.cluster = cluster;
    operator = evening.subscribers.of(OPERATOR);
  }

  /** Call it before the warm-up, because it reads much. */
  void readSamples() throws IOException {
    ordersBefore = readOrders();
    takingsBefore = readTakings();
  }

  void begin() throws IOException {
    cluster.useUp();
    bytesBefore = cluster.databaseBytes();
    // The generated history ends long ago, so the members take today's date for a jump.
    String date = Json.text(Map.of("date", LocalDate.now(ZoneOffset.UTC).toString()));
    await(
        "/v1/office/date",
        then -> evening.calls.put(operator, "/v1/office/date", null, date, then));
    String body = Json.text(Map.of("retentionMonths", MONTHS));
    await("/v1/settings", then -> evening.calls.put(operator, "/v1/settings", null, body, then));
    beganNanos = System.nanoTime();
    poll();
  }

  boolean isOver() {
    return isComplete() || System.nanoTime() - beganNanos > NANOS_MAX;
  }

  String progress() {
    return "retention is "
        + stage
        + ", and "
        + NumberFormatter.count(erased)
        + " orders are erased";
  }

  /** Adds what it finds to the evening's findings. */
  Result check() throws IOException {
    if (!isComplete() || erased != country.sizes.history()) {
      evening.findings.add(Outcome.RETENTION_UNFINISHED, progress());
    }
    readOrders()
        .forEach(
            (path, after) ->
                evening.findings.add(
                    isErased(ordersBefore.get(path), after)
                        ? Outcome.ORDER_ERASED
                        : Outcome.ORDER_NOT_ERASED,
                    path + " shows " + after));
    readTakings()
        .forEach(
            (path, after) ->
                evening.findings.add(
                    after.equals(takingsBefore.get(path))
                        ? Outcome.TAKINGS_KEPT
                        : Outcome.TAKINGS_CHANGED,
                    path + " shows " + after));
    return new Result(erased, stageSeconds, bytesBefore, cluster.databaseBytes());
  }

  /** Whether an order had its customer's details, has lost them, and has kept its total. */
  static boolean isErased(JsonNode before, JsonNode after) {
    DeliverTo door = OrderLifecycle.DOOR;
    return before.toString().contains(door.name())
        && Stream.of(door.name(), door.line1(), door.phone()).noneMatch(after.toString()::contains)
        && after.path("totalPence").equals(before.get("totalPence"));
  }

  private boolean isComplete() {
    return stage.equals("COMPLETE");
  }

  private void poll() {
    evening.calls.get(
        operator,
        "/v1/erasures",
        answer -> {
          if (answer.isSuccess()) {
            Json.read(answer.body(), JsonNode.class).findParents("stage").forEach(this::note);
          }
          if (!isOver()) {
            evening.loop.after(POLL_MILLIS, this::poll);
          }
        });
  }

  private void note(JsonNode erasure) {
    stage = erasure.path("stage").asText();
    erased = erasure.path("orders").asLong();
    stageSeconds.putIfAbsent(stage, (System.nanoTime() - beganNanos) / 1e9);
  }

  private Map<String, JsonNode> readOrders() throws IOException {
    Map<String, JsonNode> orders = new LinkedHashMap<>();
    long last = country.sizes.history() - 1L;
    for (int i = 0; i < ORDERS_SAMPLED; i++) {
      String path =
          "/v1/orders/"
              + SyntheticCountry.orderId(
                  OrderHistoryGenerator.finishedOrder(last * i / (ORDERS_SAMPLED - 1)));
      orders.put(path, await(path, then -> evening.calls.get(operator, path, then)));
    }
    return orders;
  }

  private Map<String, JsonNode> readTakings() throws IOException {
    Map<String, JsonNode> takings = new LinkedHashMap<>();
    for (Restaurant restaurant : country.restaurants.stream().limit(RESTAURANTS_SAMPLED).toList()) {
      String path = "/v1/restaurants/" + restaurant.id() + "/takings" + daysOfHistory();
      UserDevice owner = evening.subscribers.of(restaurant.owner());
      takings.put(path, await(path, then -> evening.calls.get(owner, path, then)));
    }
    return takings;
  }

  private String daysOfHistory() {
    JsonNode first = ordersBefore.values().iterator().next();
    BusinessDay from =
        BusinessDay.at(
            Rfc3339.toMillis(first.path("placedAt").asText()), Region.byDefault().zone());
    return "?from="
        + from.date()
        + "&to="
        + from.plus(OrderHistoryGenerator.HISTORY_DAYS + 1).date();
  }

  private JsonNode await(String path, Consumer<Consumer<Answer>> call) throws IOException {
    Answer answer = evening.calls.await(call);
    if (!answer.isSuccess()) {
      throw new IOException(
          "retention cannot be measured: " + path + " answers " + answer.problem());
    }
    return Json.read(answer.body(), JsonNode.class);
  }
}
