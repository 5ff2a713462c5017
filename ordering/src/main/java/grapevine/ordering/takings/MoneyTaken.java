package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Service;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.payments.Refund;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How the takings were paid, and who has the money that was paid at the door.
 *
 * @param ways they add up to the total of the takings
 * @param refundedPence as in {@link #refundedPence(Order)}, of completed orders
 * @param owedPence refunds that have failed, also of orders that came to nothing
 * @param overpaidPence as in {@link #overpaidPence(Order)}
 * @param drivers those who have collected money, in the order of their ids
 */
public record MoneyTaken(
    List<OfWay> ways,
    long refundedPence,
    long owedPence,
    long overpaidPence,
    List<Driver> drivers) {
  /** Any further drivers share the entry without an id. */
  public static final int DRIVERS_MAX = 1_000;

  public static final MoneyTaken NONE = new MoneyTaken(List.of(), 0, 0, 0, List.of());

  public MoneyTaken {
    ways = List.copyOf(ways);
    drivers = List.copyOf(drivers);
  }

  /** An order that was paid in two ways counts for both. */
  public record OfWay(Way way, int orders, long totalPence) {}

  /**
   * What somebody has collected at doors: whole totals, with tips and fees.
   *
   * @param id of the account; null for deliveries whose driver is not known
   * @param name null in the same case
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Driver(
      String id, String name, int orders, long cashPence, long cardPence, long notStatedPence) {
    Driver called(String newName) {
      return new Driver(id, newName, orders, cashPence, cardPence, notStatedPence);
    }

    private Driver plus(Driver other) {
      return new Driver(
          id,
          name,
          orders + other.orders,
          cashPence + other.cashPence,
          cardPence + other.cardPence,
          notStatedPence + other.notStatedPence);
    }
  }

  /**
   * What people have given back of an order's total. Automatic refunds are left out, and so is what
   * made up for a correction: the total is lower by those already.
   */
  public static long refundedPence(Order order) {
    return Math.max(0, givenBackPence(order) - beyondTotalPence(order));
  }

  /** What was collected at the door beyond an order's corrected total, and is not refunded yet. */
  static long overpaidPence(Order order) {
    return Math.max(0, beyondTotalPence(order) - givenBackPence(order));
  }

  private static long beyondTotalPence(Order order) {
    long duePence =
        order.isCompleted() ? Way.partsOf(order).getOrDefault(Way.atDoor(order), 0L) : 0;
    return Math.max(0, order.collectedPence() - duePence);
  }

  private static long givenBackPence(Order order) {
    return order.payment() == null
        ? 0
        : order.payment().refunds().stream()
            .filter(refund -> !refund.automatic())
            .filter(refund -> refund.state() != Refund.State.STOPPED)
            .filter(refund -> refund.state() != Refund.State.FAILED)
            .mapToLong(OrderPayment.Refunded::pence)
            .sum();
  }

  MoneyTaken with(List<Driver> named) {
    return new MoneyTaken(ways, refundedPence, owedPence, overpaidPence, named);
  }

  /** Adds up orders, or the money of several days. Used by one thread. */
  static final class Sum {
    private static final String NOBODY = "";

    private final Map<Way, OfWay> ways = new EnumMap<>(Way.class);
    private final Map<String, Driver> drivers = new TreeMap<>();
    private long refundedPence;
    private long owedPence;
    private long overpaidPence;

    void add(Order order, OrderStatus status) {
      owedPence += order.owedPence();
      overpaidPence += overpaidPence(order);
      if (status == OrderStatus.COMPLETED) {
        refundedPence += refundedPence(order);
        Way.partsOf(order).forEach((way, pence) -> count(new OfWay(way, 1, pence)));
      }
      // A later correction of the order takes nothing out of the driver's pocket.
      long pence = order.collectedPence();
      if (order.service() == Service.DELIVERY && pence > 0) {
        Way way = Way.atDoor(order);
        count(
            new Driver(
                order.courier(),
                null,
                1,
                way == Way.CASH ? pence : 0,
                way == Way.CARD_AT_DOOR ? pence : 0,
                way == Way.AT_DOOR ? pence : 0));
      }
    }

    void add(MoneyTaken other) {
      refundedPence += other.refundedPence;
      owedPence += other.owedPence;
      overpaidPence += other.overpaidPence;
      other.ways.forEach(this::count);
      other.drivers.forEach(this::count);
    }

    private void count(OfWay part) {
      ways.merge(
          part.way,
          part,
          (a, b) -> new OfWay(a.way, a.orders + b.orders, a.totalPence + b.totalPence));
    }

    private void count(Driver driver) {
      if (driver.id != null && (drivers.containsKey(driver.id) || drivers.size() < DRIVERS_MAX)) {
        drivers.merge(driver.id, driver, Driver::plus);
      } else {
        drivers.put(
            NOBODY, drivers.getOrDefault(NOBODY, new Driver(null, null, 0, 0, 0, 0)).plus(driver));
      }
    }

    MoneyTaken money() {
      return new MoneyTaken(
          List.copyOf(ways.values()),
          refundedPence,
          owedPence,
          overpaidPence,
          List.copyOf(drivers.values()));
    }
  }
}
