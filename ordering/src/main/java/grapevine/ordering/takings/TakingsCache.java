package grapevine.ordering.takings;

import grapevine.common.HeapBudget;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ReadCache;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Caches the takings of past days, because a year has too many orders to read them each time. */
public final class TakingsCache {
  /** How long after its end a day is cached. Before that, its orders still change too often. */
  private static final long REST_MILLIS = TimeUnit.HOURS.toMillis(24);

  /** About 400,000 orders. */
  private static final int BYTES_MAX = 56 << 20;

  /** For a dish, a driver or another row of a report. */
  private static final int LINE_BYTES = 80;

  /** The size of a day's {@link Shares}. */
  private static final int SHARES_LINES = 4;

  /** About 50,000 orders for the takings, or 10,000 for the ledger's entries. */
  private static final int PIECES_BYTES_MAX = 16 << 20;

  /** The pieces that are not needed any more when the whole day's takings are cached. */
  private static final Set<ReportProgress.Result> FOR_TAKINGS =
      Set.of(ReportProgress.Result.TAKINGS, ReportProgress.Result.CHANGED_ORDERS);

  private record Day(String restaurantId, BusinessDay date) {}

  private final ReadCache<Day, Takings> days = ReadCache.of(BYTES_MAX, TakingsCache::bytesOf);
  private final ReadCache<ReportProgress.Key, ReportProgress.Piece<?>> pieces =
      ReadCache.of(
          PIECES_BYTES_MAX, ReportProgress.Piece::estimatedBytes, piece -> piece.orders() > 0);
  private final TakingsPrefetch ahead = new TakingsPrefetch();

  /** The days to read before anybody asks for them. */
  public TakingsPrefetch ahead() {
    return ahead;
  }

  /** For a query that gives up when it has read so many orders. */
  ReportProgress progress(int ordersMax) {
    return new ReportProgress(pieces, ordersMax);
  }

  /** Whether more days would soon displace others. */
  boolean isFull() {
    return days.bytes() > 0.9 * HeapBudget.scale(BYTES_MAX);
  }

  private static int bytesOf(Takings day) {
    LedgerReport ledger = day.ledger();
    int ofLedger =
        ledger.totals().payments().size()
            + ledger.deliveries().size()
            + ledger.kinds().size()
            + ledger.hours().size()
            + SHARES_LINES
            + day.marketplace().couriers().size();
    return LINE_BYTES * (day.dishes().size() + day.money().drivers().size() + ofLedger);
  }

  Takings get(
      String restaurantId,
      BusinessDay date,
      long nowMillis,
      CommittedState state,
      ReadCache.Reading<Takings> reading)
      throws CommittedState.Outdated {
    if (date.endMillis() + REST_MILLIS >= nowMillis) {
      return reading.read();
    }
    return days.get(
        new Day(restaurantId, date),
        state,
        () -> {
          Takings whole = reading.read();
          pieces.removeIf(
              key ->
                  FOR_TAKINGS.contains(key.result())
                      && key.day().equals(date)
                      && key.restaurantId().equals(restaurantId));
          return whole;
        });
  }
}
