package grapevine.ordering.takings;

import grapevine.ordering.Answer;
import grapevine.ordering.Service;
import grapevine.ordering.Subjects;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.answer.FactReader;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import grapevine.protocol.CallId;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Adds up a restaurant's orders. It reads only the rows of the days that are asked for. */
public record TakingsReader(
    CommittedState committed, OrderReader orders, FactReader facts, TakingsMemory memory) {
  private static final int ROWS_AT_ONCE = 500;

  /** For one day, because most restaurants have few orders. */
  private static final int FEW_ROWS = 100;

  /**
   * @param orders the call ids of all its orders
   */
  private record OfDay(Takings.Sum sum, List<CallId> orders) {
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
    return new GetTakings.FoundTakings(withNames(sum.takings()));
  }

  /** Names are not remembered, because an account can be deleted. */
  private Takings withNames(Takings takings) throws CommittedState.Outdated {
    List<MoneyTaken.Driver> named = new ArrayList<>();
    for (MoneyTaken.Driver driver : takings.money().drivers()) {
      Optional<Account> account =
          driver.id() == null ? Optional.empty() : facts.account(driver.id());
      named.add(driver.called(account.map(Account::name).orElse(null)));
    }
    return takings.with(takings.dishes(), takings.money().with(named));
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
    memory.keep(restaurantId, day, takings, ofDay.orders, nowMillis, forgotten, committed);
    return takings;
  }

  private void add(String restaurantId, OperationRow row, OfDay ofDay)
      throws CommittedState.Outdated {
    Optional<Found> order = orders.of(row, Optional.empty());
    // Two restaurants can have the same fingerprint.
    if (order.isPresent() && order.get().order().restaurantId().equals(restaurantId)) {
      ofDay.orders.add(row.callId());
      if (!order.get().paying().isHidden()) {
        ofDay.sum.add(withCourier(order.get().order()), order.get().exactStatus());
      }
    }
  }

  private Order withCourier(Order order) throws CommittedState.Outdated {
    boolean hasCollected = order.service() == Service.DELIVERY && order.collectedPence() > 0;
    return hasCollected && order.courier() == null
        ? facts
            .claimOf(order.id())
            .map(claim -> order.withCourier(claim.courier(), null, false))
            .orElse(order)
        : order;
  }

  private List<OperationRow> rows(String restaurantId, ListCursor after, int limit)
      throws CommittedState.Outdated {
    return committed.newest(
        RowIndex.AUDIENCE, Subjects.ofRestaurant(restaurantId), OperationKind.ORDER, after, limit);
  }
}
