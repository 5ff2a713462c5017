package grapevine.simulator.client;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.accounts.AccountPermissions;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.history.ObservedPurchase;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One kitchen tablet in a {@link PaymentWorkload}. The tablet moves the orders that it sees to
 * their next status, and collects the amount that each order shows as due. Some of the tablet's
 * commands arrive long after the order has changed, as they would after a network partition.
 */
final class SimulatedKitchenTablet {
  private static final long LOOK_MICROS = 250 * VirtualTimeScheduler.MILLI;
  private static final long LATE_MICROS = 600 * VirtualTimeScheduler.MILLI;
  private static final Viewer COOK =
      new Viewer(
          "cook",
          "cook",
          Role.CUSTOMER,
          new AccountPermissions(
              new TreeMap<>(Map.of(PaymentWorkload.RESTAURANT, StaffRole.COOK)), false));

  private final PaymentWorkload workload;
  private final SequentialClient tablet;
  private final SeededRandom random;
  // The ids of the orders for which a command is on its way.
  private final Set<String> busy = new TreeSet<>();

  SimulatedKitchenTablet(String name, PaymentWorkload workload) {
    this.workload = workload;
    this.tablet = workload.client(name);
    this.random = tablet.random();
  }

  static OrderQuery.ListKitchenOrders inbox(boolean isOpenOnly, int limit) {
    return new OrderQuery.ListKitchenOrders(
        PaymentWorkload.RESTAURANT, COOK, isOpenOnly, limit, null);
  }

  void look() {
    if (workload.isClosed()) {
      return;
    }
    boolean isOpenOnly = !random.chance(0.1);
    tablet.check(
        inbox(isOpenOnly, PaymentWorkload.ORDERS_MAX),
        answer -> Workload.ordersIn(answer).forEach(this::see),
        () -> tablet.after(LOOK_MICROS, this::look));
  }

  private void see(Order order) {
    ObservedPurchase purchase = workload.purchase(order.id());
    workload.checker(purchase).checkInKitchen();
    if (workload.isClosed() || busy.contains(order.id()) || random.chance(0.2)) {
      return;
    }
    boolean fails = random.chance(0.07);
    switch (order.status()) {
      case "PLACED" -> {
        if (random.chance(0.05)) {
          workload.letExpire(order.id());
        }
        move(
            order, fails ? OrderTransition.RESTAURANT_REJECTS : OrderTransition.RESTAURANT_ACCEPTS);
      }
      case "ACCEPTED" -> move(order, OrderTransition.KITCHEN_STARTS);
      case "PREPARING" -> {
        if (random.chance(0.15)) {
          shorten(order);
        }
        move(order, fails ? OrderTransition.RESTAURANT_CANCELS : OrderTransition.KITCHEN_IS_DONE);
      }
      case "READY" ->
          move(
              order,
              random.chance(0.2)
                  ? OrderTransition.RESTAURANT_CANCELS
                  : OrderTransition.CUSTOMER_COLLECTS);
      default -> {}
    }
  }

  private void move(Order seen, OrderTransition move) {
    ObservedPurchase purchase = workload.purchase(seen.id());
    ObservedPurchase.HandedOver handed =
        move == OrderTransition.CUSTOMER_COLLECTS ? purchase.handOver(seen) : null;
    busy.add(seen.id());
    send(hand -> workload.move(hand, purchase, move, handed, () -> busy.remove(seen.id())));
  }

  private void shorten(Order seen) {
    int pies = random.chance(0.8) ? 1 : 0;
    List<RemoveOrderItems.RemainingQuantity> left =
        List.of(new RemoveOrderItems.RemainingQuantity(0, pies));
    Request request =
        new Request(
            DerivedIds.callId(tablet.name, seen.id() + " has " + pies),
            at -> new RemoveOrderItems(seen.id(), left, null, workload.nowMillis()));
    send(hand -> hand.update(request, isDone -> {}));
  }

  private void send(Consumer<SequentialClient> command) {
    SequentialClient hand = workload.beside(tablet);
    workload.later(random.chance(0.15) ? LATE_MICROS : 0, () -> command.accept(hand));
  }
}
