package grapevine.ordering.takings;

import grapevine.ordering.BusinessDay;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Reads one business day of a restaurant from its rows: the day's orders, the other orders whose
 * journals grew on that day, and the cash that was handed in or moved.
 */
record DayReader(
    CommittedState committed, OrderReader orders, String restaurantId, BusinessDay day) {
  private static final int ROWS_AT_ONCE = 500;

  /** The first page is short, because many days have few rows or none. */
  private static final int FIRST_ROWS = 4;

  private interface RowVisitor {
    void visit(OperationRow row) throws CommittedState.Outdated;
  }

  /** The day's takings, without adjustments. */
  Takings takings() throws CommittedState.Outdated {
    Takings.Sum sum = new Takings.Sum();
    read(order -> sum.add(order, day), entry -> sum.add(entry, day.zone()));
    each(
        RowIndex.SUBJECT,
        MoveTillCash.KIND.register(restaurantId),
        MoveTillCash.KIND,
        day.startMillis(),
        day.endMillis() - 1,
        row ->
            row.as(MoveTillCash.class)
                .filter(cash -> cash.restaurantId().equals(restaurantId))
                .ifPresent(cash -> sum.add(TillLog.of(cash))));
    return sum.takings();
  }

  /** The day's entries, without adjustments, in no particular sequence. */
  List<LedgerEntry> entries() throws CommittedState.Outdated {
    List<LedgerEntry> entries = new ArrayList<>();
    read(order -> {}, entries::add);
    return entries;
  }

  private void read(Consumer<OrderLedger> onOrder, Consumer<LedgerEntry> onEntry)
      throws CommittedState.Outdated {
    String name = day.date().toString();
    Consumer<OrderLedger> visitor =
        onOrder.andThen(
            order -> order.entries().stream().filter(it -> it.day().equals(name)).forEach(onEntry));
    long from = day.startMillis();
    long until = day.endMillis() - 1;
    each(
        RowIndex.AUDIENCE,
        IndexKeys.ofRestaurant(restaurantId),
        OperationKind.ORDER,
        from,
        until,
        row -> ledger(orders.of(row, Optional.empty())).ifPresent(visitor));
    for (String orderId : changedOrders()) {
      ledger(orders.find(orderId)).filter(order -> !order.day().equals(day)).ifPresent(visitor);
    }
    each(
        RowIndex.SUBJECT,
        HandInCash.KIND.register(restaurantId),
        HandInCash.KIND,
        from,
        until,
        row ->
            row.as(HandInCash.class)
                .filter(cash -> cash.restaurantId().equals(restaurantId))
                .ifPresent(cash -> onEntry.accept(cash.entry(row.callId(), day.zone()))));
  }

  private Set<String> changedOrders() throws CommittedState.Outdated {
    Set<String> ids = new TreeSet<>();
    for (long list : MoneyJournal.listsOf(restaurantId, day.startMillis(), day.endMillis() - 1)) {
      each(
          RowIndex.AUDIENCE,
          list,
          OperationKind.FACT,
          Long.MIN_VALUE,
          Long.MAX_VALUE,
          row -> ids.add(Fact.read(row, MoneyJournal.Listing.class).orderId()));
    }
    return ids;
  }

  private Optional<OrderLedger> ledger(Optional<OrderReader.Found> found)
      throws CommittedState.Outdated {
    // Two restaurants can have the same fingerprint.
    boolean counts =
        found.isPresent()
            && found.get().order().restaurantId().equals(restaurantId)
            && !found.get().order().isUnknownToStaff();
    return counts
        ? Optional.of(OrderLedger.read(found.get(), committed, day.zone()))
        : Optional.empty();
  }

  /** Visits the rows between two times, both included, the newest first. */
  private void each(
      RowIndex index, long key, OperationKind kind, long from, long until, RowVisitor visitor)
      throws CommittedState.Outdated {
    ListCursor at = ListCursor.endOf(until);
    for (int limit = FIRST_ROWS; ; limit = Math.min(2 * limit, ROWS_AT_ONCE)) {
      List<OperationRow> rows = committed.newest(index, key, kind, at, limit);
      for (OperationRow row : rows) {
        if (row.indexEntry().atMillis() < from) {
          return;
        }
        visitor.visit(row);
        at = ListCursor.at(row);
      }
      if (rows.size() < limit) {
        return;
      }
    }
  }
}
