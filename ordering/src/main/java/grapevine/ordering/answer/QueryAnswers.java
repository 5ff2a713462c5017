package grapevine.ordering.answer;

import grapevine.common.Json;
import grapevine.common.JsonRefused;
import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.ReadWatched;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.catalogue.CatalogueQueries;
import grapevine.ordering.deliveries.AreaAnswers;
import grapevine.ordering.deliveries.DeliveryAnswers;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.messages.MessageAnswers;
import grapevine.ordering.messages.MessageQuery;
import grapevine.ordering.orders.BasketAnswers;
import grapevine.ordering.orders.OrderAnswers;
import grapevine.ordering.orders.OrderQueries;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderReader.Safety;
import grapevine.ordering.orders.WorkLists;
import grapevine.ordering.places.PlaceQuery;
import grapevine.ordering.places.PlaceReader;
import grapevine.ordering.places.ProviderMode;
import grapevine.ordering.restaurants.FavouriteReader;
import grapevine.ordering.restaurants.KitchenReader;
import grapevine.ordering.restaurants.RestaurantAnswers;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.reviews.ListReviews;
import grapevine.ordering.reviews.ReviewReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.takings.GetTakings;
import grapevine.ordering.takings.TakingsReader;
import grapevine.ordering.vouchers.GetVoucher;
import grapevine.ordering.vouchers.VoucherReader;
import grapevine.protocol.Payload;

/** Passes each query to the readers of its feature. They all read the same committed state. */
public final class QueryAnswers {
  private final FactReader facts;
  private final OrderAnswers orderAnswers;
  private final WorkLists lists;
  private final AreaAnswers areas;
  private final AccountReader accounts;
  private final PlaceReader places;
  private final ReviewReader reviews;
  private final RestaurantAnswers restaurants;
  private final VoucherReader vouchers;
  private final TakingsReader takings;
  private final OrderQueries orders;
  private final DeliveryAnswers deliveries;
  private final MessageAnswers messages;

  /**
   * @param providers whether this replica manager uses providers of open data
   */
  QueryAnswers(
      CommittedState committed,
      Safety safety,
      CatalogueQueries catalogue,
      RestaurantMemory memory,
      ProviderMode providers) {
    OrderReader reader = new OrderReader(committed, safety);
    KitchenReader kitchens = new KitchenReader(committed, memory, catalogue.catalogue());
    facts = new FactReader(committed, memory.facts());
    orderAnswers = new OrderAnswers(committed, reader, facts, memory.orders());
    lists = new WorkLists(committed);
    areas = new AreaAnswers(lists, orderAnswers, kitchens);
    accounts = new AccountReader(committed, facts);
    places = new PlaceReader(committed, memory.facts(), catalogue, providers);
    reviews = new ReviewReader(committed, memory);
    restaurants =
        new RestaurantAnswers(
            kitchens, reviews, new FavouriteReader(committed), facts, catalogue, places);
    vouchers = new VoucherReader(committed, facts, catalogue.catalogue());
    takings = new TakingsReader(committed, reader, memory.takings());
    BasketAnswers baskets =
        new BasketAnswers(
            committed, kitchens, facts, vouchers, reader, orderAnswers, catalogue, places);
    orders = new OrderQueries(committed, baskets, orderAnswers, lists, facts, takings::looks);
    deliveries = new DeliveryAnswers(lists, reader, orderAnswers, areas, facts);
    messages = new MessageAnswers(committed, reader, orderAnswers, reviews);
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
    if (query instanceof OrderQuery<?> asked) {
      return orders.answer(asked);
    }
    if (query instanceof AccountQuery<?> asked) {
      return accounts.answer(asked);
    }
    if (query instanceof RestaurantQuery<?> asked) {
      return restaurants.answer(asked);
    }
    if (query instanceof DeliveryQuery<?> asked) {
      return deliveries.answer(asked);
    }
    if (query instanceof MessageQuery<?> asked) {
      return messages.answer(asked);
    }
    if (query instanceof PlaceQuery<?> asked) {
      return places.answer(asked);
    }
    if (query instanceof ListReviews asked) {
      return reviews.answer(asked);
    }
    if (query instanceof GetVoucher asked) {
      return vouchers.answer(asked);
    }
    GetTakings get = (GetTakings) query;
    return facts.isRunBy(get.viewer(), get.restaurantId())
        ? takings.answer(get)
        : OrderAnswers.onlyForOwner();
  }
}
