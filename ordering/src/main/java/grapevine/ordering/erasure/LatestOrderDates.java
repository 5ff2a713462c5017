package grapevine.ordering.erasure;

import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationRow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reads when the last orders were placed, for a machine that has no saved date to trust. */
@NullMarked
public final class LatestOrderDates {
  /** Enough to reach back beyond the days in which nobody noticed a wrong clock. */
  private static final int ORDERS = 1_000;

  private LatestOrderDates() {}

  /** It goes by the sequence in which the orders arrived, because their dates are in question. */
  public static List<Long> in(CommittedState state) throws CommittedState.Outdated {
    List<Long> dates = new ArrayList<>();
    int step = ErasureRowFinder.BLOCK;
    for (long upTo = state.sequence(); upTo > 0 && dates.size() < ORDERS; upTo -= step) {
      for (OperationRow row :
          state.between(Math.max(0, upTo - step), upTo, List.of(OperationKind.ORDER))) {
        dates.add(
            row.as(PlaceOrder.class)
                .map(PlaceOrder::placedAtMillis)
                .orElse(row.indexEntry().atMillis()));
      }
    }
    return dates;
  }
}
