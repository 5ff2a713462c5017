package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import java.util.Objects;
import java.util.Optional;

/**
 * Forced update: fixes the totals of a business day. A decision cannot read orders, so the update
 * carries the totals. The first cash-up of a day stands, and another one is refused if it has a
 * different count of the till.
 *
 * @param day such as 2026-12-24
 * @param cashMoves how often cash had been paid in or out when the till was confirmed. The cash-up
 *     is refused if that has changed. Null, and then not written, for no such check
 */
public record CashUpDay(
    String restaurantId,
    String day,
    CashUp cashUp,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer cashMoves)
    implements ForcedOperation {
  public static final OperationType TYPE = new OperationType("cash-up-day", CashUpDay.class);

  public CashUpDay {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.required("day", day, Bounds.NAME_CHARS);
    Bounds.present("cashUp", cashUp);
  }

  public CashUpDay(String restaurantId, String day, CashUp cashUp) {
    this(restaurantId, day, cashUp, null);
  }

  @Override
  public int level() {
    return cashMoves == null ? ForcedOperation.super.level() : FeatureLevel.COUNTED_CASH_MOVES;
  }

  /** The key of the day's {@link CashUp}. */
  public String key() {
    return CashUp.key(restaurantId, day);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = key();
    Optional<CashUp> first = state.find(key, CashUp.class);
    if (first.isEmpty()) {
      if (cashMoves != null && cashMoves != MoveTillCash.Count.in(state, restaurantId, day)) {
        return new ForcedResult.AccountChanged();
      }
      state.keep(key, cashUp);
    }
    Long counted = first.orElse(cashUp).countedCashPence();
    return Objects.equals(counted, cashUp.countedCashPence())
        ? ForcedResult.DONE
        : ForcedResult.SUPERSEDED;
  }
}
