package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTiming;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.QuarterHour;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.orders.SetSlotCapacity;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Simulates customers who all order for about the same time, at a restaurant that limits its orders
 * per 15-minute slot. Two cooks remove dishes from the same orders. No slot may have more orders
 * than the limit, a removed dish may not reappear, and an order's total must always match its
 * lines.
 */
final class TimeSlotWorkload extends Workload {
  private static final String RESTAURANT = "diner";
  private static final long PAUSE_MICROS = 400 * VirtualTimeScheduler.MILLI;
  private static final long EVENING = QuarterHour.of(1_700_010_000_000L);
  private static final int QUARTERS = 4;
  private static final int LIMIT = 2;
  private static final int ORDERED = 3;
  private static final long PRICE = 500;
  private static final long DISCOUNT = 100;

  private final SequentialClient owner;
  private final List<SequentialClient> customers =
      List.of(client("d1"), client("d2"), client("d3"));
  private final List<SequentialClient> cooks = List.of(client("chef"), client("helper"));
  private final List<Meal> meals = new ArrayList<>();
  // By quarter: the orders whose customers know that they are placed.
  private final TreeMap<Long, Integer> placed = new TreeMap<>();
  private boolean isLimited;
  private int attempts;
  private int refused;
  private int shortened;

  private static final class Meal {
    private final SequentialClient customer;
    private final String orderId;
    // By line: the smallest quantity that certainly counts, and the smallest that anybody sent.
    private final TreeMap<Integer, Integer> certain = new TreeMap<>();
    private final TreeMap<Integer, Integer> sent = new TreeMap<>();
    private boolean isAsked;
    private boolean isCancelled;

    Meal(SequentialClient customer, String orderId) {
      this.customer = customer;
      this.orderId = orderId;
    }

    Query<?> question() {
      return new OrderQuery.GetOrder(orderId, customer.name);
    }
  }

  TimeSlotWorkload(World world, SeededRandom random, boolean isOneDiskEnough) {
    super(world, random, isOneDiskEnough);
    owner = new SequentialClient("diner's owner", this, random.fork("owner"));
  }

  @Override
  public void begin() {
    open();
    customers.forEach(this::think);
    cooks.forEach(cook -> cook(cook, 0));
  }

  /**
   * Waits until an answer shows that the cluster knows orders for later (R26), and sets the limit.
   */
  private void open() {
    if (isOver || isLimited) {
      return;
    }
    QuoteRequest nothing =
        new QuoteRequest("dh1-3le-burger", FulfilmentType.COLLECTION, null, List.of(), null, 0);
    owner.ask(
        new OrderQuery.GetQuote(nothing, owner.nowMillis()),
        answer -> {
          boolean isRaised =
              answer.isPresent() && ((OrderQuery.Quoted) answer.get()).quote().arrival() != null;
          if (isRaised) {
            limit();
          } else {
            owner.after(PAUSE_MICROS, () -> open());
          }
        });
  }

  private void limit() {
    owner.force(
        new Request(
            DerivedIds.callId(owner.name, "limit"), at -> new SetSlotCapacity(RESTAURANT, LIMIT)),
        result -> {
          isLimited = result.isPresent();
          owner.after(PAUSE_MICROS, () -> open());
        });
  }

  private void think(SequentialClient customer) {
    customer.after(PAUSE_MICROS, () -> order(customer));
  }

  private void order(SequentialClient customer) {
    if (isOver) {
      return;
    }
    if (!isLimited) {
      think(customer);
      return;
    }
    Optional<Meal> unwanted =
        meals.stream().filter(meal -> meal.customer == customer && !meal.isAsked).findFirst();
    if (unwanted.isPresent() && customer.random().chance(0.3)) {
      cancel(unwanted.get());
      return;
    }
    Hash128 hash = DerivedIds.callId(customer.name, "meal " + ++attempts);
    long wanted = EVENING + customer.random().between(0, QUARTERS - 1) * QuarterHour.MILLIS;
    // All tries have the same body, as in a front end, because only the first one is decided.
    Operation order = order(hash, customer.name, customer.nowMillis(), wanted);
    customer.force(
        new Request(hash, now -> order),
        result -> {
          if (result.isPresent() && result.get() instanceof ForcedResult.Done) {
            requireRoom(wanted, placed.merge(wanted, 1, Integer::sum));
            meals.add(new Meal(customer, order.orderId()));
          } else if (result.isPresent()) {
            requireFull(result.get());
            refused++;
          }
          think(customer);
        });
  }

  /** The customer, or an operator in this place, cancels while the kitchen may go on cooking. */
  private void cancel(Meal meal) {
    meal.isAsked = true;
    SequentialClient customer = meal.customer;
    OrderTransition move =
        customer.random().chance(0.5)
            ? OrderTransition.CUSTOMER_DECLINES
            : OrderTransition.OPERATOR_CANCELS;
    customer.update(
        command("cancel", meal, move),
        isDone -> {
          meal.isCancelled = isDone;
          think(customer);
        });
  }

  private static Request command(String word, Meal meal, OrderTransition move) {
    return new Request(
        DerivedIds.callId(word, meal.orderId),
        atMillis ->
            new OrderCommand(
                meal.orderId, meal.customer.name, move.actor(), move.command(), null, atMillis));
  }

  private static Operation order(Hash128 hash, String customer, long atMillis, long wanted) {
    OrderTiming timing = new OrderTiming(20, 0, wanted, wanted - QuarterHour.MILLIS);
    Basket.Extras extras = new Basket.Extras(DISCOUNT, null, null, timing, null);
    return new Basket(
            RESTAURANT,
            "The Diner",
            FulfilmentType.COLLECTION,
            List.of(line("soup"), line("bread")))
        .order(DerivedIds.orderId(hash), customer, hash, atMillis, extras);
  }

  private static QuotedLine line(String dish) {
    return Basket.line(dish, dish, ORDERED, PRICE);
  }

  private static void requireRoom(long quarter, int orders) {
    if (orders > LIMIT) {
      throw new InvariantViolated(
          "full-quarter", orders + " orders for " + Rfc3339.ofMillis(quarter));
    }
  }

  private static void requireFull(ForcedResult result) {
    if (!(result instanceof ForcedResult.SlotFull)) {
      throw new InvariantViolated("full-quarter", "an order got " + result);
    }
  }

  /** Both cooks take dishes off the same orders, without waiting for each other. */
  private void cook(SequentialClient cook, int next) {
    if (isOver) {
      return;
    }
    if (next == meals.size()) {
      cook.after(PAUSE_MICROS, () -> cook(cook, next));
      return;
    }
    Meal meal = meals.get(next);
    meal.customer.shareToken(cook);
    int line = cook.random().between(0, 1);
    int left = cook.random().between(0, ORDERED - 1);
    meal.sent.merge(line, left, Math::min);
    cook.update(
        new Request(
            DerivedIds.callId(cook.name, meal.orderId),
            atMillis ->
                new RemoveOrderItems(
                    meal.orderId,
                    List.of(new RemoveOrderItems.RemainingQuantity(line, left)),
                    null,
                    atMillis)),
        isDone -> {
          if (isDone) {
            shortened++;
            meal.certain.merge(line, left, Math::min);
          }
          look(cook, meal, isDone ? Map.of(line, left) : Map.of(), next);
        });
  }

  /** The cook must see the own change, and perhaps that of the other one. */
  private void look(SequentialClient cook, Meal meal, Map<Integer, Integer> own, int next) {
    Request start = command(cook.name + " cooks", meal, OrderTransition.KITCHEN_STARTS);
    cook.check(
        meal.question(),
        found -> require(meal, own, found),
        () -> cook.update(start, isDone -> cook(cook, next + 1)));
  }

  /**
   * @param certain the smallest quantity of each line that this reader must see
   */
  private static void require(Meal meal, Map<Integer, Integer> certain, Answer answer) {
    if (!(answer instanceof OrderQuery.FoundOrder found)) {
      throw new InvariantViolated("lost-order", meal.orderId + " got " + answer);
    }
    Order order = found.order();
    long food = 0;
    for (int i = 0; i < order.lines().size(); i++) {
      QuotedLine line = order.lines().get(i);
      int most = certain.getOrDefault(i, ORDERED);
      int least = meal.sent.getOrDefault(i, ORDERED);
      if (line.quantity() > most || line.quantity() < least) {
        throw new InvariantViolated(
            "wrong-lines", "line " + i + " must have " + least + " to " + most + ": " + order);
      }
      food += line.quantity() * line.unitPricePence();
    }
    long total = food == 0 ? 0 : food - DISCOUNT;
    if (order.subtotalPence() != food || order.totalPence() != total) {
      throw new InvariantViolated("wrong-total", "the lines cost " + food + ": " + order);
    }
  }

  /** Checks an answer after the faults, which must have everything. */
  private static void requireAll(Meal meal, Answer answer) {
    require(meal, meal.certain, answer);
    OrderStatus status = ((OrderQuery.FoundOrder) answer).exactStatus();
    if (meal.isCancelled && !status.isCancelled()) {
      throw new InvariantViolated("cooked-though-cancelled", meal.orderId + " is " + status);
    }
  }

  @Override
  void readEverything(Runnable whenDone) {
    inTurn(
        meals,
        (meal, next) ->
            meal.customer.check(meal.question(), found -> requireAll(meal, found), next),
        whenDone);
  }

  /** Counts also the orders whose customers never got an answer. */
  @Override
  public void inspect() {
    meals.forEach(meal -> requireAll(meal, finalAnswer(meal.question())));
    TreeMap<String, Integer> orders = new TreeMap<>();
    OrderQuery.ListKitchenOrders all =
        new OrderQuery.ListKitchenOrders(RESTAURANT, OPERATOR, false, Query.MAX_LIMIT, null);
    for (Order order : ordersIn(finalAnswer(all))) {
      requireRoom(
          Rfc3339.toMillis(order.wantedAt()), orders.merge(order.wantedAt(), 1, Integer::sum));
    }
  }

  @Override
  Map<CoverageMark, Integer> marks() {
    return Map.of(CoverageMark.QUARTER_FULL, refused, CoverageMark.ORDER_SHORTENED, shortened);
  }
}
