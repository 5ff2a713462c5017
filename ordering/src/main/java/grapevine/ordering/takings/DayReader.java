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
import grapevine.ordering.state.ReadCache;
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
 * Reads one business day of a restaurant from its rows: the day's orders, the other orders that
 * were handed over early or whose journals grew on that day, the cash that was handed in or moved,
 * and the discrepancies. It leaves out test orders, so they are in no sum or report.
 */
record DayReader(
    CommittedState committed,
    OrderReader orders,
    String restaurantId,
    BusinessDay day,
    ReportProgress progress) {
  /** A piece of a report has about this many orders. */
  private static final int PIECE_ORDERS = 64;

  private static final int PIECE_ORDERS_MAX = 4 * PIECE_ORDERS;

  /** The rows after the end of a piece are read in vain, so pages are not longer than that. */
  private static final int ROWS_AT_ONCE = PIECE_ORDERS;

  /** The first page is short, because many days have few rows or none. */
  private static final int FIRST_ROWS = 4;

  private interface RowVisitor {
    /** Returns whether it wants another row. */
    boolean visit(OperationRow row) throws CommittedState.Outdated;
  }

  /** Computes a piece of a report. The result is shared, so nobody may change it. */
  private interface PieceReader<I, T> {
    T of(List<I> items) throws CommittedState.Outdated;
  }

  /** The rows of one kind with one audience, between two times that are both included. */
  private record RowList(long key, OperationKind kind, long fromMillis, long untilMillis) {}

  private interface OperationVisitor<T> {
    void visit(T operation, CallId callId) throws CommittedState.Outdated;
  }

  /** The day's takings, without adjustments. */
  Takings takings() throws CommittedState.Outdated {
    Takings.Sum sum = new Takings.Sum();
    inPieces(ReportProgress.Result.TAKINGS, this::takingsOf).forEach(sum::add);
    eachHandIn(entry -> sum.add(entry, day.zone()));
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
    List<MarketplaceTakings.OrderRow> rows = new ArrayList<>();
    inPieces(ReportProgress.Result.SHARES, this::sharesOf).forEach(rows::addAll);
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
    inPieces(ReportProgress.Result.ENTRIES, this::entriesOf).forEach(entries::addAll);
    eachHandIn(entries::add);
    return entries;
  }

  private Takings.OfOrders takingsOf(List<OrderLedger> piece) throws CommittedState.Outdated {
    Takings.Sum sum = new Takings.Sum();
    long from = day.startMillis();
    long end = day.endMillis();
    piece.forEach(order -> sum.add(order, millis -> from <= millis && millis < end));
    sharesOf(piece).forEach(sum::add);
    return sum.ofOrders();
  }

  private List<MarketplaceTakings.OrderRow> sharesOf(List<OrderLedger> piece)
      throws CommittedState.Outdated {
    List<MarketplaceTakings.OrderRow> rows = new ArrayList<>();
    if (!piece.isEmpty()) {
      SharesReader shares = sharesReader();
      for (OrderLedger order : piece) {
        shares.of(order).ifPresent(rows::add);
      }
    }
    return rows;
  }

  private List<LedgerEntry> entriesOf(List<OrderLedger> piece) {
    List<LedgerEntry> entries = new ArrayList<>();
    String name = day.date().toString();
    for (OrderLedger order : piece) {
      SaleAuthors authors = SaleAuthors.of(order.order());
      order.entries().stream()
          .filter(it -> it.day().equals(name))
          .forEach(it -> entries.add(it.with(authors)));
    }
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

  /** First the day's own orders, the newest first, and then the orders of other days. */
  private <T> List<T> inPieces(ReportProgress.Result result, PieceReader<OrderLedger, T> reader)
      throws CommittedState.Outdated {
    RowList own =
        new RowList(
            IndexKeys.ofRestaurant(restaurantId),
            OperationKind.ORDER,
            day.startMillis(),
            day.endMillis() - 1);
    List<T> values = listInPieces(result, own, rows -> reader.of(ledgersOf(rows)));
    for (List<String> ids : piecesOf(changedOrders())) {
      ReportProgress.Key key = new ReportProgress.Key(result, restaurantId, day, ids);
      ReadCache.Reading<ReportProgress.Piece<T>> reading =
          () ->
              new ReportProgress.Piece<>(
                  result, reader.of(ledgersOfOtherDays(ids)), ids.size(), null);
      values.add(progress.get(key, committed, reading).value());
    }
    return values;
  }

  private <T> List<T> listInPieces(
      ReportProgress.Result result, RowList list, PieceReader<OperationRow, T> reader)
      throws CommittedState.Outdated {
    List<T> values = new ArrayList<>();
    for (ListCursor at = ListCursor.endOf(list.untilMillis); at != null; ) {
      ListCursor after = at;
      ReportProgress.Key key =
          new ReportProgress.Key(
              result, restaurantId, day, new ReportProgress.ListStart(list.key, after));
      ReportProgress.Piece<T> piece =
          progress.get(key, committed, () -> pieceAfter(after, result, list, reader));
      values.add(piece.value());
      at = piece.next();
    }
    return values;
  }

  /**
   * An order's id decides whether a piece ends with it. If pieces had a fixed length, a new order
   * would shift them all, and none could be used again.
   */
  private static boolean endsPiece(int idHash, int orders) {
    return idHash % PIECE_ORDERS == 0 || orders == PIECE_ORDERS_MAX;
  }

  private static List<List<String>> piecesOf(Set<String> orderIds) {
    List<List<String>> pieces = new ArrayList<>();
    List<String> piece = new ArrayList<>();
    for (String id : orderIds) {
      piece.add(id);
      if (endsPiece(id.hashCode(), piece.size())) {
        pieces.add(piece);
        piece = new ArrayList<>();
      }
    }
    if (!piece.isEmpty()) {
      pieces.add(piece);
    }
    return pieces;
  }

  private <T> ReportProgress.Piece<T> pieceAfter(
      ListCursor after,
      ReportProgress.Result result,
      RowList list,
      PieceReader<OperationRow, T> reader)
      throws CommittedState.Outdated {
    List<OperationRow> rows = new ArrayList<>();
    boolean isListOver =
        each(
            RowIndex.AUDIENCE,
            list.key,
            list.kind,
            list.fromMillis,
            after,
            row -> {
              rows.add(row);
              return !endsPiece(Long.hashCode(row.callId().low()), rows.size());
            });
    ListCursor next = isListOver ? null : ListCursor.at(rows.get(rows.size() - 1));
    return new ReportProgress.Piece<>(result, reader.of(rows), rows.size(), next);
  }

  private List<OrderLedger> ledgersOf(List<OperationRow> rows) throws CommittedState.Outdated {
    List<OrderLedger> ledgers = new ArrayList<>();
    for (OperationRow row : rows) {
      ledger(orders.account(row)).ifPresent(ledgers::add);
    }
    return ledgers;
  }

  private List<OrderLedger> ledgersOfOtherDays(List<String> ids) throws CommittedState.Outdated {
    List<OrderLedger> ledgers = new ArrayList<>();
    for (String id : ids) {
      ledger(orders.account(id))
          .filter(it -> it.filedMillis() < day.startMillis() || it.filedMillis() >= day.endMillis())
          .ifPresent(ledgers::add);
    }
    return ledgers;
  }

  private void eachHandIn(Consumer<LedgerEntry> onHandIn) throws CommittedState.Outdated {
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
        ListCursor.endOf(day.endMillis() - 1),
        row -> {
          Optional<T> own = row.as(type).filter(it -> restaurantOf.apply(it).equals(restaurantId));
          if (own.isPresent()) {
            visitor.visit(own.get(), row.callId());
          }
          return true;
        });
  }

  private Set<String> changedOrders() throws CommittedState.Outdated {
    Set<String> ids = new TreeSet<>();
    for (long list : MoneyJournal.listsOf(restaurantId, day.startMillis(), day.endMillis() - 1)) {
      RowList listings = new RowList(list, OperationKind.FACT, Long.MIN_VALUE, Long.MAX_VALUE);
      listInPieces(ReportProgress.Result.CHANGED_ORDERS, listings, DayReader::orderIdsIn)
          .forEach(ids::addAll);
    }
    eachOfDay(
        ListEarlySale.KIND,
        ListEarlySale.class,
        ListEarlySale::restaurantId,
        (sale, callId) -> ids.add(sale.order()));
    return ids;
  }

  private static List<String> orderIdsIn(List<OperationRow> listings) {
    return listings.stream()
        .map(row -> Fact.read(row, MoneyJournal.Listing.class).orderId())
        .toList();
  }

  private Optional<OrderLedger> ledger(Optional<OrderAccount> account) {
    // Two restaurants can have the same fingerprint.
    return account
        .filter(it -> it.placed().restaurantId().equals(restaurantId))
        .filter(it -> !it.placed().isTest())
        .filter(it -> !it.paying().isHidden() || it.paying().wasChargedAtOnce())
        .map(it -> new OrderLedger(it, day.zone()));
  }

  /**
   * Visits the rows after a place, the newest first, back to a time that is included. Returns false
   * if the visitor has stopped it.
   */
  private boolean each(
      RowIndex index, long key, OperationKind kind, long from, ListCursor after, RowVisitor visitor)
      throws CommittedState.Outdated {
    ListCursor at = after;
    for (int limit = FIRST_ROWS; ; limit = Math.min(2 * limit, ROWS_AT_ONCE)) {
      List<OperationRow> rows = committed.newest(index, key, kind, at, limit);
      for (OperationRow row : rows) {
        if (row.indexEntry().atMillis() < from) {
          return true;
        }
        if (!visitor.visit(row)) {
          return false;
        }
        at = ListCursor.at(row);
      }
      if (rows.size() < limit) {
        return true;
      }
    }
  }
}
