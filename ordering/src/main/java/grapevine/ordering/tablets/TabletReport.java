package grapevine.ordering.tablets;

import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * What a tablet says of its log, and the pure function that accepts it (T4, T5).
 *
 * @param after the position that the cluster last told the tablet
 * @param through all taps up to this number were answered
 * @param last the number of its newest tap
 * @param sales the sales and voids among the taps after {@code after}, up to {@code through}
 */
@NullMarked
public record TabletReport(long after, long through, long last, List<Sale> sales) {
  public static final int SALES_MAX = 500;

  /** A row for every report would be larger than the shop's orders. */
  private static final long STORE_MILLIS = TimeUnit.MINUTES.toMillis(5);

  /**
   * @param voided whether the tap voids or cancels the sale, and does not make it
   */
  public record Sale(String orderId, boolean voided) {
    public Sale {
      DerivedIds.requireOrderId(orderId);
    }
  }

  public TabletReport {
    Bounds.number("last", last, 0, Integer.MAX_VALUE);
    Bounds.number("through", through, 0, last);
    Bounds.number("after", after, 0, Integer.MAX_VALUE);
    sales = Bounds.list("sales", sales, SALES_MAX);
  }

  /**
   * The position after this report. It never moves over a gap, as in R13: after a restore, the
   * tablet believes in a later position than the stored one, and has left out the sales between.
   *
   * @param isAnyMissing whether the cluster lacks one of the sales
   */
  public RecordLogPosition next(RecordLogPosition stored, boolean isAnyMissing, long nowMillis) {
    boolean isAccepted = after <= stored.through() && !isAnyMissing;
    return new RecordLogPosition(
        stored.tabletId(),
        isAccepted ? through : stored.through(),
        isAccepted && through == last ? nowMillis : stored.completeAtMillis(),
        nowMillis);
  }

  /** Whether the next position has to be stored. Until then, each report repeats its sales. */
  public boolean isWorthStoring(RecordLogPosition stored, RecordLogPosition next) {
    return stored.hasUnsentTaps() != next.hasUnsentTaps()
        || (sales.size() == SALES_MAX && next.through() > stored.through())
        || Math.abs(next.atMillis() - stored.atMillis()) >= STORE_MILLIS;
  }
}
