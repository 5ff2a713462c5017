package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.books.Balance;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.payments.Refund;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The money received for a set of orders, whatever their status. The report can be reconciled with
 * the payment provider's account and with the till.
 *
 * @param ways what was charged or collected, before any refund
 * @param toCardsPence refunds that the provider has made
 * @param byHandPence what the restaurant has given back itself
 * @param leftPence what came in, less those two
 * @param underWayPence refunds that the provider has yet to make
 * @param owedPence as in {@link Balance}
 * @param overpaidPence as in {@link Balance}
 * @param unpaidPence as in {@link Order#unpaidPence}
 * @param drivers those who have collected money, in the order of their ids
 */
public record MoneyReceivedReport(
    List<MethodTotal> ways,
    long toCardsPence,
    long byHandPence,
    long leftPence,
    long underWayPence,
    long owedPence,
    long overpaidPence,
    long unpaidPence,
    List<Driver> drivers) {
  /** Any further drivers share the entry without an id. */
  public static final int DRIVERS_MAX = 1_000;

  public MoneyReceivedReport {
    ways = List.copyOf(ways);
    drivers = List.copyOf(drivers);
  }

  /** The total for one payment method. An order that was paid by two methods counts for both. */
  public record MethodTotal(ReportedPaymentMethod way, int orders, long totalPence) {}

  /**
   * The money that one driver has collected from customers, including tips and fees.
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

  public static MoneyReceivedReport of(Order order) {
    Sum sum = new Sum();
    sum.addPayments(paid(order), order.balance().overpaidPence(), order.unpaidPence());
    order.refunds().forEach(refund -> sum.addRefund(refund.state(), refund.pence()));
    sum.owedPence = order.balance().owedPence();
    return sum.money();
  }

  /** What has come in for an order, before any refund. None is 0. */
  static Map<ReportedPaymentMethod, Long> paid(Order order) {
    Map<ReportedPaymentMethod, Long> paid = new EnumMap<>(ReportedPaymentMethod.class);
    order.paidAtDoor().forEach(part -> paid.merge(part.way(), part.pence(), Long::sum));
    if (order.payment() != null && order.payment().takenPence() > 0) {
      paid.put(ReportedPaymentMethod.ONLINE, order.payment().takenPence());
    }
    return paid;
  }

  /** What came in by this way. */
  public long pence(ReportedPaymentMethod way) {
    return ways.stream().filter(part -> part.way == way).mapToLong(MethodTotal::totalPence).sum();
  }

  MoneyReceivedReport with(List<Driver> named) {
    return new MoneyReceivedReport(
        ways,
        toCardsPence,
        byHandPence,
        leftPence,
        underWayPence,
        owedPence,
        overpaidPence,
        unpaidPence,
        named);
  }

  /** Adds up orders, or the money of several days. Not thread-safe. */
  static final class Sum {
    private static final String NOBODY = "";

    private final Map<ReportedPaymentMethod, MethodTotal> ways =
        new EnumMap<>(ReportedPaymentMethod.class);
    private final Map<String, Driver> drivers = new TreeMap<>();
    private long toCardsPence;
    private long byHandPence;
    private long underWayPence;
    private long owedPence;
    private long overpaidPence;
    private long unpaidPence;

    void addPayments(OrderAccount order) {
      Balance balance = order.balance();
      Map<ReportedPaymentMethod, Long> paid = new EnumMap<>(ReportedPaymentMethod.class);
      order.account().payments().forEach(it -> paid.merge(it.method(), it.pence(), Long::sum));
      addPayments(paid, balance.overpaidPence(), order.unpaidPence());
      // Until a surprise is settled, the debt belongs to no single refund.
      owedPence += order.paying().isUnsettled() ? balance.owedPence() : 0;
      // A later correction of the order takes nothing out of the driver's pocket.
      if (order.service() == FulfilmentType.DELIVERY && balance.collectedPence() > 0) {
        count(
            new Driver(
                order.courier(),
                null,
                1,
                paid.getOrDefault(ReportedPaymentMethod.CASH, 0L),
                paid.getOrDefault(ReportedPaymentMethod.CARD_AT_DOOR, 0L),
                paid.getOrDefault(ReportedPaymentMethod.AT_DOOR, 0L)));
      }
    }

    private void addPayments(Map<ReportedPaymentMethod, Long> paid, long overpaid, long unpaid) {
      paid.forEach((way, pence) -> count(new MethodTotal(way, 1, pence)));
      overpaidPence += overpaid;
      unpaidPence += unpaid;
    }

    void add(MoneyReceivedReport other) {
      toCardsPence += other.toCardsPence;
      byHandPence += other.byHandPence;
      underWayPence += other.underWayPence;
      unpaidPence += other.unpaidPence;
      owedPence += other.owedPence;
      overpaidPence += other.overpaidPence;
      other.ways.forEach(this::count);
      other.drivers.forEach(this::count);
    }

    void addRefund(Refund.State state, long pence) {
      switch (state) {
        case DONE -> toCardsPence += pence;
        case BY_HAND -> byHandPence += pence;
        case WANTED, PENDING -> underWayPence += pence;
        case FAILED -> owedPence += pence;
        case STOPPED, CANCELLED -> {}
      }
    }

    private void count(MethodTotal part) {
      ways.merge(
          part.way,
          part,
          (a, b) -> new MethodTotal(a.way, a.orders + b.orders, a.totalPence + b.totalPence));
    }

    private void count(Driver driver) {
      if (driver.id != null && (drivers.containsKey(driver.id) || drivers.size() < DRIVERS_MAX)) {
        drivers.merge(driver.id, driver, Driver::plus);
      } else {
        drivers.put(
            NOBODY, drivers.getOrDefault(NOBODY, new Driver(null, null, 0, 0, 0, 0)).plus(driver));
      }
    }

    MoneyReceivedReport money() {
      long inPence = ways.values().stream().mapToLong(MethodTotal::totalPence).sum();
      return new MoneyReceivedReport(
          List.copyOf(ways.values()),
          toCardsPence,
          byHandPence,
          inPence - toCardsPence - byHandPence,
          underWayPence,
          owedPence,
          overpaidPence,
          unpaidPence,
          List.copyOf(drivers.values()));
    }
  }
}
