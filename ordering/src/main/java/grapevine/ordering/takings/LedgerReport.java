package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.state.CommittedState;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The sums of a period's ledger entries.
 *
 * @param totals its {@code grossPence} is the net takings: the sales less what was taken back
 * @param ways the payments by method, whoever holds the money
 * @param cashInTillPence cash that was collected at the counter or handed in, less refunds in cash,
 *     with what was paid in and out, and with the late cash
 * @param drivers those who hold money or are in an adjustment, in the order of their ids. An
 *     adjustment moves no debt, so it is not in their amounts
 * @param deliveries the completed deliveries of each known driver, in the order of their ids
 * @param days those with entries or a cash-up, the oldest first
 * @param hours the hours of the day in which something was sold or taken back, without adjustments
 * @param till null, and then not written, if it would be empty
 * @param lateCashPence as {@link LateAdjustments#lateCashPence}; not written if it is 0
 */
public record LedgerReport(
    LedgerAmounts totals,
    List<LedgerAmounts.Paid> ways,
    long cashInTillPence,
    List<Driver> drivers,
    List<Deliveries> deliveries,
    List<KindTotal> kinds,
    List<Day> days,
    List<Hour> hours,
    @JsonInclude(JsonInclude.Include.NON_NULL) TillLog till,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long lateCashPence) {

  public LedgerReport {
    ways = List.copyOf(ways);
    drivers = List.copyOf(drivers);
    deliveries = List.copyOf(deliveries);
    kinds = List.copyOf(kinds);
    days = List.copyOf(days);
    hours = List.copyOf(hours);
  }

  /**
   * @param name null if the account is not known
   * @param owesPence the cash that the driver has collected, less what was handed in
   * @param notStatedPence what the driver has collected without saying whether it was cash
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Driver(String id, String name, long owesPence, long notStatedPence) {
    /** What a driver hands in beyond the known cash shows that the other money was cash too. */
    private Driver withInferredCash() {
      long wasCash = Math.max(0, Math.min(-owesPence, notStatedPence));
      return new Driver(id, name, owesPence + wasCash, notStatedPence - wasCash);
    }
  }

  /**
   * The orders that one driver has delivered, however they were paid.
   *
   * @param name null if the account is not known
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Deliveries(String driverId, String name, int orders, long tipPence) {
    private Deliveries plus(Deliveries other) {
      return new Deliveries(driverId, name, orders + other.orders, tipPence + other.tipPence);
    }

    private Deliveries called(String newName) {
      return new Deliveries(driverId, newName, orders, tipPence);
    }
  }

  public record KindTotal(EntryKind kind, int entries, long grossPence, long paidPence) {
    private KindTotal plus(KindTotal other) {
      return new KindTotal(
          kind,
          entries + other.entries,
          grossPence + other.grossPence,
          paidPence + other.paidPence);
    }
  }

  /**
   * @param totals with one payment for each method
   * @param cashedUpAt RFC 3339; null while the day is not cashed up
   * @param countedCashPence as in {@link CashUp}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Day(
      String day,
      LedgerAmounts totals,
      long cashInTillPence,
      String cashedUpAt,
      Long countedCashPence) {
    /** What the till was over; negative if it was short. 0 if it was not counted. */
    public long differencePence() {
      return countedCashPence == null ? 0 : countedCashPence - cashInTillPence;
    }
  }

  /**
   * @param hour on the restaurant's clock, from 0 to 23
   */
  public record Hour(int hour, int sales, long grossPence) {
    private Hour plus(Hour other) {
      return new Hour(hour, sales + other.sales, grossPence + other.grossPence);
    }
  }

  /** Adds up entries, or the reports of different days. Not thread-safe. */
  static final class Sum {
    private final LedgerAmounts.Sum totals = new LedgerAmounts.Sum();
    private final LedgerAmounts.Sum unadjusted = new LedgerAmounts.Sum();
    private final Map<String, Deliveries> deliveries = new TreeMap<>();
    private final Map<String, String> names = new TreeMap<>();
    private final Map<EntryKind, KindTotal> kinds = new EnumMap<>(EntryKind.class);
    private final Map<String, Day> days = new TreeMap<>();
    private final Map<Integer, Hour> hours = new TreeMap<>();
    private final List<TillLog> tills = new ArrayList<>();
    private long lateCashPence;

    Sum add(LedgerEntry entry, ZoneId zone) {
      return add(entry.kind(), entry.atMillis(), entry.amounts(), zone);
    }

    Sum add(EntryKind kind, long atMillis, LedgerAmounts amounts, ZoneId zone) {
      long grossPence = amounts.grossPence();
      totals.add(amounts, 1);
      if (kind != EntryKind.ADJUSTMENT) {
        amounts
            .payments()
            .forEach(paid -> unadjusted.pay(paid.way(), paid.driverId(), paid.pence()));
      }
      KindTotal one = new KindTotal(kind, 1, grossPence, amounts.paidPence());
      kinds.merge(kind, one, KindTotal::plus);
      int sales = kind == EntryKind.SALE ? 1 : 0;
      if (kind != EntryKind.ADJUSTMENT && (grossPence != 0 || sales > 0)) {
        int hour = Instant.ofEpochMilli(atMillis).atZone(zone).getHour();
        hours.merge(hour, new Hour(hour, sales, grossPence), Hour::plus);
      }
      return this;
    }

    Sum add(LedgerReport other) {
      totals.add(other.totals, 1);
      for (Driver driver : other.drivers) {
        nameDriver(driver.id, driver.name);
        unadjusted.pay(ReportedPaymentMethod.CASH, driver.id, driver.owesPence);
        unadjusted.pay(ReportedPaymentMethod.AT_DOOR, driver.id, driver.notStatedPence);
      }
      lateCashPence += other.lateCashPence;
      other.deliveries.forEach(this::add);
      if (other.till != null) {
        add(other.till);
      }
      other.kinds.forEach(total -> kinds.merge(total.kind, total, KindTotal::plus));
      other.days.forEach(day -> days.put(day.day, day));
      other.hours.forEach(hour -> hours.merge(hour.hour, hour, Hour::plus));
      return this;
    }

    void add(Deliveries made) {
      if (deliveries.containsKey(made.driverId)
          || deliveries.size() < MoneyReceivedReport.DRIVERS_MAX) {
        deliveries.merge(made.driverId, made, Deliveries::plus);
        nameDriver(made.driverId, made.name);
      }
    }

    void add(TillLog more) {
      tills.add(more);
    }

    void addLateCash(long pence) {
      lateCashPence += pence;
    }

    void nameTillItems(FactReader facts) throws CommittedState.Outdated {
      for (int i = 0; i < tills.size(); i++) {
        tills.set(i, tills.get(i).named(facts));
      }
    }

    void nameDriver(String driverId, String name) {
      names.put(driverId, name);
    }

    /** Lists all that was added so far as the totals of one day. */
    Sum asDay(BusinessDay day, Optional<CashUp> cashUp) {
      TillLog till = TillLog.sum(tills);
      if (!kinds.isEmpty() || !till.items().isEmpty() || cashUp.isPresent()) {
        LedgerAmounts amounts = totals.amounts();
        String name = day.date().toString();
        days.put(
            name,
            new Day(
                name,
                amounts.withoutDrivers(),
                inTill(amounts, till),
                cashUp.map(done -> Rfc3339.ofMillis(done.atMillis())).orElse(null),
                cashUp.map(CashUp::countedCashPence).orElse(null)));
      }
      return this;
    }

    private long inTill(LedgerAmounts amounts, TillLog till) {
      return amounts.heldBy(null, ReportedPaymentMethod.CASH) + till.movedPence() + lateCashPence;
    }

    private List<Driver> holders(LedgerAmounts amounts, UnaryOperator<Driver> shown) {
      Map<String, long[]> held = new TreeMap<>();
      for (LedgerAmounts.Paid paid : amounts.payments()) {
        if (paid.driverId() != null && paid.way() != ReportedPaymentMethod.CARD_AT_DOOR) {
          int column = paid.way() == ReportedPaymentMethod.CASH ? 0 : 1;
          held.computeIfAbsent(paid.driverId(), id -> new long[2])[column] += paid.pence();
        }
      }
      List<Driver> drivers = new ArrayList<>();
      held.forEach((id, pence) -> drivers.add(new Driver(id, names.get(id), pence[0], pence[1])));
      drivers.replaceAll(shown);
      drivers.removeIf(driver -> driver.owesPence == 0 && driver.notStatedPence == 0);
      return drivers;
    }

    LedgerReport report() {
      return report(Driver::withInferredCash);
    }

    /** For a part of a day. Only the whole day shows whether a driver has handed in more cash. */
    LedgerReport piece() {
      return report(UnaryOperator.identity());
    }

    private LedgerReport report(UnaryOperator<Driver> shown) {
      TillLog till = TillLog.sum(tills);
      LedgerAmounts amounts = totals.amounts();
      Map<String, Driver> drivers = new TreeMap<>();
      // Readers of an adjustment need the name of its driver, who may owe nothing.
      holders(amounts, shown).forEach(it -> drivers.put(it.id, new Driver(it.id, it.name, 0, 0)));
      holders(unadjusted.amounts(), shown).forEach(it -> drivers.put(it.id, it));
      return new LedgerReport(
          amounts,
          amounts.withoutDrivers().payments(),
          inTill(amounts, till),
          List.copyOf(drivers.values()),
          deliveries.values().stream().map(it -> it.called(names.get(it.driverId))).toList(),
          List.copyOf(kinds.values()),
          List.copyOf(days.values()),
          List.copyOf(hours.values()),
          till.items().isEmpty() ? null : till,
          lateCashPence);
    }
  }
}
