package grapevine.ordering.takings;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationType;
import org.jspecify.annotations.NullMarked;

/**
 * Forced update: cash goes into or out of the till without a sale, unless the day is cashed up.
 *
 * @param day the business day of {@code atMillis}
 * @param pence negative for cash that is paid out
 * @param by the account that has recorded it
 */
@NullMarked
public record MoveTillCash(
    String restaurantId, String day, long pence, String reason, String by, long atMillis)
    implements ForcedOperation {
  public static final OperationKind KIND = new OperationKind(91, "till_cash_moved");
  public static final OperationType TYPE =
      new OperationType(
          "move-till-cash", MoveTillCash.class, KIND, fields -> HandInCash.index(KIND, fields));

  public MoveTillCash {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.required("day", day, Bounds.NAME_CHARS);
    Bounds.number("pence", pence, -Bounds.SCALED_PENCE, Bounds.SCALED_PENCE);
    Bounds.required("reason", reason, Bounds.NOTE_CHARS);
    Bounds.required("by", by, Bounds.ID_CHARS);
  }

  /** A stored fact: how often cash was moved on one day. */
  record Count(int moves) {
    static final Count NONE = new Count(0);

    static String key(String restaurantId, String day) {
      return ForcedStorageSchema.key("cash-moves", restaurantId, day);
    }

    static int in(ForcedState state, String restaurantId, String day) {
      return state.find(key(restaurantId, day), Count.class).orElse(NONE).moves;
    }
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (state.get(CashUp.key(restaurantId, day)).isPresent()) {
      return ForcedResult.SUPERSEDED;
    }
    if (state.level() >= FeatureLevel.COUNTED_CASH_MOVES) {
      state.keep(Count.key(restaurantId, day), new Count(Count.in(state, restaurantId, day) + 1));
    }
    return ForcedResult.DONE;
  }

  @Override
  public boolean getsRow(ForcedResult result) {
    return result instanceof ForcedResult.Done;
  }
}
