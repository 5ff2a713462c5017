package grapevine.frontend.api.orders;

import grapevine.common.LastUsed;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.protocol.Token;
import grapevine.protocol.VectorTimestamp;
import java.util.Map;
import java.util.Optional;

/**
 * A cache of priced baskets that can be ordered and contain nothing with limited portions. A price
 * found at some timestamp can be used for every client whose token is covered by that timestamp,
 * because a replica manager that is a little behind would answer the same. Entries expire quickly,
 * so that new prices are used soon.
 */
final class QuoteCache {
  static final long AGE_MILLIS_MAX = 5_000;
  static final int BASKETS_MAX = 1_024;

  /**
   * @param shown the timestamp of the state that gave the price
   */
  record Priced(OrderQuery.Prepared prepared, VectorTimestamp shown, long atMillis) {
    private boolean isFresh(long nowMillis) {
      return nowMillis >= atMillis && nowMillis - atMillis < AGE_MILLIS_MAX;
    }
  }

  private final Map<QuoteRequest, Priced> priced = LastUsed.map(BASKETS_MAX);

  /**
   * @param forcedSeen the highest F seen here. A price older than that is not used, because a
   *     forced update may have limited a dish since
   */
  Optional<Priced> find(QuoteRequest basket, Token token, long forcedSeen, long nowMillis) {
    Priced known = priced.get(basket);
    return known != null
            && known.isFresh(nowMillis)
            && known.shown().forced() >= forcedSeen
            && token.isCoveredBy(known.shown())
        ? Optional.of(known)
        : Optional.empty();
  }

  void put(QuoteRequest basket, Priced found) {
    if (found.prepared().quote().orderable() && found.prepared().personal() == null) {
      priced.put(basket, found);
    }
  }
}
