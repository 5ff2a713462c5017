package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.PayAtDoor;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.SyncPaymentWithOrder;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.history.ObservedPurchase;
import grapevine.simulator.world.FrontEndMachine;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.SimulatedPaymentProvider;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.World;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A simulated customer who places one order for online payment, and then pays, hesitates, changes
 * their mind or leaves.
 */
final class PayingCustomer {
  private static final long LOOK_MICROS = 120 * VirtualTimeScheduler.MILLI;
  private static final long DITHER_MICROS = 500 * VirtualTimeScheduler.MILLI;
  private static final long PARTITION_MICROS = 450 * VirtualTimeScheduler.MILLI;
  private static final long DELIVERY_PENCE = 150;

  /** Alone it costs less than the provider takes. */
  private static final long MINT_PENCE = 20;

  private final PaymentWorkload workload;
  private final SequentialClient client;
  private final SeededRandom random;
  private final Hash128 hash;
  private final ObservedPurchase purchase;
  private final Habit habit;
  private final boolean isAnnounced;
  private final boolean addsTax;
  private final long deliveryPence;
  private final Set<String> pages = new TreeSet<>();
  private final Map<Long, Long> totalsByPiePrice = new TreeMap<>();

  private PlaceOrder lastSent;

  private enum Habit {
    PAYS,
    PAYS_IN_TWO_TABS,
    PAYS_LATE,
    NEVER_PAYS,
    CHOOSES_THE_DOOR,
    PAYS_AND_CHOOSES_THE_DOOR,
    PAYS_AND_CANCELS,
    CANCELS_WHILE_PAYING
  }

  /**
   * @param isAnnounced whether webhooks are told of the order
   */
  PayingCustomer(String name, PaymentWorkload workload, boolean isAnnounced) {
    this.isAnnounced = isAnnounced;
    this.workload = workload;
    this.client = workload.client(name);
    this.random = client.random();
    this.hash = DerivedIds.callId(name, "pies");
    this.purchase = new ObservedPurchase(DerivedIds.orderId(hash), name);
    this.habit =
        random.chance(workload.mix.plainPayer())
            ? Habit.PAYS
            : random.pick(List.of(Habit.values()));

    this.addsTax = workload.addsTax();
    this.deliveryPence = random.chance(workload.mix.delivery()) ? DELIVERY_PENCE : 0;
  }

  SequentialClient client() {
    return client;
  }

  ObservedPurchase purchase() {
    return purchase;
  }

  /** The ids of the provider's pages that this customer was sent to. */
  Set<String> pages() {
    return pages;
  }

  static String pageOf(String url) {
    return url.substring(url.lastIndexOf('/') + 1);
  }

  boolean isAnnounced() {
    return isAnnounced;
  }

  /**
   * The total when the order was placed. Retries differ only in the pie's price, so that price
   * identifies the attempt that counted.
   */
  long placedPence(Order order) {
    return totalsByPiePrice.get(order.lines().get(0).unitPricePence());
  }

  void place() {
    if (workload.mix.stagesRaces()
        && workload.hasOpened()
        && deliveryPence == 0
        && random.chance(0.7)) {
      placeAcrossPartition();
      return;
    }
    boolean isPriceChanging = random.chance(0.2);
    client.update(
        new Request(
            hash,
            at -> order(PieShop.PIE_PENCE + (isPriceChanging ? 10L * random.between(0, 3) : 0))),
        isDone -> {
          if (isDone && workload.hasOldOrders() && !isPriceChanging) {
            openReleasedPaymentRecord();
          }
          waitForPage(client);
          if (habit == Habit.PAYS_IN_TWO_TABS) {
            workload.later(DITHER_MICROS, () -> waitForPage(workload.beside(client)));
          }
        });
  }

  /** As the outbox of an earlier release did. It has no effect if today's outbox is faster. */
  private void openReleasedPaymentRecord() {
    Operation opening =
        new SyncPaymentWithOrder(
            PaymentWorkload.RESTAURANT, lastSent.checkout(), null, 0, null, workload.nowMillis());
    workload
        .beside(client)
        .force(
            new Request(DerivedIds.callId(client.name, "open"), at -> opening),
            result ->
                workload.reachedIf(
                    result.orElse(null) instanceof ForcedResult.Done,
                    CoverageMark.RELEASED_PAYMENT_RULE));
  }

  /** The first try is stuck behind a partition, while a dearer retry opens the payment page. */
  private void placeAcrossPartition() {
    World world = workload.world;
    FrontEndMachine cutOff = world.frontEnds().get(0);
    world.after(PARTITION_MICROS, world.splitOff(random.pick(world.replicaNames()), cutOff));
    client.sendThrough(cutOff, new Request(hash, at -> order(PieShop.PIE_PENCE - 10)));
    Request retry = new Request(hash, at -> order(PieShop.PIE_PENCE));
    world.after(PARTITION_MICROS / 3, () -> client.sendThrough(world.frontEnds().get(1), retry));
    world.after(PARTITION_MICROS, () -> waitForPage(client));
  }

  private PlaceOrder order(long piePence) {
    List<QuotedLine> lines =
        List.of(Basket.line("pie", "Pie", 2, piePence), Basket.line("mint", "Mint", 1, MINT_PENCE));
    FulfilmentType service =
        deliveryPence == 0 ? FulfilmentType.COLLECTION : FulfilmentType.DELIVERY;
    PlaceOrder order =
        new Basket(PaymentWorkload.RESTAURANT, "The Pie Shop", service, lines, deliveryPence)
            .online(
                purchase.orderId(),
                client.name,
                hash,
                workload.nowMillis(),
                isAnnounced,
                addsTax,
                workload.hasOldOrders());
    purchase.offered(order.totalPence());
    totalsByPiePrice.put(piePence, order.totalPence());
    lastSent = order;
    return order;
  }

  private void waitForPage(SequentialClient tab) {
    if (workload.isClosed()) {
      return;
    }
    tab.ask(
        new OrderQuery.GetOrder(purchase.orderId(), client.name),
        answer -> {
          if (answer.orElse(null) instanceof OrderQuery.FoundOrder found) {
            see(tab, found);
          } else if (!workload.isOver) {
            tab.after(3 * LOOK_MICROS, () -> waitForPage(tab));
          }
        });
  }

  private void see(SequentialClient tab, OrderQuery.FoundOrder found) {
    if (found.exactStatus() != OrderStatus.AWAITING_PAYMENT) {
      return;
    }
    String url = found.order().payment().url();
    if (url != null) {
      String page = pageOf(url);
      pages.add(page);
      act(tab, page);
    } else if (habit == Habit.CHOOSES_THE_DOOR && random.chance(0.3)) {
      chooseTheDoor();
    } else {
      tab.after(LOOK_MICROS, () -> waitForPage(tab));
    }
  }

  private void act(SequentialClient tab, String page) {
    switch (habit) {
      case PAYS, PAYS_IN_TWO_TABS -> pay(tab, page, LOOK_MICROS);
      case PAYS_LATE ->
          pay(
              tab,
              page,
              Math.min(4 * DITHER_MICROS, workload.microsOf(CheckoutParameters.PAY_MILLIS_MAX)));
      case NEVER_PAYS -> {}
      case CHOOSES_THE_DOOR -> chooseTheDoor();
      case PAYS_AND_CHOOSES_THE_DOOR -> {
        pay(tab, page, LOOK_MICROS);
        workload.later(random.chance(0.5) ? LOOK_MICROS : 2 * DITHER_MICROS, this::chooseTheDoor);
      }
      case PAYS_AND_CANCELS -> {
        pay(tab, page, LOOK_MICROS);
        workload.later(DITHER_MICROS, this::cancel);
      }
      case CANCELS_WHILE_PAYING -> {
        pay(tab, page, LOOK_MICROS);
        workload.later(LOOK_MICROS, this::cancel);
      }
    }
  }

  private void pay(SequentialClient tab, String page, long meanMicros) {
    workload.later(
        meanMicros,
        () -> {
          SimulatedPaymentProvider provider = workload.provider();
          boolean isAtOnce = random.chance(workload.mix.localMethod());
          if (!(isAtOnce ? provider.model().payAtOnce(page) : provider.pay(page))) {
            workload.reached(CoverageMark.PAGE_WAS_CLOSED);
          } else if (random.chance(0.6)) {
            // The customer comes back from the provider's page.
            workload.askProvider(tab, purchase.orderId(), "return to " + page, isDone -> {});
          }
        });
  }

  private void chooseTheDoor() {
    purchase.choseTheDoor();
    workload
        .beside(client)
        .update(
            new Request(
                DerivedIds.callId(client.name, "door"),
                at -> new PayAtDoor(purchase.orderId(), PaymentMethod.CASH, workload.nowMillis())),
            isDone -> {});
  }

  /** The front end has allowed it on what the customer saw last, which may be old by now. */
  private void cancel() {
    workload.move(workload.beside(client), purchase, OrderTransition.CUSTOMER_CANCELS, () -> {});
  }
}
