package grapevine.ordering.takings;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationType;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a day's books find an order for a later day that is handed over on this one. It is written
 * before the hand-over, which dates the sale, so it changes nothing if that never follows. Neither
 * needs a majority.
 *
 * @param order the order's id
 * @param atMillis the time of the hand-over
 */
@NullMarked
public record ListEarlySale(String restaurantId, String order, long atMillis) implements Operation {
  static final OperationKind KIND = new OperationKind(101, "early_sale");

  public static final OperationType TYPE =
      new OperationType(
              "list-early-sale",
              ListEarlySale.class,
              KIND,
              fields -> HandInCash.index(KIND, fields))
          .since(FeatureLevel.CAUSAL_EARLY_SALES);

  public ListEarlySale {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    DerivedIds.requireOrderId(order);
  }
}
