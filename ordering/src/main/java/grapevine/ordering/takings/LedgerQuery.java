package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.orders.HandOver.Ruling;
import grapevine.ordering.orders.Refundable;
import grapevine.ordering.payments.IssueCreditNotes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The queries about ledger entries and credit notes. */
public sealed interface LedgerQuery<A extends Answer> extends Query<A> {
  /** Whether the query reads all orders of some days, and so can take long. */
  static boolean isReport(Query<?> query) {
    return query instanceof GetTakings
        || query instanceof ListLedgerEntries
        || query instanceof PrepareCashUp
        || query instanceof GetCashOwed
        || query instanceof ListOrderShares;
  }

  /**
   * Gets the report's own answer, or an {@link UnfinishedReport}. See {@link ReportProgress}.
   *
   * @param ordersMax the step begins no further piece when it has read so many orders
   */
  record ReadReportStep(Query<?> report, int ordersMax) implements LedgerQuery<Answer> {
    public ReadReportStep {
      Bounds.number("ordersMax", ordersMax, 1, Integer.MAX_VALUE);
      if (!isReport(report)) {
        throw new IllegalArgumentException("report is not the query of a report");
      }
    }
  }

  /** The replica manager keeps what it has read, so asking again gets further. */
  record UnfinishedReport() implements Answer {}

  /**
   * A restaurant's entries, the oldest first. One page reads at most {@link GetTakings#DAYS_MAX}
   * days, so it can be short or empty although more entries follow.
   *
   * @param from the first {@link BusinessDay}, such as 2026-12-24
   * @param atMillis as in {@link GetTakings}
   */
  record ListLedgerEntries(
      String restaurantId,
      Viewer viewer,
      String from,
      int days,
      int limit,
      String cursor,
      long atMillis)
      implements LedgerQuery<FoundLedgerEntries> {
    /** Each page reads its days again, so an export needs long pages. */
    public static final int LIMIT_MAX = 1_000;

    public ListLedgerEntries {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.present("viewer", viewer);
      Bounds.required("from", from, Bounds.NAME_CHARS);
      Bounds.number("days", days, 1, Integer.MAX_VALUE);
      Bounds.number("limit", limit, 1, LIMIT_MAX);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
    }
  }

  record FoundLedgerEntries(Page page) implements Answer {}

  /**
   * @param nextCursor null after the last page
   */
  record Page(List<LedgerEntry> items, String nextCursor) {}

  /** The totals that a {@link CashUpDay} would store now. */
  record PrepareCashUp(String restaurantId, Viewer viewer, String day, long atMillis)
      implements LedgerQuery<PreparedCashUp> {
    public PrepareCashUp {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.present("viewer", viewer);
      Bounds.required("day", day, Bounds.NAME_CHARS);
    }
  }

  /**
   * The first two fields are those of {@link CashUp}.
   *
   * @param cashMoves as in {@link CashUpDay}; null on the waiting day
   */
  record PreparedCashUp(
      LedgerAmounts amounts,
      List<CashUp.Adjustment> adjustments,
      @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
          Integer cashMoves)
      implements Answer {
    /**
     * What the till should have once these totals are final.
     *
     * @param day the day's report, for the cash that is in no entry
     */
    public long cashInTillPence(LedgerReport day) {
      LedgerAmounts all =
          adjustments.stream().map(CashUp.Adjustment::amounts).reduce(amounts, LedgerAmounts::plus);
      long movedPence = day.till() == null ? 0 : day.till().movedPence();
      return all.heldBy(null, ReportedPaymentMethod.CASH) + movedPence + day.lateCashPence();
    }
  }

  /** When the business day of this time was cashed up. */
  record GetCashUpTime(String restaurantId, long dayMillis)
      implements LedgerQuery<FoundCashUpTime> {
    public GetCashUpTime {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    }
  }

  /**
   * @param atMillis null if the day is open
   */
  record FoundCashUpTime(Long atMillis) implements Answer {}

  /**
   * Asked before a discrepancy is settled.
   *
   * @param happened as in {@link SettleDiscrepancy}
   * @param decided null unless a manager decides a void
   */
  record PrepareSettlement(
      String restaurantId,
      Hash128 id,
      @Nullable Ruling happened,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DecidedVoid decided,
      long atMillis)
      implements LedgerQuery<PreparedSettlement> {
    public PrepareSettlement {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.present("id", id);
    }
  }

  /** A decision, and the manager who makes it. */
  record DecidedVoid(VoidDecision decision, Viewer manager) {}

  /**
   * @param earlier null unless the discrepancy is settled already
   * @param handOver null unless a second hand-over is to count
   * @param lateCash null unless that changes the till of a day that is cashed up
   * @param voiding null unless this forced update has to void the sale first. Ask again after it
   * @param removal null unless dishes are to come off the sale
   */
  record PreparedSettlement(
      SettleDiscrepancy earlier,
      Operation handOver,
      RecordLateCash lateCash,
      @JsonInclude(JsonInclude.Include.NON_NULL) Operation voiding,
      @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
          Operation removal)
      implements Answer {
    static final PreparedSettlement NO_EFFECT = new PreparedSettlement(null, null, null, null);

    PreparedSettlement(
        SettleDiscrepancy earlier, Operation handOver, RecordLateCash lateCash, Operation voiding) {
      this(earlier, handOver, lateCash, voiding, null);
    }
  }

  /**
   * The cash that drivers have not handed in, from {@link GetTakings#DAYS_MAX} days. A courier gets
   * only their own.
   *
   * @param from the first of these days; null, and then not written, if they end today
   */
  record GetCashOwed(
      String restaurantId,
      Viewer viewer,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) String from)
      implements LedgerQuery<FoundCashOwed> {
    public GetCashOwed {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.present("viewer", viewer);
    }
  }

  /**
   * @param items the oldest day first
   */
  record FoundCashOwed(List<CashOwed> items) implements Answer {}

  /** What one driver still owes from one day. The fields are as in {@link LedgerReport.Driver}. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CashOwed(String day, String driverId, String name, long owesPence, long notStatedPence) {
    CashOwed less(long cash, long notStated) {
      return new CashOwed(day, driverId, name, owesPence - cash, notStatedPence - notStated);
    }

    CashOwed called(String newName) {
      return new CashOwed(day, driverId, newName, owesPence, notStatedPence);
    }
  }

  /** What each order adds to one day of a statement. The front end checks who may ask. */
  record ListOrderShares(String restaurantId, String day) implements LedgerQuery<FoundOrderShares> {
    public ListOrderShares {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.required("day", day, Bounds.NAME_CHARS);
    }
  }

  record FoundOrderShares(List<MarketplaceTakings.OrderRow> items) implements Answer {}

  /** An order's credit notes, for those who may see its receipt. */
  record GetCreditNotes(String orderId, Viewer viewer) implements LedgerQuery<FoundCreditNotes> {
    public GetCreditNotes {
      Bounds.required("orderId", orderId, Bounds.ID_CHARS);
      Bounds.present("viewer", viewer);
    }
  }

  /**
   * @param issuing adds the notes that are waiting; null, and then not written, if none is
   */
  record FoundCreditNotes(
      List<CreditNote> items,
      Refundable refundable,
      @JsonInclude(JsonInclude.Include.NON_NULL) IssueCreditNotes issuing)
      implements Answer {}
}
