package grapevine.ordering.marketplace;

import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.state.CommittedState;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads a restaurant's terms. The front end checks who may.
 *
 * @param restaurantId null for only the default terms
 */
@NullMarked
public record GetMarketplaceTerms(@Nullable String restaurantId)
    implements Query<GetMarketplaceTerms.FoundMarketplaceTerms> {
  public GetMarketplaceTerms {
    Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
  }

  public record FoundMarketplaceTerms(TermsSchedule defaults, TermsSchedule own) implements Answer {
    /**
     * The terms of an order that was sold on this day. They also apply to its later refunds.
     *
     * @param unset those that apply while no operator has set any
     */
    public MarketplaceTerms on(LocalDate day, MarketplaceTerms unset) {
      return own.on(day).or(() -> defaults.on(day)).orElse(unset);
    }

    /** As they would be after this update. */
    public FoundMarketplaceTerms after(SetMarketplaceTerms set) {
      return set.restaurantId() == null
          ? new FoundMarketplaceTerms(set.appliedTo(defaults), own)
          : new FoundMarketplaceTerms(defaults, set.appliedTo(own));
    }

    /** The terms of the first day, and each change up to the last day. */
    public List<TermsSchedule.Period> between(
        LocalDate first, LocalDate last, MarketplaceTerms unset) {
      List<TermsSchedule.Period> periods = new ArrayList<>();
      for (LocalDate day = first; !day.isAfter(last); day = day.plusDays(1)) {
        if (day.equals(first) || !on(day, unset).equals(on(day.minusDays(1), unset))) {
          periods.add(new TermsSchedule.Period(day.toString(), on(day, unset)));
        }
      }
      return periods;
    }
  }

  public FoundMarketplaceTerms answer(CommittedState committed) throws CommittedState.Outdated {
    return new FoundMarketplaceTerms(
        read(null, committed),
        restaurantId == null ? TermsSchedule.EMPTY : read(restaurantId, committed));
  }

  private static TermsSchedule read(@Nullable String restaurantId, CommittedState committed)
      throws CommittedState.Outdated {
    return committed
        .fact(TermsSchedule.key(restaurantId), TermsSchedule.class)
        .orElse(TermsSchedule.EMPTY);
  }
}
