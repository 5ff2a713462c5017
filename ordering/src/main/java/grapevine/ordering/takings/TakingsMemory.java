package grapevine.ordering.takings;

import grapevine.common.Hash128;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Subjects;
import grapevine.ordering.answer.LastRows;
import grapevine.ordering.orders.OrderChange;
import grapevine.ordering.orders.OrderFacts;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the takings of past days, because a year has too many orders to read them each time.
 * Two things can still change them. An order can be completed, corrected or refunded: that forgets
 * its day. And an update that was made in those days can arrive late. That is rare, and forgets
 * everything.
 */
public final class TakingsMemory {
  /** How long after its end a day is remembered, so that today's work forgets nothing. */
  private static final long REST_MILLIS = TimeUnit.HOURS.toMillis(24);

  /** The most dishes, drivers and orders of all days together: about 40 MB. */
  private static final int ENTRIES_MAX = 500_000;

  /** What a day without orders counts. */
  private static final int DAY = 5;

  private record Day(String restaurantId, BusinessDay date) {}

  /**
   * @param orders the keys under which the events of its orders are indexed
   */
  private record Known(Takings takings, List<Long> orders) {
    int entries() {
      return DAY + takings.dishes().size() + takings.money().drivers().size() + orders.size();
    }
  }

  private final ConcurrentHashMap<Day, Known> known = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<Long, Day> dayOfOrder = new ConcurrentHashMap<>();
  private final TakingsAhead ahead = new TakingsAhead();
  private final LastRows lastRows;
  private int entries;
  private long restedUntil;
  private long forgotten;

  public TakingsMemory(LastRows lastRows) {
    this.lastRows = lastRows;
  }

  /** Called by the writer for each row, before a view shows it. */
  public void executed(OperationRow row) {
    OperationKind kind = row.indexEntry().kind();
    if (kind == OperationKind.ORDER || kind == OperationKind.ORDER_EVENT) {
      forgetAfter(row.indexEntry().atMillis());
    }
    if (kind == OperationKind.ORDER_EVENT) {
      forgetDayOf(row.indexEntry().subject());
    } else if (kind == OperationKind.FACT && !dayOfOrder.isEmpty()) {
      OrderChange.of(row).ifPresent(change -> forgetDayOf(Subjects.ofOrder(change.order())));
    }
  }

  private void forgetDayOf(long order) {
    Day day = dayOfOrder.get(order);
    if (day != null) {
      forget(day);
    }
  }

  private synchronized void forget(Day day) {
    Known was = known.remove(day);
    if (was != null) {
      entries -= was.entries();
      was.orders.forEach(dayOfOrder::remove);
    }
    forgotten++;
  }

  private synchronized void forgetAfter(long atMillis) {
    if (atMillis < restedUntil) {
      known.clear();
      dayOfOrder.clear();
      ahead.forget();
      entries = 0;
      restedUntil = 0;
      forgotten++;
    }
  }

  /** The days to read before anybody asks for them. */
  public TakingsAhead ahead() {
    return ahead;
  }

  synchronized boolean isFull() {
    return entries >= ENTRIES_MAX;
  }

  /** The takings of a day, if they are known. */
  Optional<Takings> find(String restaurantId, BusinessDay date) {
    return Optional.ofNullable(known.get(new Day(restaurantId, date))).map(Known::takings);
  }

  /** To be asked before reading, and given to {@link #keep}. */
  synchronized long forgotten() {
    return forgotten;
  }

  /**
   * Remembers the takings of a day if it has been over for long enough.
   *
   * @param orders all its orders, also those that count nowhere
   * @param before how often everything had been forgotten before the day was read. What was read
   *     may lack a late update that arrived meanwhile
   * @param readIn the state that was read
   */
  void keep(
      String restaurantId,
      BusinessDay date,
      Takings read,
      List<CallId> orders,
      long nowMillis,
      long before,
      CommittedState readIn) {
    if (date.endMillis() + REST_MILLIS < nowMillis) {
      Known day = new Known(read, orders.stream().map(Subjects::ofOrder).toList());
      keep(new Day(restaurantId, date), day, rowKeys(orders), before, readIn);
    }
  }

  private synchronized void keep(
      Day day, Known read, List<Long> rowKeys, long before, CommittedState readIn) {
    if (before != forgotten || isFull() || known.containsKey(day)) {
      return;
    }
    // The writer tells lastRows first and looks here afterwards. So one of us sees a new row.
    read.orders.forEach(key -> dayOfOrder.put(key, day));
    if (lastRows.areSame(rowKeys, readIn.sequence(), readIn)) {
      known.put(day, read);
      entries += read.entries();
      restedUntil = Math.max(restedUntil, day.date.endMillis());
    } else {
      read.orders.forEach(dayOfOrder::remove);
    }
  }

  /** The keys in {@link LastRows} of the orders' events, books and claims. */
  private static List<Long> rowKeys(List<CallId> orders) {
    List<Long> keys = new ArrayList<>();
    for (CallId order : orders) {
      String id = CanonicalHash.orderId(Hash128.of(order));
      keys.add(Subjects.ofOrder(order));
      keys.add(Fact.callId(Payment.key(id)).high());
      keys.add(Fact.callId(OrderFacts.claimKey(id)).high());
    }
    return keys;
  }
}
