package grapevine.ordering.takings;

import grapevine.ordering.BusinessDay;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Follows the drivers' cash from day to day. A hand-in settles its own day first, and then the
 * debts that the reminder showed on that day, the oldest first. What is left settles older debts,
 * the newest first, so that it does not matter how many of them were read. It settles no later day,
 * because it may be for a day that was not read. Not thread-safe.
 */
final class DriverDebts {
  private final List<LedgerQuery.CashOwed> debts = new ArrayList<>();

  /** What each driver has handed in beyond all known debts. */
  private final Map<String, Long> surplus = new HashMap<>();

  private final String firstDay;
  private final String lastDay;

  /** For the debts of these days, which are both included. */
  DriverDebts(LocalDate first, LocalDate last) {
    firstDay = first.toString();
    lastDay = last.toString();
  }

  /** The oldest day whose debts the reminder shows on the given day. */
  static BusinessDay firstInReminder(BusinessDay day) {
    return day.plus(1 - GetTakings.DAYS_MAX);
  }

  /**
   * Add the oldest day first.
   *
   * @param takings of this day alone, without adjustments
   */
  void add(BusinessDay day, Takings takings) {
    for (LedgerReport.Driver driver : takings.ledger().drivers()) {
      String id = driver.id();
      if (driver.owesPence() < 0) {
        surplus.merge(id, settle(id, day, -driver.owesPence()), Long::sum);
        continue;
      }
      // A driver can owe more than the day's cash only if an earlier hand-in was taken back.
      long takenBack = Math.max(0, driver.owesPence() - collectedBy(id, takings));
      long ofSurplus = Math.min(takenBack, surplus.getOrDefault(id, 0L));
      surplus.merge(id, -ofSurplus, Long::sum);
      debts.add(
          new LedgerQuery.CashOwed(
              day.date().toString(),
              id,
              null,
              driver.owesPence() - ofSurplus,
              driver.notStatedPence()));
    }
    debts.removeIf(debt -> debt.owesPence() == 0 && debt.notStatedPence() == 0);
  }

  /** The oldest first, without names. */
  List<LedgerQuery.CashOwed> open() {
    return debts.stream()
        .filter(debt -> debt.owesPence() + debt.notStatedPence() > 0)
        .filter(debt -> debt.day().compareTo(firstDay) >= 0 && debt.day().compareTo(lastDay) <= 0)
        .toList();
  }

  /** Returns what is left of the amount. */
  private long settle(String driverId, BusinessDay day, long pence) {
    String firstShown = firstInReminder(day).date().toString();
    int older = (int) debts.stream().filter(debt -> debt.day().compareTo(firstShown) < 0).count();
    long left = settle(driverId, IntStream.range(older, debts.size()).toArray(), pence);
    return settle(driverId, IntStream.iterate(older - 1, i -> i >= 0, i -> i - 1).toArray(), left);
  }

  /** Returns what is left of the amount. Known cash is settled before money of unstated method. */
  private long settle(String driverId, int[] debtIndexes, long pence) {
    long left = pence;
    for (boolean isCash : List.of(true, false)) {
      for (int index : debtIndexes) {
        LedgerQuery.CashOwed debt = debts.get(index);
        if (debt.driverId().equals(driverId)) {
          long paid = Math.min(left, isCash ? debt.owesPence() : debt.notStatedPence());
          debts.set(index, isCash ? debt.less(paid, 0) : debt.less(0, paid));
          left -= paid;
        }
      }
    }
    return left;
  }

  private static long collectedBy(String driverId, Takings takings) {
    return takings.money().drivers().stream()
        .filter(driver -> driverId.equals(driver.id()))
        .mapToLong(MoneyReceivedReport.Driver::cashPence)
        .sum();
  }
}
