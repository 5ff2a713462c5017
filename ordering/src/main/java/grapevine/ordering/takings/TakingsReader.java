package grapevine.ordering.takings;

import grapevine.ordering.Answer;
import grapevine.ordering.Subjects;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Adds up a restaurant's orders. It reads only the rows of the days that are asked for. */
public record TakingsReader(CommittedState committed, OrderReader orders, TakingsMemory memory) {
  private static final int ROWS_AT_ONCE = 500;

  /** For one day, because most restaurants have few orders. */
  private static final int FEW_ROWS = 100;

  /**
   * @param open the keys under which the events of open and lost orders are indexed
   */
  private record OfDay(Takings.Sum sum, List<Long> open) {
    OfDay() {
      this(new Takings.Sum(), new ArrayList<>());
    }
  }

  public Answer answer(GetTakings get) throws CommittedState.Outdated {
    looks(get.restaurantId(), get.atMillis());
    Takings.Sum sum = new Takings.Sum();
    BusinessDay first = new BusinessDay(LocalDate.parse(get.from()));
    Deque<BusinessDay> unknown = new ArrayDeque<>();
    for (int i = get.days() - 1; i >= 0; i--) {
      BusinessDay day = first.plus(i);
      Optional<Takings> known = memory.find(get.restaurantId(), day);
      if (known.isPresent()) {
        read(get.restaurantId(), get.atMillis(), unknown, sum);
        sum.add(known.get());
      } else {
        unknown.addLast(day);
      }
    }
    read(get.restaurantId(), get.atMillis(), unknown, sum);
    return new GetTakings.FoundTakings(sum.takings());
  }

  /** A restaurant looks at its orders, so it may soon ask for its takings. */
  public void looks(String restaurantId, long nowMillis) {
    memory.ahead().looks(restaurantId, nowMillis);
  }

  /** Reads a day before anybody asks for it. Returns false if there is none to read. */
  public boolean readAhead() throws CommittedState.Outdated {
    Optional<TakingsAhead.Unread> next = memory.isFull() ? Optional.empty() : memory.ahead().next();
    if (next.isPresent()) {
      TakingsAhead.Unread day = next.get();
      if (memory.find(day.restaurantId(), day.day()).isEmpty()) {
        Deque<BusinessDay> only = new ArrayDeque<>(List.of(day.day()));
        read(day.restaurantId(), day.nowMillis(), only, new Takings.Sum());
      }
    }
    return next.isPresent();
  }

  /**
   * Reads some days in a row in one pass, so that no row is read twice, and adds them to the sum.
   *
   * @param days the last one first; empty afterwards
   */
  private void read(String restaurantId, long nowMillis, Deque<BusinessDay> days, Takings.Sum sum)
      throws CommittedState.Outdated {
    if (days.isEmpty()) {
      return;
    }
    long forgotten = memory.forgotten();
    ListCursor at = ListCursor.endOf(days.getFirst().endMillis() - 1);
    OfDay ofDay = new OfDay();
    boolean hasMore = true;
    int limit = days.size() == 1 ? FEW_ROWS : ROWS_AT_ONCE;
    while (hasMore) {
      List<OperationRow> rows = rows(restaurantId, at, limit);
      for (OperationRow row : rows) {
        while (row.indexEntry().atMillis() < days.getFirst().startMillis()) {
          sum.add(keep(restaurantId, days.removeFirst(), ofDay, nowMillis, forgotten));
          ofDay = new OfDay();
          if (days.isEmpty()) {
            return;
          }
        }
        add(restaurantId, row, ofDay);
        at = ListCursor.at(row);
      }
      hasMore = rows.size() == limit;
      limit = ROWS_AT_ONCE;
    }
    // There are no older orders.
    while (!days.isEmpty()) {
      sum.add(keep(restaurantId, days.removeFirst(), ofDay, nowMillis, forgotten));
      ofDay = new OfDay();
    }
  }

  private Takings keep(
      String restaurantId, BusinessDay day, OfDay ofDay, long nowMillis, long forgotten) {
    Takings takings = ofDay.sum.takings();
    memory.keep(restaurantId, day, takings, ofDay.open, nowMillis, forgotten);
    return takings;
  }

  private void add(String restaurantId, OperationRow row, OfDay ofDay)
      throws CommittedState.Outdated {
    Optional<Found> order = orders.of(row, Optional.empty());
    // Two restaurants can have the same fingerprint.
    if (order.isPresent() && order.get().order().restaurantId().equals(restaurantId)) {
      ofDay.sum.add(order.get().order(), order.get().exactStatus());
      // A merge can bring back an order that was lost.
      if (order.get().exactStatus() != OrderStatus.COMPLETED) {
        ofDay.open.add(Subjects.ofOrder(row.callId()));
      }
    }
  }

  private List<OperationRow> rows(String restaurantId, ListCursor after, int limit)
      throws CommittedState.Outdated {
    return committed.newest(
        RowIndex.AUDIENCE, Subjects.ofRestaurant(restaurantId), OperationKind.ORDER, after, limit);
  }
}
