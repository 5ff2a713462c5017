package grapevine.ordering.answer;

import grapevine.ordering.Query;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderReader.Durability;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.CatalogueFact;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.takings.TakingsReader;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import java.util.Optional;

/**
 * Answers queries as one replica manager. Thread-safe.
 *
 * @param me the replica manager that answers
 * @param catalogue applies until the cluster has stored its own; see {@link CatalogueFact}
 * @param providers how it uses providers of open data until then
 * @param keyFileMode as in {@link FactReader}
 */
public record QueryEngine(
    MemberId me,
    BuiltInCatalogueSearch catalogue,
    QueryCaches caches,
    OpenDataMode providers,
    Optional<StripeMode> keyFileMode) {
  /** For a replica manager that was started without a Stripe key. */
  public QueryEngine(
      MemberId me, BuiltInCatalogueSearch catalogue, QueryCaches caches, OpenDataMode providers) {
    this(me, catalogue, caches, providers, Optional.empty());
  }

  public QueryResult answer(Payload query, CommittedState state) throws CommittedState.Outdated {
    Optional<QueryResult> known = recall(query, state);
    if (known.isPresent()) {
      return known.get();
    }
    Durability safety = safety(state.timestamps());
    OpenDataMode mode = CatalogueFact.in(state).map(CatalogueFact::providers).orElse(providers);
    QueryDispatcher answers =
        new QueryDispatcher(state, safety, catalogue.in(state), caches, mode, keyFileMode);
    return result(answers.answer(query), state.timestamps(), safety);
  }

  /** The same result as {@link #answer} if it is remembered, and empty otherwise. Reads no row. */
  public Optional<QueryResult> recall(Payload query, CommittedState state) {
    if (query.decoded(Query.class).isPresent()) {
      return Optional.empty(); // Reading an order costs less than parsing the remembered answer.
    }
    Durability safety = safety(state.timestamps());
    return caches
        .orders()
        .find(query, state, safety)
        .map(known -> result(known, state.timestamps(), safety));
  }

  // R6a: the shown data is on two disks if another member has all updates of mine in it.
  private Durability safety(Timestamps timestamps) {
    boolean isOnTwoDisks = timestamps.value().get(me) <= timestamps.confirmed();
    return new Durability(timestamps.settled(), isOnTwoDisks ? 2 : 1);
  }

  private static QueryResult result(Payload answer, Timestamps timestamps, Durability safety) {
    return new QueryResult(answer, timestamps.value(), timestamps.lamport(), safety.durability());
  }

  /** Whether {@link #readAhead} has anything to do. */
  public boolean isAnyUnread() {
    return caches.restaurants().isAnyUnread() || caches.takings().ahead().isAny();
  }

  /**
   * A list of restaurants has to read all that are new or have changed, and the sums of a year have
   * to read all its orders. This reads a restaurant or a day ahead, on a thread that has nothing
   * else to do. Returns false if there is none.
   */
  public boolean readAhead(CommittedState state) throws CommittedState.Outdated {
    OrderReader orders = OrderReader.once(state);
    BuiltInCatalogue builtIn = catalogue.in(state).catalogue();
    FactReader facts = new FactReader(state, builtIn.isDemo());
    return new RestaurantReader(state, caches.restaurants(), builtIn).readAhead()
        || new TakingsReader(state, orders, facts, caches.takings()).readAhead();
  }
}
