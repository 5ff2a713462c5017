package grapevine.simulator.client;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.ActionPerformer;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.payments.RefreshPayment;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.PaymentPerformer;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.Reconciler;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListRange;
import grapevine.ordering.state.WorkListEntry;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.check.Mark;
import grapevine.simulator.check.ProviderCall;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.history.MoneyChecker;
import grapevine.simulator.history.Purchase;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.Outboxes;
import grapevine.simulator.world.SimulatedProvider;
import grapevine.simulator.world.Timeline;
import grapevine.simulator.world.WallClock;
import grapevine.simulator.world.World;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Generates load for invariants 34 and 35. Customers pay online, two cooks work, and an owner issues refunds, while the real outboxes call a {@link SimulatedProvider}. At the end, the cooks finish every order, and the clock is fast-forwarded until no work is left. {@link MoneyChecker} checks each order. */
public final class PaymentWorkload extends Workload {
  static final String RESTAURANT = "pie-shop";
  static final int ORDERS_MAX = 10;

  private static final long ORDER_MICROS = 700 * Timeline.MILLI;
  private static final long WEATHER_MICROS = 400 * Timeline.MILLI;
  private static final long WEBHOOK_MICROS = 40 * Timeline.MILLI;
  private static final long MINUTE_MILLIS = 60_000;

  private final WallClock clock;
  private final SimulatedProvider provider;
  private final Outboxes outboxes;
  private final Map<Mark, Integer> marks = new EnumMap<>(Mark.class);
  // By order id.
  private final Map<String, PayingCustomer> customers = new LinkedHashMap<>();
  private final Till till = new Till(this);
  private final Inboxes inboxes = new Inboxes(this);
  private final Set<Purchase> cooked = new LinkedHashSet<>();
  private int clients;
  private boolean isClosed;

  /**
   * @param calls gets each call of the provider as it leaves a replica manager
   * @param tries gets the task of each try as it begins
   */
  public PaymentWorkload(
      World world,
      WallClock clock,
      Consumer<ProviderCall> calls,
      Consumer<Task> tries,
      Dice dice,
      boolean isOneDiskEnough) {
    this(
        world,
        clock,
        new SimulatedProvider(clock, dice.fork("provider")),
        calls,
        tries,
        dice,
        isOneDiskEnough);
  }

  private PaymentWorkload(
      World world,
      WallClock clock,
      SimulatedProvider provider,
      Consumer<ProviderCall> calls,
      Consumer<Task> tries,
      Dice dice,
      boolean isOneDiskEnough) {
    super(world, dice, isOneDiskEnough);
    this.clock = clock;
    this.provider = provider;
    this.outboxes =
        new Outboxes(world, clock, provider, this::performers, calls, tries, this::reached);
  }

  private Map<Task.Kind, ActionPerformer> performers(PaymentProvider called) {
    return Map.of(
        Task.Kind.PAYMENT,
        new PaymentPerformer(called),
        Task.Kind.RECONCILIATION,
        new Reconciler(called),
        Task.Kind.WEBHOOK,
        till,
        Task.Kind.MAIL,
        inboxes,
        Task.Kind.PUSH,
        inboxes);
  }

  @Override
  public void begin() {
    reached(Mark.PAYMENT_RUN);
    clock.follow(world.timeline());
    provider.serve(world, this::changed, this::reached);
    work();
    new RefundingOwner("owner", this).look();
    waitForLevel();
  }

  /**
   * The same people in a cluster that was just restored from a backup. The owner asks again for the
   * refunds that it has forgotten. When the result is idle, {@link #goOn} starts its outboxes.
   */
  public PaymentWorkload restoredIn(World next) {
    PaymentWorkload again =
        new PaymentWorkload(
            next, clock, provider, call -> {}, task -> {}, dice.fork("restored"), true);
    again.customers.putAll(customers);
    clock.follow(next.timeline());
    if (dice.chance(0.5)) {
      provider.passADay();
    }
    provider.serve(next, again::changed, again::reached);
    provider.heal();
    customers
        .values()
        .forEach(customer -> new AfterRestore(again).refundAgain(customer.purchase()));
    return again;
  }

  public void goOn() {
    work();
    customers.values().forEach(customer -> new AfterRestore(this).payAgain(customer.purchase()));
  }

  /** What keeps the cluster from resting; empty if there is nothing. */
  public Optional<String> unrest() {
    if (!isIdle() || !provider.isIdle()) {
      return Optional.of("calls are under way, or " + openWork());
    }
    return openWork();
  }

  /** Everybody goes home, and the outboxes stop. */
  public void close() {
    isClosed = true;
    outboxes.stop();
  }

  @Override
  public void inspect() {
    for (PayingCustomer customer : customers.values()) {
      Purchase purchase = customer.purchase();
      for (String page : customer.pages()) {
        if (provider.model().pay(page)) {
          throw new InvariantViolated(
              "paid-without-food", page + " of " + purchase.orderId() + " is still open");
        }
      }
      if (finalAnswer(new OrderQuery.GetOrder(purchase.orderId(), purchase.customerId()))
          instanceof OrderQuery.FoundOrder found) {
        checker(purchase).checkAtRest(found.order(), found.exactStatus());
        countEnding(purchase, found);
        if (customer.isAnnounced()) {
          till.requireHeard(found.order());
          inboxes.requireHeard(purchase.customerId(), found);
        }
      } else if (!provider.model().statementsOf(purchase.orderId()).isEmpty()) {
        throw new InvariantViolated(
            "paid-without-food", purchase.orderId() + " has a page, and is lost");
      }
    }
  }

  @Override
  public Map<Mark, Integer> marks() {
    return marks;
  }

  SimulatedProvider provider() {
    return provider;
  }

  Purchase purchase(String orderId) {
    return customers.get(orderId).purchase();
  }

  MoneyChecker checker(Purchase purchase) {
    return new MoneyChecker(purchase, provider.model().statementsOf(purchase.orderId()));
  }

  /** Those that a cook has called ready. */
  List<Purchase> cooked() {
    return List.copyOf(cooked);
  }

  boolean isClosed() {
    return isClosed;
  }

  long nowMillis() {
    return clock.nowMillis();
  }

  long microsOf(long millis) {
    return clock.microsOf(millis);
  }

  void reached(Mark mark) {
    marks.merge(mark, 1, Integer::sum);
  }

  /** A client who knows what this one knows now, and need not wait for it. */
  SequentialClient beside(SequentialClient first) {
    SequentialClient second =
        new SequentialClient(first.name, this, dice.fork("client " + clients++));
    first.shareToken(second);
    return second;
  }

  /** The cluster is not at rest before this has happened. */
  void later(long meanMicros, Runnable action) {
    underWay++;
    world.after(
        dice.around(meanMicros),
        () -> {
          underWay--;
          action.run();
        });
  }

  /**
   * @param paidOnline as in {@link OrderCommand}
   */
  void move(
      SequentialClient who, Purchase purchase, OrderTransition move, Boolean paidOnline, Runnable then) {
    if (move == OrderTransition.KITCHEN_IS_DONE) {
      cooked.add(purchase);
    }
    who.update(
        new Request(
            DerivedIds.callId(who.name, move + " " + purchase.orderId()),
            at ->
                new OrderCommand(
                    purchase.orderId(),
                    purchase.customerId(),
                    move.actor(),
                    move.command(),
                    null,
                    nowMillis(),
                    null,
                    null,
                    null,
                    paidOnline)),
        isDone -> then.run());
  }

  void letExpire(String orderId) {
    world
        .replica(dice.pick(world.replicaNames()))
        .expire(DerivedIds.callIdOf(orderId).orElseThrow());
  }

  /**
   * @param key the same key is the same question
   */
  void askProvider(SequentialClient who, String orderId, String key, Consumer<Boolean> whenDone) {
    who.force(
        new Request(
            DerivedIds.callId(orderId, key), at -> new RefreshPayment(orderId, nowMillis())),
        result -> whenDone.accept(result.isPresent()));
  }

  private void work() {
    outboxes.begin();
    changeTheWeather();
    new CollectingCook("cook 1", this).look();
    new CollectingCook("cook 2", this).look();
  }

  /** A replica manager that has not heard of the feature level shows no order's payment. */
  private void waitForLevel() {
    if (world.isKnownToAll(FeatureLevel.SIXTH)) {
      // Each event is one more action, which costs time.
      if (dice.chance(0.3)) {
        till.register();
        inboxes.switchMailOn();
      }
      letCustomerIn();
    } else if (!isOver) {
      world.after(WEBHOOK_MICROS, this::waitForLevel);
    }
  }

  private void letCustomerIn() {
    if (isOver || customers.size() == ORDERS_MAX) {
      return;
    }
    PayingCustomer customer =
        new PayingCustomer("payer " + customers.size(), this, till.isRegistered());
    customers.put(customer.purchase().orderId(), customer);
    inboxes.open(customer.client(), customer::place);
    world.after(dice.around(ORDER_MICROS), this::letCustomerIn);
  }

  /** Something has changed at the provider. Its webhook can be lost, late or repeated. */
  private void changed(String orderId, boolean isRetried) {
    checker(purchase(orderId)).check();
    String event = "event " + clients++;
    if (!isRetried && dice.chance(0.3)) {
      reached(Mark.WEBHOOK_LOST);
      return;
    }
    later(WEBHOOK_MICROS, () -> deliver(orderId, event, isRetried));
    if (dice.chance(0.2)) {
      reached(Mark.WEBHOOK_REPEATED);
      String key = dice.chance(0.5) ? event : event + " again";
      later(10 * WEBHOOK_MICROS, () -> deliver(orderId, key, false));
    }
  }

  private void deliver(String orderId, String event, boolean isRetried) {
    askProvider(
        client("webhook " + clients++),
        orderId,
        event,
        isDone -> {
          if (isRetried && !isDone) {
            later(5 * WEBHOOK_MICROS, () -> deliver(orderId, event, true));
          }
        });
  }

  /** Lets clocks go wrong, and time jump. After the end it only hurries time. */
  private void changeTheWeather() {
    if (isClosed) {
      return;
    }
    if (isOver) {
      provider.heal();
      clock.setAllRight();
    } else if (dice.chance(0.1)) {
      reached(Mark.CLOCK_WENT_WRONG);
      long errorMillis = dice.pick(List.of(1, 1, 20)) * MINUTE_MILLIS;
      clock.setWrong(dice.pick(world.replicaNames()), dice.between(-errorMillis, errorMillis));
    }
    if (dice.chance(isOver ? 0.2 : 0.02)) {
      reached(Mark.KEYS_FORGOTTEN);
      provider.passADay();
    } else if (dice.chance(isOver ? 1 : 0.03)) {
      clock.jump(20 * MINUTE_MILLIS);
    }
    world.after(WEATHER_MICROS, this::changeTheWeather);
  }

  private Optional<String> openWork() {
    return world.replicaNames().stream()
        .flatMap(
            replica ->
                world
                    .replica(replica)
                    .read(PaymentWorkload::openWork)
                    .orElse(Optional.of(replica + " is down"))
                    .stream())
        .findFirst();
  }

  private static Optional<String> openWork(CommittedState state) throws CommittedState.Outdated {
    for (long list : List.of(IndexKeys.ofWantedActions(), IndexKeys.ofTakenActions())) {
      for (WorkListEntry listing : state.listed(ListRange.all(list), Integer.MAX_VALUE)) {
        Action action = state.fact(listing, Action.class);
        // The comparison is wanted again every day.
        if (action.task().kind() != Task.Kind.RECONCILIATION) {
          return Optional.of(action + " does not end");
        }
      }
    }
    for (long list :
        List.of(
            IndexKeys.ofBooksBehind(),
            IndexKeys.ofUnannounced(),
            IndexKeys.ofRestaurant(RESTAURANT))) {
      List<WorkListEntry> listed = state.listed(ListRange.all(list), 1);
      if (!listed.isEmpty()) {
        return Optional.of(listed.get(0).orderId() + " stays listed");
      }
    }
    return Optional.empty();
  }

  private void countEnding(Purchase purchase, OrderQuery.FoundOrder found) {
    OrderPayment payment = found.order().payment();
    boolean isCompleted = found.exactStatus() == OrderStatus.COMPLETED;
    boolean wasPaid =
        provider.model().statementsOf(purchase.orderId()).stream()
            .anyMatch(page -> page.paymentId() != null);
    boolean isTaken = payment.online() == OrderPayment.Online.TAKEN;
    reachedIf(isCompleted && isTaken, Mark.PAID_ONLINE);
    reachedIf(isTaken && found.order().wasShortened(), Mark.PAID_AND_SHORTENED);
    reachedIf(wasPaid && !isTaken, Mark.HOLD_RELEASED);
    reachedIf(wasPaid && found.order().isHidden(), Mark.HELD_AFTER_THE_END);
    reachedIf(wasPaid && payment.method() != PaymentMethod.ONLINE, Mark.DOOR_BEAT_A_HOLD);
    reachedIf(
        found.order().isHidden() && found.exactStatus() == OrderStatus.EXPIRED, Mark.ENDED_UNPAID);
    reachedIf(
        isCompleted && payment.method() == PaymentMethod.ONLINE && !isTaken,
        Mark.COOKED_AFTER_RELEASE);
    reachedIf(
        isCompleted && checker(purchase).unpaidPence(found.order()) > 0, Mark.FOOD_WITHOUT_MONEY);
    for (OrderPayment.Refunded refund : payment.refunds()) {
      reachedIf(refund.automatic(), Mark.REFUNDED_BY_ITSELF);
      reachedIf(refund.state() == Refund.State.FAILED, Mark.REFUND_OWED);
    }
  }

  private void reachedIf(boolean isReached, Mark mark) {
    if (isReached) {
      reached(mark);
    }
  }
}
