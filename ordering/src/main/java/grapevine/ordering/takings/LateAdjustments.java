package grapevine.ordering.takings;

import grapevine.ordering.BusinessDay;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.state.CommittedState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the totals of cashed-up days. If such a day's entries no longer add up to its cash-up, one
 * adjustment takes the difference off that day, and another adds it to the next day that is not
 * cashed up. That day's own cash-up then stores its adjustment. One instance serves one query.
 */
public final class LateAdjustments {
  /**
   * The most days that a difference moves, because a report has to read them all. A difference that
   * finds no open day within them stays on its own day.
   */
  public static final int DAYS_MAX = 31;

  /** Gives the sum of a day's entries, without adjustments. */
  interface OwnAmounts {
    LedgerAmounts of(BusinessDay day) throws CommittedState.Outdated;
  }

  private final CommittedState committed;
  private final OrderReader orders;
  private final String restaurantId;
  private final OwnAmounts own;
  private final Map<BusinessDay, Optional<CashUp>> cashUps = new HashMap<>();
  private final Map<BusinessDay, List<RecordLateCash>> lateCash = new HashMap<>();

  LateAdjustments(OrderReader orders, String restaurantId, OwnAmounts own) {
    this.committed = orders.committed();
    this.orders = orders;
    this.restaurantId = restaurantId;
    this.own = own;
  }

  Optional<CashUp> cashUp(BusinessDay day) throws CommittedState.Outdated {
    if (!cashUps.containsKey(day)) {
      cashUps.put(day, committed.fact(CashUp.key(restaurantId, nameOf(day)), CashUp.class));
    }
    return cashUps.get(day);
  }

  /**
   * @param amounts the sum of the day's own entries
   */
  List<LedgerEntry> entries(BusinessDay day, LedgerAmounts amounts) throws CommittedState.Outdated {
    List<LedgerEntry> entries = new ArrayList<>();
    for (CashUp.Adjustment arrived : arriving(day)) {
      entries.add(entry(day, arrived.day(), day.startMillis(), arrived.amounts()));
    }
    Optional<CashUp> cashUp = cashUp(day);
    if (cashUp.isPresent()) {
      LedgerAmounts leaving =
          hasOpenDayAfter(day)
              ? cashUp.get().amounts().minus(amounts)
              : LedgerAmounts.ZERO.minus(stored(day));
      if (!leaving.equals(LedgerAmounts.ZERO)) {
        entries.add(entry(day, nameOf(day), day.endMillis() - 1, leaving));
      }
    }
    return entries;
  }

  /** The late changes to earlier days that count on this day. */
  List<CashUp.Adjustment> arriving(BusinessDay day) throws CommittedState.Outdated {
    Optional<CashUp> cashUp = cashUp(day);
    if (cashUp.isPresent()) {
      return cashUp.get().adjustments();
    }
    List<CashUp.Adjustment> arriving = new ArrayList<>();
    for (int back = 1; back <= DAYS_MAX && cashUp(day.plus(-back)).isPresent(); back++) {
      BusinessDay earlier = day.plus(-back);
      LedgerAmounts booked = cashUp(earlier).orElseThrow().amounts().plus(stored(earlier));
      LedgerAmounts late = own.of(earlier).minus(booked);
      if (!late.equals(LedgerAmounts.ZERO)) {
        arriving.add(new CashUp.Adjustment(nameOf(earlier), late));
      }
    }
    return arriving;
  }

  /**
   * What this day's till holds beyond its entries and adjustments (T8). Late cash is added to its
   * own day, and taken off the day that has its adjustment.
   */
  long lateCashPence(BusinessDay day) throws CommittedState.Outdated {
    long pence = 0;
    for (RecordLateCash cash : lateCashOf(day)) {
      pence += adjustedOn(day, cash).isPresent() ? cash.pence() : 0;
    }
    for (int back = 1; back <= DAYS_MAX && cashUp(day.plus(-back)).isPresent(); back++) {
      for (RecordLateCash cash : lateCashOf(day.plus(-back))) {
        pence -= adjustedOn(day.plus(-back), cash).equals(Optional.of(day)) ? cash.pence() : 0;
      }
    }
    return pence;
  }

  private List<RecordLateCash> lateCashOf(BusinessDay day) throws CommittedState.Outdated {
    if (!lateCash.containsKey(day) && cashUp(day).isPresent()) {
      lateCash.put(
          day,
          new DayReader(committed, orders, restaurantId, day, ReportProgress.inOneStep())
              .lateCash());
    }
    return lateCash.getOrDefault(day, List.of());
  }

  /** The first later day that was still open when the cash arrived. */
  private Optional<BusinessDay> adjustedOn(BusinessDay day, RecordLateCash cash)
      throws CommittedState.Outdated {
    for (int ahead = 1; ahead <= DAYS_MAX; ahead++) {
      if (cashUp(day.plus(ahead)).filter(it -> it.atMillis() < cash.arrivedAtMillis()).isEmpty()) {
        return Optional.of(day.plus(ahead));
      }
    }
    return Optional.empty();
  }

  private boolean hasOpenDayAfter(BusinessDay day) throws CommittedState.Outdated {
    for (int ahead = 1; ahead <= DAYS_MAX; ahead++) {
      if (cashUp(day.plus(ahead)).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** The adjustments for this day that later cash-ups have stored. */
  private LedgerAmounts stored(BusinessDay day) throws CommittedState.Outdated {
    LedgerAmounts.Sum sum = new LedgerAmounts.Sum();
    for (int ahead = 1; ahead <= DAYS_MAX && cashUp(day.plus(ahead)).isPresent(); ahead++) {
      cashUp(day.plus(ahead)).orElseThrow().adjustments().stream()
          .filter(adjustment -> adjustment.day().equals(nameOf(day)))
          .forEach(adjustment -> sum.add(adjustment.amounts(), 1));
    }
    return sum.amounts();
  }

  private static LedgerEntry entry(
      BusinessDay day, String adjustedDay, long atMillis, LedgerAmounts amounts) {
    String id = "adjustment-" + nameOf(day) + "-" + adjustedDay;
    return LedgerEntry.ofRestaurant(
        id, EntryKind.ADJUSTMENT, atMillis, day.zone(), adjustedDay, amounts);
  }

  private static String nameOf(BusinessDay day) {
    return day.date().toString();
  }
}
