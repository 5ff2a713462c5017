package grapevine.ordering.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;

/**
 * Forced: sets how many orders a restaurant takes for each quarter of an hour.
 *
 * @param perQuarter null for no limit
 */
public record SetQuarterLimit(String restaurantId, Integer perQuarter) implements ForcedOperation {
  static final OperationType TYPE = new OperationType("set-quarter-limit", SetQuarterLimit.class);

  public SetQuarterLimit {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    if (perQuarter != null) {
      Bounds.number("perQuarter", perQuarter, 0, Bounds.QUARTER_ORDERS);
    }
  }

  @Override
  public int level() {
    return FeatureLevel.ABOVE_FIRST;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    state.keep(
        OrderFacts.quarterLimitKey(restaurantId), new OrderFacts.QuarterLimitFact(perQuarter));
    return ForcedResult.DONE;
  }
}
