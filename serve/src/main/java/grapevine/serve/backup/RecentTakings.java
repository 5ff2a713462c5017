package grapevine.serve.backup;

import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.restaurants.RestaurantsWithProfile;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.takings.GetTakings;
import grapevine.ordering.takings.Takings;
import grapevine.ordering.takings.TakingsCache;
import grapevine.ordering.takings.TakingsReader;
import java.time.Instant;
import java.time.LocalDate;

/** The takings of the week before a moment, which a drill compares. */
record RecentTakings(long atMillis, long orders, long totalPence) {
  private static final int DAYS = 7;

  /** The digest covers all restaurants; this shows that the restored data can be read. */
  private static final int RESTAURANTS_MAX = 20;

  private static final Viewer OPERATOR = new Viewer("drill", "drill", Role.OPERATOR);

  static RecentTakings of(CommittedState state, long atMillis) throws CommittedState.Outdated {
    FactReader facts = new FactReader(state, false);
    TakingsReader reader =
        new TakingsReader(state, OrderReader.once(state), facts, new TakingsCache());
    String from =
        LocalDate.ofInstant(Instant.ofEpochMilli(atMillis), facts.region().zone())
            .minusDays(DAYS - 1)
            .toString();
    long orders = 0;
    long totalPence = 0;
    for (String id :
        new RestaurantsWithProfile().ids(state).stream().sorted().limit(RESTAURANTS_MAX).toList()) {
      Takings takings =
          ((GetTakings.FoundTakings)
                  reader.answer(new GetTakings(id, OPERATOR, from, DAYS, atMillis)))
              .takings();
      orders += takings.orders();
      totalPence += takings.totalPence();
    }
    return new RecentTakings(atMillis, orders, totalPence);
  }
}
