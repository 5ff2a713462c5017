package grapevine.ordering.takings;

import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the takings of past days, because a year has too many orders to read them each time.
 * Two things can still change them. An order that is open or lost can be completed: that forgets
 * its day. And an update that was made in those days can arrive late. That is rare, and forgets
 * everything.
 */
public final class TakingsMemory {
  /** How long after its end a day is remembered, so that today's work forgets nothing. */
  private static final long REST_MILLIS = TimeUnit.HOURS.toMillis(24);

  /** The most dishes of all days together: about 30 MB. */
  private static final int DISHES_MAX = 500_000;

  /** What a day without dishes counts. */
  private static final int DAY = 5;

  private record Day(String restaurantId, BusinessDay date) {}

  private final ConcurrentHashMap<Day, Takings> known = new ConcurrentHashMap<>();

  /**
   * The days of open and lost orders, by the key under which the events of the order are indexed.
   */
  private final ConcurrentHashMap<Long, Day> unfinished = new ConcurrentHashMap<>();

  private final TakingsAhead ahead = new TakingsAhead();
  private int dishes;
  private long restedUntil;
  private long forgotten;

  /** Called by the writer for each row, before a view shows it. */
  public void executed(OperationRow row) {
    OperationKind kind = row.indexEntry().kind();
    boolean isOfOrder = kind == OperationKind.ORDER || kind == OperationKind.ORDER_EVENT;
    if (isOfOrder) {
      forgetAfter(row.indexEntry().atMillis());
    }
    Day day = kind == OperationKind.ORDER_EVENT ? unfinished.get(row.indexEntry().subject()) : null;
    if (day != null) {
      forget(day);
    }
  }

  private synchronized void forget(Day day) {
    Takings takings = known.remove(day);
    dishes -= takings == null ? 0 : weight(takings);
    unfinished.values().removeIf(day::equals);
    forgotten++;
  }

  private static int weight(Takings takings) {
    return DAY + takings.dishes().size() + takings.open() + takings.lost();
  }

  private synchronized void forgetAfter(long atMillis) {
    if (atMillis < restedUntil) {
      known.clear();
      unfinished.clear();
      ahead.forget();
      dishes = 0;
      restedUntil = 0;
      forgotten++;
    }
  }

  /** The days to read before anybody asks for them. */
  public TakingsAhead ahead() {
    return ahead;
  }

  synchronized boolean isFull() {
    return dishes >= DISHES_MAX;
  }

  /** The takings of a day, if they are known. */
  Optional<Takings> find(String restaurantId, BusinessDay date) {
    return Optional.ofNullable(known.get(new Day(restaurantId, date)));
  }

  /** To be asked before reading, and given to {@link #keep}. */
  synchronized long forgotten() {
    return forgotten;
  }

  /**
   * Remembers the takings of a day if it has been over for long enough.
   *
   * @param open the keys of its open and lost orders
   * @param before how often everything had been forgotten before the day was read. What was read
   *     may lack a late update that arrived meanwhile
   */
  synchronized void keep(
      String restaurantId,
      BusinessDay date,
      Takings read,
      List<Long> open,
      long nowMillis,
      long before) {
    boolean isOver = date.endMillis() + REST_MILLIS < nowMillis;
    if (isOver && before == forgotten && !isFull()) {
      Day day = new Day(restaurantId, date);
      if (known.put(day, read) == null) {
        dishes += weight(read);
      }
      open.forEach(key -> unfinished.put(key, day));
      restedUntil = Math.max(restedUntil, date.endMillis());
    }
  }
}
