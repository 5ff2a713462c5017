package grapevine.benchmark.evening;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.benchmark.evening.RetryingCalls.Answer;
import grapevine.benchmark.evening.SyntheticCountry.Meal;
import grapevine.benchmark.evening.SyntheticCountry.Restaurant;
import grapevine.benchmark.load.LatencyHistogram;
import grapevine.common.Json;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.OrderStatus;
import java.net.URI;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Takes one order from browsing to delivery. The kitchen accepts the order only after its event
 * stream has shown it. Each step of an order carries the causal token of the previous step, as if
 * customer, kitchen and courier had shared the token.
 *
 * <p>A customer who pays online behaves like the web page: waits for the payment URL on the stream,
 * closes the stream, pays, returns, and asks for the result. For an order paid online, the latency
 * until the kitchen sees it is measured from the payment.
 */
final class OrderLifecycle implements LiveOrderList.Listener {
  static final DeliverTo DOOR = new DeliverTo("A. Customer", "1 High Street", null, "07700900123");
  private static final int PHONE_NUMBERS = 1_000_000;
  private static final long STEP_MILLIS = 500;
  private static final long OFFERED_MILLIS = 1_500;
  private static final long PAYING_MILLIS = 1_000;
  private static final long UNSEEN_MILLIS_MAX = 12_000;

  final String id;
  final UserDevice customer;
  final String courierId;
  final Restaurant restaurant;
  final boolean isOnline;
  final ExpectedWebhooks expectedWebhooks;
  EventStreamClient following;
  private final EveningBenchmark evening;
  private final StepStatistics statistics;
  private final OrderStep last;
  private final UserDevice owner;
  private final UserDevice courier;
  private final Map<OrderStatus, Long> sentNanos = new EnumMap<>(OrderStatus.class);
  private OrderStep acknowledged;
  private OrderStep sent;
  private String token;
  private long totalPence;
  private long placedNanos;
  private long confirmedTryNanos;
  private long kitchenSawNanos;
  private boolean isPageLate;
  private boolean hasPage;
  private boolean hasPaid;
  private boolean isSeenByKitchen;
  private boolean isOver;

  /**
   * @param name unique among all runs in this data directory
   * @param last the step after which the order is left alone
   */
  OrderLifecycle(
      EveningBenchmark evening,
      StepStatistics statistics,
      String name,
      Meal meal,
      OrderStep last,
      boolean isOnline) {
    this.isOnline = isOnline;
    restaurant = meal.restaurant();
    expectedWebhooks = new ExpectedWebhooks(statistics);
    this.evening = evening;
    this.statistics = statistics;
    this.last = last;
    id = SyntheticCountry.orderId(name);
    courierId = meal.courier().account().id();
    customer = evening.subscribers.customerOf(name);
    owner = evening.subscribers.of(meal.restaurant().owner());
    courier = evening.subscribers.of(meal.courier().account());
    following = evening.subscribers.follower(customer, id, this);
  }

  void begin(Meal meal) {
    statistics.orders++;
    statistics.running++;
    statistics.online += isOnline ? 1 : 0;
    String basket = basketWithoutEnd(meal);
    String restaurants = "/v1/restaurants?postcode=" + StreamSubscribers.encoded(meal.postcode());
    String menu = "/v1/restaurants/" + meal.restaurant().id() + "/menu";
    String method = isOnline ? ",\"paymentMethod\":\"ONLINE\"" : "";
    Runnable place = () -> take(OrderStep.PLACE, "/v1/orders", basket + method + doorJson());
    Runnable quote =
        () -> post(customer, "/v1/quotes", "quote", basket + "}", timed("quote", place));
    Runnable read = () -> evening.calls.get(customer, menu, timed("menu", quote));
    evening.calls.get(customer, restaurants, timed("restaurants", read));
  }

  /** The last step that a front end has acknowledged; null if the order was not placed. */
  OrderStep acknowledged() {
    return acknowledged;
  }

  /** Whether a step was sent that nobody has acknowledged. It may have happened all the same. */
  boolean isNextStepSent() {
    return sent != acknowledged;
  }

  /** Whether it is an online order for which the stand-in has acknowledged no payment. */
  boolean isUnpaid() {
    return isOnline && !hasPaid && !isSeenByKitchen;
  }

  /** As the answer to placing it has said. */
  long totalPence() {
    return totalPence;
  }

  /** Takes no more steps. */
  void giveUp(String why) {
    if (!isOver) {
      statistics.failed(why);
      end();
    }
  }

  void shownToKitchen() {
    if (!isSeenByKitchen) {
      isSeenByKitchen = true;
      if (!sentNanos.containsKey(OrderStatus.PLACED)) {
        wrong("the kitchen sees " + id + " before it is paid");
        giveUp("seen before it was paid");
        return;
      }
      statistics.kitchens.recordSince(sentNanos.get(OrderStatus.PLACED));
      kitchenSawNanos = System.nanoTime();
      if (acknowledged != null) {
        countIfInTime();
        goOn();
      }
    }
  }

  /** A courier's screen shows the offer, or a change of it. */
  void offered(OrderStatus status) {
    shownTo(statistics.couriers, status);
  }

  @Override
  public void shown(SeenOrder order) {
    shownTo(statistics.customers, order.status());
    shownAgain(order);
  }

  @Override
  public void shownAgain(SeenOrder order) {
    if (order.paymentUrl() != null && !hasPage && !isOver) {
      hasPage = true;
      statistics.pages.recordSince(placedNanos);
      isPageLate =
          millisBetween(confirmedTryNanos, System.nanoTime()) >= StepStatistics.PAGE_MILLIS_MAX;
      following.close();
      evening.loop.after(PAYING_MILLIS, () -> pay(URI.create(order.paymentUrl()).getPath()));
    } else if (order.status().isFinal() && !order.isHeld()) {
      following.close();
    }
  }

  @Override
  public void wrong(String what) {
    evening.findings.wrongEvent(what);
  }

  private void shownTo(LatencyHistogram waits, OrderStatus status) {
    Long sent = sentNanos.get(status);
    if (sent != null) {
      waits.recordSince(sent);
    }
  }

  private void take(OrderStep step, String path, String body) {
    if (isOver) {
      return;
    }
    sent = step;
    if (step == OrderStep.PLACE && isOnline) {
      placedNanos = System.nanoTime();
    } else {
      noteSent(step);
    }
    UserDevice by =
        step == OrderStep.PLACE ? customer : step.by == ActorRole.COURIER ? courier : owner;
    // The customer's key makes the id that Country.orderId has predicted.
    String key = step == OrderStep.PLACE ? step.word : id + step.word;
    Consumer<Answer> timed = timed(step.word, () -> taken(step));
    post(
        by,
        path,
        key,
        body,
        answer -> {
          if (step == OrderStep.PLACE && isOnline && answer.isSuccess()) {
            totalPence = Json.read(answer.body(), JsonNode.class).path("totalPence").asLong();
          }
          timed.accept(answer);
        });
  }

  private void noteSent(OrderStep step) {
    long now = System.nanoTime();
    sentNanos.putIfAbsent(step.status, now);
    expectedWebhooks.sent(step, now);
  }

  private void taken(OrderStep step) {
    acknowledged = step;
    if (step == OrderStep.PLACE) {
      statistics.confirmed++;
      confirmedTryNanos = evening.calls.answeredTryNanos();
      following.open(token);
      if (isSeenByKitchen) {
        countIfInTime();
      }
    }
    if (step == OrderStep.PLACE && isOnline) {
      giveUpUnless(() -> hasPage, "no payment page");
    } else {
      happened(step);
    }
  }

  /** Unlike the latencies, this leaves out the tries that were refused before the confirmation. */
  private void countIfInTime() {
    long sinceNanos = isOnline ? sentNanos.get(OrderStatus.PLACED) : confirmedTryNanos;
    if (!isPageLate
        && millisBetween(sinceNanos, kitchenSawNanos) < StepStatistics.KITCHEN_MILLIS_MAX) {
      statistics.servedInTime++;
    }
  }

  private static long millisBetween(long fromNanos, long toNanos) {
    return TimeUnit.NANOSECONDS.toMillis(toNanos - fromNanos);
  }

  private void pay(String page) {
    noteSent(OrderStep.PLACE);
    evening.calls.postForm(
        evening.atStandIn(),
        page,
        "card=accepted",
        answer -> {
          following = evening.subscribers.follower(customer, id, this);
          if (answer.status() == 303) {
            comeBack();
          } else {
            following.open(token);
            giveUp("pay " + answer.problem());
          }
        });
  }

  private void comeBack() {
    hasPaid = true;
    expectWebhook(OrderStep.PLACE);
    giveUpUnless(() -> isSeenByKitchen, "not seen by the kitchen");
    String path = "/v1/orders/" + id;
    Consumer<Answer> timed = measured("return");
    evening.calls.get(
        customer,
        path,
        token,
        answer -> {
          timed.accept(answer);
          following.open(token);
          if (answer.isSuccess()
              && SeenOrder.allIn(answer.body()).get(0).status() == OrderStatus.AWAITING_PAYMENT) {
            post(customer, path + "/payment/check", "check", "{}", measured("check"));
          }
        });
  }

  private void expectWebhook(OrderStep step) {
    if (evening.hasPayments()) {
      expectedWebhooks.acknowledged(step);
    }
  }

  private void happened(OrderStep step) {
    expectWebhook(step);
    if (isSeenByKitchen) {
      goOn();
    } else {
      giveUpUnless(() -> isSeenByKitchen, "not seen by the kitchen");
    }
  }

  private void giveUpUnless(BooleanSupplier hasCome, String why) {
    evening.loop.after(
        UNSEEN_MILLIS_MAX,
        () -> {
          if (!hasCome.getAsBoolean()) {
            giveUp(why);
          }
        });
  }

  private void goOn() {
    if (isOver) {
      return;
    }
    if (acknowledged == last) {
      statistics.done++;
      end();
      return;
    }
    OrderStep next = acknowledged.next();
    evening.loop.after(
        next == OrderStep.CLAIM ? OFFERED_MILLIS : STEP_MILLIS,
        () -> take(next, "/v1/orders/" + id + "/" + next.word, "{}"));
  }

  private void end() {
    isOver = true;
    statistics.running--;
  }

  private void post(UserDevice by, String path, String key, String body, Consumer<Answer> then) {
    evening.calls.post(by, path, token, key, body, then);
  }

  /** Measures a call, and goes on with its token. */
  private Consumer<Answer> timed(String what, Runnable next) {
    return measured(what)
        .andThen(
            answer -> {
              if (answer.isSuccess()) {
                token = answer.token() == null ? token : answer.token();
                next.run();
              }
            });
  }

  /** Measures a call from now, with all its tries. The order fails if the call does. */
  private Consumer<Answer> measured(String what) {
    long beganNanos = System.nanoTime();
    return answer -> {
      statistics.calls.recordSince(beganNanos);
      if (!answer.isSuccess()) {
        giveUp(what + " " + answer.problem());
      }
    };
  }

  /** The body of the request that places this order. */
  static String orderJson(Meal meal) {
    return basketWithoutEnd(meal) + doorJson();
  }

  /** Customers have different numbers, so the evening runs with a shop's usual limits. */
  private static String doorJson() {
    String phone =
        "07911"
            + Integer.toString(PHONE_NUMBERS + ThreadLocalRandom.current().nextInt(PHONE_NUMBERS))
                .substring(1);
    return ",\"deliverTo\":"
        + Json.text(new DeliverTo(DOOR.name(), DOOR.line1(), null, phone))
        + "}";
  }

  private static String basketWithoutEnd(Meal meal) {
    String lines =
        meal.lines().stream()
            .map(
                line ->
                    "{\"itemId\":\"" + line.itemId() + "\",\"quantity\":" + line.quantity() + "}")
            .collect(Collectors.joining(","));
    return "{\"restaurantId\":\"%s\",\"service\":\"DELIVERY\",\"postcode\":\"%s\",\"tipPence\":%s,\"lines\":[%s]"
        .formatted(meal.restaurant().id(), meal.postcode(), meal.tipPence(), lines);
  }
}
