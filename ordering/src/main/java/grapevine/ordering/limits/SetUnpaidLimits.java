package grapevine.ordering.limits;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.IndexedFields;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationType;
import org.jspecify.annotations.NullMarked;

/** Causal update: replaces a restaurant's limits on unpaid orders. The last one wins. */
@NullMarked
public record SetUnpaidLimits(String restaurantId, UnpaidLimits limits, long atMillis)
    implements Operation {
  public static final OperationKind KIND = new OperationKind(55, "unpaid_limits");
  public static final OperationType TYPE =
      new OperationType("set-unpaid-limits", SetUnpaidLimits.class)
          .keyedBy(KIND, IndexedFields::restaurantId, KIND::register, id -> null)
          .since(FeatureLevel.UNPAID_LIMITS);

  public SetUnpaidLimits {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.present("limits", limits);
  }
}
