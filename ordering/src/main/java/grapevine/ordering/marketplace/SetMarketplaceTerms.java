package grapevine.ordering.marketplace;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: sets terms from a day on. A decision knows no calendar, so the front end checks
 * that the day is not in an earlier month. It is superseded if the schedule is full.
 *
 * @param restaurantId null for the default terms
 * @param keepsLater true if terms that begin later stay. Else null, and not written: they are
 *     deleted
 */
@NullMarked
public record SetMarketplaceTerms(
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String restaurantId,
    TermsSchedule.Period period,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean keepsLater)
    implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("set-marketplace-terms", SetMarketplaceTerms.class);

  public SetMarketplaceTerms {
    Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.present("period", period);
  }

  @Override
  public int level() {
    int level = keepsLater == null ? TYPE.level() : FeatureLevel.CONFIRMED_TERMS;
    MarketplaceTerms terms = period.terms();
    return terms == null || terms.leastFeePence() == null
        ? level
        : Math.max(level, FeatureLevel.COURIER_PAY);
  }

  TermsSchedule appliedTo(TermsSchedule schedule) {
    return schedule.with(period, keepsLater != null);
  }

  /** Whether it would change the schedule. */
  public boolean changes(ForcedState state) {
    return !appliedTo(before(state)).equals(before(state));
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    TermsSchedule after = appliedTo(before(state));
    if (after.periods().size() > TermsSchedule.PERIODS_MAX) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(TermsSchedule.key(restaurantId), after);
    return ForcedResult.DONE;
  }

  private TermsSchedule before(ForcedState state) {
    return state
        .find(TermsSchedule.key(restaurantId), TermsSchedule.class)
        .orElse(TermsSchedule.EMPTY);
  }
}
