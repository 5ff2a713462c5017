package grapevine.ordering.takings;

import grapevine.common.Hash128;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.marketplace.GetMarketplaceTerms;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.SaleAuthors;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads one business day of a restaurant from its rows: the day's orders, the other orders whose
 * journals grew on that day, the cash that was handed in or moved, and the discrepancies. It leaves
 * out test orders, so they are in no sum or report.
 */
record DayReader(
    CommittedState committed, OrderReader orders, String restaurantId, BusinessDay day) {
  private static final int ROWS_AT_ONCE = 500;

  /** The first page is short, because many days have few rows or none. */
  private static final int FIRST_ROWS = 4;

  private interface RowVisitor {
    void visit(OperationRow row) throws CommittedState.Outdated;
  }

  private interface OrderVisitor {
    void visit(OrderLedger order) throws CommittedState.Outdated;
  }

  private interface OperationVisitor<T> {
    void visit(T operation, CallId callId) throws CommittedState.Outdated;
  }

  /** The day's takings, without adjustments. */
  Takings takings() throws CommittedState.Outdated {
    Takings.Sum sum = new Takings.Sum();
    long from = day.startMillis();
    long end = day.endMillis();
    SharesReader shares = sharesReader();
    read(
        order -> {
          sum.add(order, millis -> from <= millis && millis < end);
          shares.of(order).ifPresent(sum::add);
        },
        entry -> sum.add(entry, day.zone()));
    sum.addMissingSales();
    eachOfDay(
        MoveTillCash.KIND,
        MoveTillCash.class,
        MoveTillCash::restaurantId,
        (cash, callId) -> sum.add(TillLog.of(cash)));
    eachOfDay(
        RecordDiscrepancy.KIND,
        RecordDiscrepancy.class,
        RecordDiscrepancy::restaurantId,
        (found, callId) -> {
          Hash128 id = Hash128.of(callId);
          Optional<OrderAccount> order = orders.account(found.order());
          if (order.filter(it -> it.placed().isTest()).isEmpty()) {
            sum.add(TillLog.of(found, id, SettleDiscrepancy.of(id, committed), order));
          }
        });
    return sum.takings();
  }

  /**
   * What each order adds to a marketplace's statement on this day: first for the orders of other
   * days, and then for its own, the oldest first.
   */
  List<MarketplaceTakings.OrderRow> shares() throws CommittedState.Outdated {
    SharesReader shares = sharesReader();
    List<MarketplaceTakings.OrderRow> rows = new ArrayList<>();
    read(order -> shares.of(order).ifPresent(rows::add), handIn -> {});
    Collections.reverse(rows);
    return rows;
  }

  /** The cash of this day that the server heard of after the cash-up. */
  List<RecordLateCash> lateCash() throws CommittedState.Outdated {
    List<RecordLateCash> all = new ArrayList<>();
    eachOfDay(
        RecordLateCash.KIND,
        RecordLateCash.class,
        RecordLateCash::restaurantId,
        (cash, callId) -> all.add(cash));
    return all;
  }

  /** The day's entries, without adjustments, in no particular sequence. */
  List<LedgerEntry> entries() throws CommittedState.Outdated {
    List<LedgerEntry> entries = new ArrayList<>();
    String name = day.date().toString();
    read(
        order -> {
          SaleAuthors authors = SaleAuthors.of(order.order());
          order.entries().stream()
              .filter(it -> it.day().equals(name))
              .forEach(it -> entries.add(it.with(authors)));
        },
        entries::add);
    return entries;
  }

  private SharesReader sharesReader() throws CommittedState.Outdated {
    Set<String> late = new TreeSet<>();
    eachOfDay(
        RecordLateSale.KIND,
        RecordLateSale.class,
        RecordLateSale::restaurantId,
        (sale, callId) -> late.add(sale.order()));
    return new SharesReader(
        committed, day, new GetMarketplaceTerms(restaurantId).answer(committed), late);
  }

  private void read(OrderVisitor onOrder, Consumer<LedgerEntry> onHandIn)
      throws CommittedState.Outdated {
    long from = day.startMillis();
    long until = day.endMillis() - 1;
    each(
        RowIndex.AUDIENCE,
        IndexKeys.ofRestaurant(restaurantId),
        OperationKind.ORDER,
        from,
        until,
        row -> {
          Optional<OrderLedger> order = ledger(orders.account(row));
          if (order.isPresent()) {
            onOrder.visit(order.get());
          }
        });
    for (String orderId : changedOrders()) {
      Optional<OrderLedger> order =
          ledger(orders.account(orderId))
              .filter(it -> it.filedMillis() < from || it.filedMillis() > until);
      if (order.isPresent()) {
        onOrder.visit(order.get());
      }
    }
    eachOfDay(
        HandInCash.KIND,
        HandInCash.class,
        HandInCash::restaurantId,
        (cash, callId) -> onHandIn.accept(cash.entry(callId, day.zone())));
  }

  /** Visits the operations that are indexed under the restaurant and a time of this day. */
  private <T extends Operation> void eachOfDay(
      OperationKind kind,
      Class<T> type,
      Function<T, String> restaurantOf,
      OperationVisitor<T> visitor)
      throws CommittedState.Outdated {
    each(
        RowIndex.SUBJECT,
        kind.register(restaurantId),
        kind,
        day.startMillis(),
        day.endMillis() - 1,
        row -> {
          Optional<T> own = row.as(type).filter(it -> restaurantOf.apply(it).equals(restaurantId));
          if (own.isPresent()) {
            visitor.visit(own.get(), row.callId());
          }
        });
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
        .filter(it -> !it.placed().isTest())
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
