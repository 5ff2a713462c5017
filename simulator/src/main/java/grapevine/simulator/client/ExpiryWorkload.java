package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Query;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTransition;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Simulates a customer whose orders are accepted late or never, and a cook who accepts some of
 * them. Several replica managers expire each order at about the same time, but the result must be a
 * single update. An expired order must appear expired to every client, even if the cook's
 * acceptance succeeded.
 */
final class ExpiryWorkload extends Workload {
  private static final long PAUSE_MICROS = 500 * VirtualTimeScheduler.MILLI;
  private static final long EXPIRY_MICROS = 250 * VirtualTimeScheduler.MILLI;
  private static final int LOOKS = 3;

  private final SequentialClient customer = client("eater");
  private final SequentialClient cook = client("cook");
  private final List<Meal> meals = new ArrayList<>();

  private static final class Meal {
    private final ClientWrite placing;
    private final Hash128 hash;
    private boolean isPlaced;
    private boolean isAccepted;
    private boolean isShownExpired;

    Meal(String customer, String key) {
      this.placing = ClientWrite.placing(customer, key, "one soup", Channel.ONLINE);
      this.hash = DerivedIds.callId(customer, key);
    }

    Query<?> question() {
      return new OrderQuery.GetOrder(placing.order().orderId(), placing.order().owner());
    }
  }

  ExpiryWorkload(World world, SeededRandom random, boolean isOneDiskEnough) {
    super(world, random, isOneDiskEnough);
  }

  @Override
  public void begin() {
    customer.after(PAUSE_MICROS, this::place);
  }

  private void place() {
    if (isOver) {
      return;
    }
    underWay++; // also while the customer waits to read the order again
    Meal meal = new Meal(customer.name, customer.name + "-" + meals.size());
    meals.add(meal);
    customer.update(
        new Request(meal.hash, meal.placing::placed),
        isDone -> {
          meal.isPlaced = isDone;
          for (int look = 0; look < LOOKS; look++) {
            customer.after(EXPIRY_MICROS, () -> letExpire(meal));
          }
          if (isDone && customer.random().chance(0.5)) {
            customer.shareToken(cook);
            accept(meal);
          } else {
            readAgain(meal);
          }
        });
  }

  /** Asks one replica manager. Another may have let the order expire already, or do so now. */
  private void letExpire(Meal meal) {
    world.replica(customer.random().pick(world.replicaNames())).expire(meal.placing.callId());
  }

  private void accept(Meal meal) {
    ClientWrite move =
        ClientWrite.moving(
            cook.name,
            "accept " + meal.placing.id(),
            meal.placing.order(),
            OrderTransition.RESTAURANT_ACCEPTS);
    Hash128 hash = DerivedIds.callId(cook.name, "accept " + meal.placing.id());
    cook.update(
        new Request(hash, move::commanded),
        isDone -> {
          meal.isAccepted = isDone;
          cook.shareToken(customer);
          readAgain(meal);
        });
  }

  private void readAgain(Meal meal) {
    Runnable next =
        () -> {
          underWay--;
          begin();
        };
    customer.after(
        EXPIRY_MICROS, () -> customer.check(meal.question(), found -> require(meal, found), next));
  }

  /** Checks that an answer has everything known before, and a status that matches its events. */
  private static void require(Meal meal, Answer answer) {
    if (!(answer instanceof OrderQuery.FoundOrder found)) {
      requireThat(!meal.isPlaced, meal, answer);
      return;
    }
    List<String> events = found.order().events().stream().map(Order.Event::status).toList();
    OrderStatus joined =
        events.stream().map(OrderStatus::valueOf).reduce(OrderStatus.PLACED, OrderStatus::join);
    boolean isExpired = found.exactStatus() == OrderStatus.EXPIRED;
    requireThat(found.exactStatus() == joined, meal, answer);
    requireThat(events.stream().distinct().count() == events.size(), meal, answer);
    requireThat(!meal.isAccepted || events.contains("ACCEPTED"), meal, answer);
    requireThat(!meal.isShownExpired || isExpired, meal, answer);
    meal.isShownExpired = isExpired;
  }

  private static void requireThat(boolean isRight, Meal meal, Answer answer) {
    if (!isRight) {
      throw new InvariantViolated("expiry", meal.placing.id() + " has the wrong answer " + answer);
    }
  }

  @Override
  void readEverything(Runnable whenDone) {
    inTurn(
        meals,
        (meal, next) -> customer.check(meal.question(), found -> require(meal, found), next),
        whenDone);
  }

  @Override
  public void inspect() {
    for (Meal meal : meals) {
      require(meal, finalAnswer(meal.question()));
    }
  }

  @Override
  Map<CoverageMark, Integer> marks() {
    List<Meal> expired = meals.stream().filter(meal -> meal.isShownExpired).toList();
    int accepted = (int) expired.stream().filter(meal -> meal.isAccepted).count();
    return Map.of(
        CoverageMark.ORDER_EXPIRED, expired.size(), CoverageMark.EXPIRED_THOUGH_ACCEPTED, accepted);
  }
}
