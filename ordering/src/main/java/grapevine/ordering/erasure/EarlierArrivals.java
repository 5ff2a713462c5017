package grapevine.ordering.erasure;

import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationRow;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * R32: works out the first {@link Arrivals} of a database whose rows this member has not seen
 * arrive, as after a restore or a join. Each row arrived after the orders before it were placed,
 * and before now. If one of those orders had a wrong date, retention comes late, but never early.
 */
@NullMarked
final class EarlierArrivals {
  /** A large database is only sampled, at so many evenly spaced places. */
  private static final int SAMPLES = 256;

  private static final int ROWS_PER_SAMPLE = 64;

  private EarlierArrivals() {}

  static Arrivals in(CommittedState state, long trustedMillis) throws CommittedState.Outdated {
    NavigableMap<Long, Arrivals.Period> marks = new TreeMap<>();
    long step = Math.max(ROWS_PER_SAMPLE, state.sequence() / SAMPLES);
    long markedMillis = 0;
    for (long after = 0; after < state.sequence(); after += step) {
      long upTo = Math.min(after + ROWS_PER_SAMPLE, state.sequence());
      for (OperationRow row : state.between(after, upTo, List.of(OperationKind.ORDER))) {
        long placedMillis = row.as(PlaceOrder.class).map(PlaceOrder::placedAtMillis).orElse(0L);
        if (placedMillis >= markedMillis + RetentionState.DAY_MILLIS
            && placedMillis <= trustedMillis) {
          marks.put(row.sequence(), new Arrivals.Period(trustedMillis, placedMillis));
          markedMillis = placedMillis;
        }
      }
    }
    marks.put(state.sequence(), new Arrivals.Period(trustedMillis, trustedMillis));
    return new Arrivals(marks);
  }
}
