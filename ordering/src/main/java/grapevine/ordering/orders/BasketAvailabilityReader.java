package grapevine.ordering.orders;

import grapevine.ordering.BusinessDay;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.offers.OfferCandidate;
import grapevine.ordering.orders.OrderStorageSchema.QuarterLimitFact;
import grapevine.ordering.orders.OrderStorageSchema.QuartersFact;
import grapevine.ordering.restaurants.StockStorageSchema;
import grapevine.ordering.state.CommittedState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads what can limit a basket: the stock, and full time slots. */
record BasketAvailabilityReader(FactReader facts) {
  /** The longest preparation and travel time that an order can have. */
  private static final long TODAY_MILLIS_MAX = TimeUnit.HOURS.toMillis(8);

  BasketAvailability limits(QuoteRequest basket, List<OfferCandidate> offers, long atMillis)
      throws CommittedState.Outdated {
    if (!isAnyDecided()) {
      return BasketAvailability.NONE.with(offers);
    }
    // An order for now may count for a quarter of the next day.
    long from = basket.wantedAt() == null ? atMillis : basket.wantedAtMillis();
    RemainingSlotCapacity quarters = quarters(basket.restaurantId(), from, from + TODAY_MILLIS_MAX);
    long promisedUntil = StockRules.promisesCountUntil(laterDayMillis(basket, atMillis), atMillis);
    return new BasketAvailability(
        StockStorageSchema.stockOf(basket.restaurantId(), promisedUntil, facts),
        offers,
        quarters,
        facts.settings().serviceFee());
  }

  /** The start of the business day that a basket is for. Null if that day has begun. */
  Long laterDayMillis(QuoteRequest basket, long atMillis) throws CommittedState.Outdated {
    if (basket.wantedAt() == null) {
      return null;
    }
    long start = BusinessDay.at(basket.wantedAtMillis(), facts.region().zone()).startMillis();
    return start > atMillis ? start : null;
  }

  /** The limit of a restaurant, and the orders for all days that begin between these times. */
  RemainingSlotCapacity quarters(String restaurantId, long fromMillis, long untilMillis)
      throws CommittedState.Outdated {
    Optional<Integer> perQuarter =
        facts
            .find(OrderStorageSchema.quarterLimitKey(restaurantId), QuarterLimitFact.class)
            .map(QuarterLimitFact::perQuarter);
    if (perQuarter.isEmpty()) {
      return RemainingSlotCapacity.UNLIMITED;
    }
    Map<Long, QuartersFact> taken = new HashMap<>();
    for (long day = QuarterHour.dayOf(fromMillis); day <= QuarterHour.dayOf(untilMillis); day++) {
      taken.put(
          day,
          facts
              .find(OrderStorageSchema.quartersKey(restaurantId, day), QuartersFact.class)
              .orElse(QuartersFact.NONE));
    }
    return new RemainingSlotCapacity(perQuarter.get(), taken);
  }

  /** Saves look-ups: there are no facts before the first forced update. */
  private boolean isAnyDecided() {
    return facts.committed().timestamps().value().forced() > 0;
  }
}
