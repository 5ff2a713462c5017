package grapevine.ordering.answer;

import grapevine.common.Json;
import grapevine.common.JsonRefused;
import grapevine.ordering.Answer;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.ListOffersNear;
import grapevine.ordering.ProviderMode;
import grapevine.ordering.Query;
import grapevine.ordering.Quote;
import grapevine.ordering.QuoteRequest;
import grapevine.ordering.ReadWatched;
import grapevine.ordering.VoucherUse;
import grapevine.ordering.answer.OrderReader.Found;
import grapevine.ordering.answer.OrderReader.Safety;
import grapevine.ordering.catalogue.CatalogueQueries;
import grapevine.ordering.catalogue.Limits;
import grapevine.ordering.catalogue.Restaurant;
import grapevine.ordering.state.CommittedState;
import grapevine.protocol.CallId;
import grapevine.protocol.Payload;
import java.util.Locale;
import java.util.Optional;

/**
 * Answers queries from one committed state and the catalogue. The state contains the results of
 * causal and of forced updates.
 */
public final class QueryAnswers {
  private final CommittedState committed;
  private final OrderReader orders;
  private final FactReader facts;
  private final AccountReader accounts;
  private final OrderAnswers orderAnswers;
  private final WorkLists lists;
  private final AreaAnswers areas;
  private final WorkAnswers workAnswers;
  private final TalkAnswers talks;
  private final RestaurantAnswers restaurants;
  private final CatalogueQueries catalogue;
  private final PlaceReader places;

  /**
   * @param providers whether this replica manager uses providers of open data
   */
  QueryAnswers(
      CommittedState committed,
      Safety safety,
      CatalogueQueries catalogue,
      RestaurantMemory memory,
      ProviderMode providers) {
    this.committed = committed;
    this.orders = new OrderReader(committed, safety);
    this.facts = new FactReader(committed, memory.facts());
    this.accounts = new AccountReader(committed, facts);
    this.orderAnswers = new OrderAnswers(committed, orders, facts, memory.orders());
    this.lists = new WorkLists(committed);
    KitchenReader kitchens = new KitchenReader(committed, memory, catalogue.catalogue());
    this.areas = new AreaAnswers(lists, orderAnswers, kitchens);
    this.workAnswers =
        new WorkAnswers(
            lists, orderAnswers, facts, new TakingsReader(committed, orders, memory.takings()));
    ReviewReader reviews = new ReviewReader(committed, memory);
    this.talks = new TalkAnswers(committed, orders, orderAnswers, reviews);
    this.places = new PlaceReader(committed, memory.facts(), catalogue, providers);
    this.restaurants =
        new RestaurantAnswers(
            committed,
            kitchens,
            reviews,
            new FavouriteReader(committed),
            facts,
            orders,
            catalogue,
            places);
    this.catalogue = catalogue;
  }

  Answer answer(Payload payload) throws CommittedState.Outdated {
    Query<?> query;
    try {
      query = Json.readOwn(payload.bytes(), Query.class);
    } catch (JsonRefused e) {
      return new Answer.Invalid(e.code(), e.pointer(), e.getMessage());
    }
    return answer(query);
  }

  private Answer answer(Query<?> query) throws CommittedState.Outdated {
    if (query instanceof ReadWatched read) {
      return new WatchAnswers(lists, orderAnswers, areas, facts, this::answer).answer(read);
    }
    if (query instanceof ListOffersNear list) {
      return areas.answer(list);
    }
    if (query instanceof Query.GetOrder get) {
      return orderAnswers.order(get);
    }
    if (query instanceof Query.GetAdjustment get) {
      return Adjustments.find(get.orderId(), committed);
    }
    if (query instanceof Query.ListOrders list) {
      return orderAnswers.own(list);
    }
    if (query instanceof Query.PrepareOrder prepare) {
      return prepared(prepare);
    }
    if (query instanceof Query.OfAccounts<?> asked) {
      return accounts.answer(asked);
    }
    if (WorkAnswers.isAsked(query)) {
      return workAnswers.answer(query);
    }
    if (query instanceof Query.Talk<?> talk) {
      return talks.answer(talk);
    }
    if (query instanceof Query.OfKitchen<?> asked) {
      return restaurants.answer(asked);
    }
    if (query instanceof Query.OfPlaces<?> asked) {
      return places.answer(asked);
    }
    return isOfFacts(query) ? answerFromFacts(query) : answerOfRestaurants(query);
  }

  private static boolean isOfFacts(Query<?> query) {
    return query instanceof Query.GetName
        || query instanceof Query.GetClaim
        || query instanceof Query.GetStock
        || query instanceof Query.GetVoucher;
  }

  private Answer answerFromFacts(Query<?> query) throws CommittedState.Outdated {
    if (query instanceof Query.GetName get) {
      return facts.name(get.kind(), get.name());
    }
    if (query instanceof Query.GetClaim get) {
      return claim(get);
    }
    if (query instanceof Query.GetStock get) {
      return facts.stock(get.restaurantId(), get.itemIds());
    }
    String code = ((Query.GetVoucher) query).code();
    if (catalogue.catalogue().hasVoucher(code)) {
      return new Answer.FoundVoucher(code.strip().toUpperCase(Locale.ROOT), true, 0, 0, 0);
    }
    return facts.voucher(restaurants.meantVoucher(code).orElse(code));
  }

  private Answer claim(Query.GetClaim get) throws CommittedState.Outdated {
    Optional<Found> order = orders.find(get.orderId());
    if (order.isEmpty()) {
      return new Answer.NotFound("ORDER_UNKNOWN", "there is no order with this id");
    }
    return new Answer.FoundClaim(
        get.orderId(),
        order.get().order().service(),
        order.get().exactStatus(),
        facts.courierOf(get.orderId()).orElse(null));
  }

  private Answer answerOfRestaurants(Query<?> query) throws CommittedState.Outdated {
    if (query instanceof Query.FindRestaurants find) {
      return restaurants.answer(find);
    }
    if (query instanceof Query.GetRestaurant get) {
      return restaurants.answer(get);
    }
    return query instanceof Query.GetMenu get
        ? restaurants.answer(get)
        : restaurants.answer((Query.GetQuote) query);
  }

  private Answer prepared(Query.PrepareOrder prepare) throws CommittedState.Outdated {
    QuoteRequest request = restaurants.meant(prepare.request());
    Optional<VoucherUse> voucherUse = restaurants.voucherUse(request);
    Limits limits = facts.limits(request, voucherUse, prepare.customerId(), prepare.atMillis());
    Optional<Restaurant> restaurant = restaurants.restaurant(request.restaurantId());
    Optional<Quote> quote =
        restaurant.isEmpty()
            ? Optional.empty()
            : Optional.of(restaurants.quote(restaurant.get(), request, limits, prepare.atMillis()));
    // If the order exists already, its update finds that out. Only before a refusal must the order
    // be looked up here. Otherwise a retry would be refused because the restaurant has closed
    // meanwhile, or the last portion is gone.
    boolean mustBeForced =
        limits.touch(request) || voucherUse.isPresent() || isDecided(prepare.orderId());
    boolean isLookedUp =
        prepare.thorough() || mustBeForced || quote.isEmpty() || !quote.get().orderable();
    Optional<Found> existing =
        isLookedUp ? orderAnswers.own(prepare.orderId(), prepare.customerId()) : Optional.empty();
    if (existing.isEmpty() && quote.isEmpty()) {
      return CatalogueQueries.restaurantUnknown();
    }
    return new Answer.Prepared(
        existing.map(Found::order).orElse(null),
        existing.map(Found::requestHash).orElse(null),
        // Null only if the order exists, and its key was used again for an unknown restaurant.
        quote.orElse(null),
        restaurant.map(Restaurant::name).orElse(null),
        mustBeForced,
        voucherUse.orElse(null),
        request.equals(prepare.request()) ? null : request.voucher(),
        restaurants.pickUp(request, restaurant));
  }

  /**
   * Whether the order was decided in the forced sequence. The decision stays valid, even if it was
   * a refusal and nothing in the basket is limited any more.
   */
  private boolean isDecided(String orderId) throws CommittedState.Outdated {
    Optional<CallId> callId = CanonicalHash.callIdOf(orderId);
    return callId.isPresent() && facts.isDecided(callId.get());
  }
}
