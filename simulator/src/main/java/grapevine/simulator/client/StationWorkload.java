package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.Cooking;
import grapevine.ordering.orders.MarkDishes;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.orders.WholeOrders;
import grapevine.ordering.state.CommittedState;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.world.ReplicaMachine;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * An evening with three stations, to test invariant 41. Two waiters place orders, and add and
 * remove dishes. Each station cooks what its screen shows, and its taps may wait while it is
 * offline. The pass sends plates back, and sometimes declares an order ready. {@link Stove} judges
 * the result.
 */
@NullMarked
final class StationWorkload extends Workload {
  private static final String RESTAURANT = "three-stations";
  private static final String CUSTOMER = "caller";
  private static final List<String> STATIONS = List.of("grill", "fryer", "bar");
  private static final long PAUSE_MICROS = 100 * VirtualTimeScheduler.MILLI;
  private static final long WAITER_MICROS = 400 * VirtualTimeScheduler.MILLI;
  private static final long ORDER_MICROS = VirtualTimeScheduler.SECOND;

  /** Long enough for the others to add a dish, or to send one back, while a tap waits. */
  private static final long OFFLINE_MICROS = 800 * VirtualTimeScheduler.MILLI;

  private static final int LATELY = 2;
  private static final int LINES_MAX = 6;

  /** A healed cluster needs one look to make an order ready, and a few more to gossip that. */
  private static final int LAST_LOOKS_MAX = 40;

  private final Stove stove = new Stove();
  private final List<Device> stations = STATIONS.stream().map(Device::new).toList();
  private final List<Device> waiters = List.of(new Device("waiter 1"), new Device("waiter 2"));
  private final Device pass = new Device("pass");
  private final List<String> orders = new ArrayList<>();
  private final Map<CoverageMark, Integer> reached = new EnumMap<>(CoverageMark.class);
  private int serial;

  /**
   * @param steps what the screen shows until the tap is sent
   * @param update what a front end makes of the tap, when it has read the order
   */
  private record Tap(
      String orderId,
      Hash128 key,
      Map<String, Integer> steps,
      Function<Order, Optional<? extends Operation>> update) {}

  /** A tablet with its queue of taps. */
  private final class Device {
    private final SequentialClient client;
    private final ArrayDeque<Tap> taps = new ArrayDeque<>();

    /** By order and dish, the highest step that this device has read or stored. */
    private final Map<String, Integer> highest = new TreeMap<>();

    private long offlineUntilMicros;

    Device(String name) {
      this.client = client(name);
    }

    void look(String orderId, Consumer<Order> action, Runnable then) {
      client.check(
          new OrderQuery.GetOrder(orderId, CUSTOMER),
          answer -> {
            if (answer instanceof OrderQuery.FoundOrder found) {
              stove.requireWholeIfReady(found.order(), false);
              requireRisingSteps(found.order());
              reach(
                  CoverageMark.READY_ORDER_REOPENED, Cooking.of(found.order()).reopened() != null);
              action.accept(found.order());
            }
          },
          then);
    }

    private void requireRisingSteps(Order order) {
      for (Stove.Dish dish : Stove.dishesOf(order)) {
        int step = remember(order.id(), dish.name(), dish.step());
        if (dish.step() < step) {
          throw new InvariantViolated(
              "steps-rise", client.name + " reads " + dish + " after step " + step);
        }
      }
    }

    private int remember(String orderId, String dish, int step) {
      return highest.merge(orderId + " " + dish, step, Math::max);
    }

    /** Its taps wait for a while, so that they arrive after what they have not seen. */
    void goOffline() {
      offlineUntilMicros = world.timeline().nowMicros() + random.around(OFFLINE_MICROS);
    }

    boolean isOffline() {
      return world.timeline().nowMicros() < offlineUntilMicros;
    }

    /** The order's dishes, with the taps that wait. */
    List<Stove.Dish> dishesOf(Order order) {
      List<Stove.Dish> dishes = new ArrayList<>();
      for (Stove.Dish dish : Stove.dishesOf(order)) {
        int step =
            taps.stream()
                .filter(tap -> tap.orderId.equals(order.id()))
                .mapToInt(tap -> tap.steps.getOrDefault(dish.name(), 0))
                .reduce(dish.step(), Math::max);
        dishes.add(new Stove.Dish(dish.itemId(), dish.name(), step));
      }
      return dishes;
    }

    void sendBack(Order order, Stove.Dish dish) {
      stove.sendBack(dish);
      reach(CoverageMark.DISH_SENT_BACK, true);
      mark(order, new TreeMap<>(Map.of(dish.name(), dish.step() + 1)));
    }

    void mark(Order order, SortedMap<String, Integer> steps) {
      taps.add(
          new Tap(
              order.id(), newKey(), steps, now -> Cooking.mark(now, steps, client.nowMillis())));
    }

    /** Sends the taps in their order, until one fails. That one stays, with its key. */
    void send(Runnable then) {
      Tap tap = taps.peek();
      if (tap == null) {
        then.run();
        return;
      }
      Consumer<Boolean> next =
          isDone -> {
            if (isDone) {
              taps.remove();
              send(then);
            } else {
              then.run();
            }
          };
      client.ask(
          new OrderQuery.GetOrder(tap.orderId, CUSTOMER),
          answer -> {
            if (answer.orElse(null) instanceof OrderQuery.FoundOrder found) {
              tap.update
                  .apply(found.order())
                  .ifPresentOrElse(update -> store(tap.key, update, next), () -> next.accept(true));
            } else {
              next.accept(false);
            }
          });
    }

    private void store(Hash128 key, Operation update, Consumer<Boolean> whenDone) {
      client.update(
          new Request(key, at -> update),
          isDone -> {
            if (isDone && update instanceof MarkDishes mark) {
              mark.steps().forEach((dish, step) -> remember(mark.orderId(), dish, step));
            }
            whenDone.accept(isDone);
          });
    }
  }

  StationWorkload(World world, SeededRandom random, boolean isOneDiskEnough) {
    super(world, random, isOneDiskEnough);
  }

  @Override
  public void begin() {
    stations.forEach(station -> repeat(station, PAUSE_MICROS, order -> cook(station, order)));
    waiters.forEach(waiter -> repeat(waiter, WAITER_MICROS, order -> change(waiter, order)));
    repeat(pass, PAUSE_MICROS, this::pack);
    place();
    announce();
  }

  /** Looks at a recent order again and again. Now and then, the device is offline for a while. */
  private void repeat(Device device, long pauseMicros, Consumer<Order> action) {
    Runnable again = () -> repeat(device, pauseMicros, action);
    device.client.after(
        pauseMicros,
        () -> {
          if (isOver) {
            return;
          }
          if (orders.isEmpty()) {
            again.run();
            return;
          }
          String orderId =
              random.pick(orders.subList(Math.max(0, orders.size() - LATELY), orders.size()));
          if (random.chance(0.03)) {
            device.goOffline();
          }
          device.look(
              orderId,
              action,
              () -> {
                if (device.isOffline()) {
                  again.run();
                } else {
                  device.send(again);
                }
              });
        });
  }

  private void place() {
    if (isOver) {
      return;
    }
    Runnable again = () -> world.after(random.around(ORDER_MICROS), this::place);
    if (world.readAll(CommittedState::level).noneMatch(level -> level >= FeatureLevel.STATIONS)) {
      again.run();
      return;
    }
    Hash128 key = newKey();
    String orderId = DerivedIds.orderId(key);
    Basket basket =
        new Basket(RESTAURANT, "Grill", FulfilmentType.COLLECTION, List.of(newLine(), newLine()));
    Basket.Extras byTelephone = new Basket.Extras(0, null, null, null, null, null, null, true);
    client("telephone " + serial)
        .update(
            new Request(key, at -> basket.order(orderId, CUSTOMER, key, at, byTelephone)),
            () -> orders.add(orderId),
            again);
  }

  /** What the job of a real replica manager does. */
  private void announce() {
    if (!isOver) {
      announceAt(random.pick(world.replicaNames()));
      world.after(random.around(PAUSE_MICROS), this::announce);
    }
  }

  private void announceAt(String name) {
    ReplicaMachine replica = world.replica(name);
    replica.read(WholeOrders::announcements).orElse(List.of()).forEach(replica::make);
  }

  private void cook(Device station, Order order) {
    SortedMap<String, Integer> steps = new TreeMap<>();
    for (Stove.Dish dish : station.dishesOf(order)) {
      int step = dish.step();
      if (!dish.itemId().startsWith(station.client.name)) {
        continue;
      }
      if (Cooking.isDone(step)) {
        // A remake is likelier while the pass's "Ready" waits, which must not hide it.
        if (!isOver && random.chance(pass.isOffline() ? 0.3 : 0.03)) {
          station.sendBack(order, dish);
        }
      } else if (isOver || random.chance(0.3)) {
        stove.cook(dish);
        steps.put(dish.name(), Math.max(Cooking.DONE, step + 1));
      } else if (step == 0) {
        steps.put(dish.name(), Cooking.STARTED);
      }
    }
    if (!steps.isEmpty()) {
      station.mark(order, steps);
    }
  }

  private void pack(Order order) {
    if (!pass.taps.isEmpty()) {
      return;
    }
    List<Stove.Dish> dishes = pass.dishesOf(order);
    Stove.Dish dish = random.pick(dishes);
    if (Cooking.isDone(dish.step()) && random.chance(0.1)) {
      pass.sendBack(order, dish);
    } else if (order.status().equals("PREPARING") && random.chance(0.2)) {
      stove.waive(dishes);
      pass.goOffline();
      Map<String, Integer> seen = new TreeMap<>();
      dishes.forEach(each -> seen.put(each.name(), each.step()));
      long at = pass.client.nowMillis();
      pass.taps.add(
          new Tap(
              order.id(),
              newKey(),
              Map.of(),
              now -> Optional.of(Cooking.declareReady(now, order.amendmentIds(), seen, at))));
    }
  }

  /** The first line is never removed, so that every order has food. */
  private void change(Device waiter, Order order) {
    Hash128 key = newKey();
    long at = waiter.client.nowMillis();
    int lines = order.lines().size();
    if (lines >= LINES_MAX || !waiter.taps.isEmpty() || random.chance(0.4)) {
      return;
    }
    Operation update =
        random.chance(0.75)
            ? new AmendOrder(
                order.id(),
                RESTAURANT,
                key.hex(),
                order.amendments().size() + 1,
                List.of(newLine()),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                at,
                null,
                null,
                null,
                FeatureLevel.RULES_OF_CHANGES,
                null)
            : new RemoveOrderItems(
                order.id(),
                List.of(new RemoveOrderItems.RemainingQuantity(lines - 1, 0)),
                "Sold out",
                at,
                null,
                null,
                order.amendmentIds(),
                null,
                FeatureLevel.RULES_OF_CHANGES);
    waiter.taps.add(new Tap(order.id(), key, Map.of(), now -> Optional.of(update)));
  }

  private QuotedLine newLine() {
    String dish = newDish();
    return random.chance(0.3) ? Basket.deal(dish, newDish(), 900) : Basket.line(dish, dish, 1, 500);
  }

  private String newDish() {
    return random.pick(STATIONS) + "-" + ++serial;
  }

  private Hash128 newKey() {
    return DerivedIds.callId(RESTAURANT, "key " + ++serial);
  }

  private void reach(CoverageMark mark, boolean isReached) {
    reached.merge(mark, isReached ? 1 : 0, Integer::sum);
  }

  /** All devices are back. They send their taps, and the stations cook what is left. */
  @Override
  void readEverything(Runnable whenDone) {
    List<Device> all = new ArrayList<>(waiters);
    all.add(pass);
    all.addAll(stations);
    Runnable finishAll =
        () -> inTurn(orders, (order, next) -> finish(order, LAST_LOOKS_MAX, next), whenDone);
    inTurn(all, Device::send, finishAll);
  }

  private void finish(String orderId, int looksLeft, Runnable then) {
    boolean isReady =
        world.replicaNames().stream()
            .allMatch(name -> isReady(answerOf(name, new OrderQuery.GetOrder(orderId, CUSTOMER))));
    if (isReady) {
      then.run();
      return;
    }
    if (looksLeft == 0) {
      throw new InvariantViolated("ready-when-whole", orderId + " never becomes ready");
    }
    world.replicaNames().forEach(this::announceAt);
    underWay++;
    Runnable again =
        () ->
            world.after(
                PAUSE_MICROS,
                () -> {
                  finish(orderId, looksLeft - 1, then);
                  underWay--;
                });
    inTurn(
        stations,
        (station, next) ->
            station.look(orderId, order -> cook(station, order), () -> station.send(next)),
        again);
  }

  private static boolean isReady(Answer answer) {
    return answer instanceof OrderQuery.FoundOrder found && found.order().status().equals("READY");
  }

  @Override
  public void inspect() {
    for (String orderId : orders) {
      Answer answer = finalAnswer(new OrderQuery.GetOrder(orderId, CUSTOMER));
      Order order = ((OrderQuery.FoundOrder) answer).order();
      stove.requireWholeIfReady(order, true);
      reach(CoverageMark.ORDER_MADE_WHOLE, isReady(answer));
    }
  }

  @Override
  Map<CoverageMark, Integer> marks() {
    return reached;
  }
}
