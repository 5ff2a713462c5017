package grapevine.ordering.takings;

import grapevine.ordering.BusinessDay;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.OrderAccount;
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
    long from = day.startMillis();
    long end = day.endMillis();
    read(
        order -> sum.add(order, millis -> from <= millis && millis < end),
        entry -> sum.add(entry, day.zone()));
    sum.addMissingSales();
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
    String name = day.date().toString();
    read(
        order -> order.entries().stream().filter(it -> it.day().equals(name)).forEach(entries::add),
        entries::add);
    return entries;
  }

  private void read(Consumer<OrderLedger> onOrder, Consumer<LedgerEntry> onHandIn)
      throws CommittedState.Outdated {
    long from = day.startMillis();
    long until = day.endMillis() - 1;
    each(
        RowIndex.AUDIENCE,
        IndexKeys.ofRestaurant(restaurantId),
        OperationKind.ORDER,
        from,
        until,
        row -> ledger(orders.account(row)).ifPresent(onOrder));
    for (String orderId : changedOrders()) {
      ledger(orders.account(orderId))
          .filter(order -> order.filedMillis() < from || order.filedMillis() > until)
          .ifPresent(onOrder);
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
                .ifPresent(cash -> onHandIn.accept(cash.entry(row.callId(), day.zone()))));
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

  private Optional<OrderLedger> ledger(Optional<OrderAccount> account) {
    // Two restaurants can have the same fingerprint.
    return account
        .filter(it -> it.placed().restaurantId().equals(restaurantId))
        .filter(it -> !it.paying().isHidden() || it.paying().wasChargedAtOnce())
        .map(it -> new OrderLedger(it, day.zone()));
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
