package grapevine.ordering.answer;

import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.access.AccessReader;
import grapevine.ordering.access.ListAccess;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.contacts.GetContacts;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.DeliveryQueryHandler;
import grapevine.ordering.deliveries.OfferAreaReader;
import grapevine.ordering.erasure.ErasureQuery;
import grapevine.ordering.erasure.ErasureReader;
import grapevine.ordering.mail.ConsentQuery;
import grapevine.ordering.mail.ConsentReader;
import grapevine.ordering.mail.MailQuery;
import grapevine.ordering.mail.MailReader;
import grapevine.ordering.marketplace.GetMarketplaceTerms;
import grapevine.ordering.messages.MessageQuery;
import grapevine.ordering.messages.MessageQueryHandler;
import grapevine.ordering.offers.ListRestaurantOffers;
import grapevine.ordering.offers.OfferReader;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.office.OfficeQueryHandler;
import grapevine.ordering.orders.BasketQueryHandler;
import grapevine.ordering.orders.LimitQuery;
import grapevine.ordering.orders.OpenOrderLists;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderQueryDispatcher;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderReader.Durability;
import grapevine.ordering.orders.OrderScreener;
import grapevine.ordering.orders.RelatedOrderFinder;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.places.PlaceQuery;
import grapevine.ordering.places.PlaceReader;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.CatalogueFact;
import grapevine.ordering.restaurants.FavouriteReader;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.RestaurantQueryHandler;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.reviews.GetReview;
import grapevine.ordering.reviews.ListReviews;
import grapevine.ordering.reviews.ReviewReader;
import grapevine.ordering.secondfactor.SecondFactorQuery;
import grapevine.ordering.secondfactor.SecondFactorReader;
import grapevine.ordering.shops.ShopQuery;
import grapevine.ordering.shops.ShopReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.tablets.TabletQuery;
import grapevine.ordering.tablets.TabletReader;
import grapevine.ordering.takings.DiscrepancyReader;
import grapevine.ordering.takings.GetReceipt;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.ReceiptReader;
import grapevine.ordering.takings.TakingsReader;
import grapevine.ordering.vouchers.GetVoucher;
import grapevine.ordering.vouchers.ListVouchers;
import grapevine.ordering.vouchers.VoucherReader;
import grapevine.ordering.watch.ReadWatched;
import grapevine.ordering.webhooks.WebhookQuery;
import grapevine.ordering.webhooks.WebhookReader;
import grapevine.protocol.Payload;
import java.util.Optional;

/**
 * Passes each query to the readers of its feature. All readers for one query see the same committed
 * state.
 *
 * @param providers whether this replica manager uses providers of open data
 * @param keyFileMode as in {@link FactReader}
 */
record QueryDispatcher(
    CommittedState committed,
    Durability safety,
    BuiltInCatalogueSearch catalogue,
    QueryCaches memory,
    OpenDataMode providers,
    Optional<StripeMode> keyFileMode) {
  /** The answer, ready to be sent. */
  Payload answer(Payload payload) throws CommittedState.Outdated {
    Query<?> query = payload.decoded(Query.class).orElse(null);
    if (query != null) {
      Answer answer =
          query instanceof OrderQuery.GetOrder get ? orders().order(get) : answer(query);
      // Only encoding leaves out the fields that are not agreed yet.
      Class<?> allFields = FeatureLevel.viewOf(FeatureLevel.KNOWN);
      return FeatureLevel.viewOf(committed.level()).equals(allFields)
          ? Payload.lazy(answer, () -> Json.bytes(answer, allFields))
          : encode(answer);
    }
    try {
      query = Json.readOwn(payload.bytes(), Query.class);
    } catch (InvalidJsonException e) {
      return encode(new Answer.Invalid(e.code(), e.pointer(), e.getMessage()));
    }
    return query instanceof OrderQuery.GetOrder get
        ? memory.orders().read(payload, committed, safety, () -> orders().order(get), this::encode)
        : encode(answer(query));
  }

  // R26: a front end of the previous release refuses fields that it does not know.
  private Payload encode(Answer answer) {
    return Payload.of(Json.bytes(answer, FeatureLevel.viewOf(committed.level())));
  }

  private OrderQueryHandler orders() {
    // A cached answer depends on whether couriers need an approval, and so on the demo.
    CatalogueFact.dependOn(committed);
    FactReader facts = new FactReader(committed, catalogue.catalogue().isDemo(), keyFileMode);
    return new OrderQueryHandler(committed, new OrderReader(committed, safety), facts);
  }

  private Answer answer(Query<?> query) throws CommittedState.Outdated {
    try {
      return ofFeature(query);
    } catch (CursorCodec.Refused e) {
      return new Answer.Invalid(
          "PARAMETER_INVALID", "cursor", "not a cursor of this list: leave it out to start again");
    }
  }

  private Answer ofFeature(Query<?> query) throws CommittedState.Outdated {
    OrderQueryHandler orders = orders();
    OrderReader reader = orders.orders();
    FactReader facts = orders.facts();
    OpenOrderLists lists = new OpenOrderLists(committed);
    CommittedState menus =
        query instanceof OrderQuery.GetEarlierQuote get
            ? committed.without(row -> RestaurantEdit.isAfter(row, get.quote().atMillis()))
            : committed;
    RestaurantReader restaurants =
        new RestaurantReader(menus, memory.restaurants(), catalogue.catalogue());
    OfferAreaReader areas = new OfferAreaReader(lists, orders, restaurants);
    PlaceReader places = new PlaceReader(facts, catalogue.catalogue(), providers);
    ShopReader shops = new ShopReader(facts, restaurants, memory.restaurants().profiled());
    ReviewReader reviews = new ReviewReader(committed, memory.ratings());
    VoucherReader vouchers = new VoucherReader(committed, facts, catalogue.catalogue());
    TakingsReader takings = new TakingsReader(committed, reader, facts, memory.takings());
    if (query instanceof ReadWatched read) {
      return new WatchQueryHandler(lists, orders, areas, facts, this::answer).answer(read);
    }
    if (query instanceof OrderQuery<?> asked) {
      BasketQueryHandler baskets =
          new BasketQueryHandler(committed, restaurants, facts, vouchers, reader, orders, places);
      return new OrderQueryDispatcher(committed, baskets, orders, lists, facts, takings::looks)
          .answer(asked);
    }
    if (query instanceof LimitQuery<?> asked) {
      return limits(
          asked, new OrderScreener(facts, reader, restaurants), new RelatedOrderFinder(orders));
    }
    if (query instanceof AccountQuery<?> asked) {
      return new AccountReader(committed, facts).answer(asked);
    }
    RestaurantQueryHandler listings =
        new RestaurantQueryHandler(
            restaurants, reviews, new FavouriteReader(committed), facts, catalogue, places);
    if (query instanceof RestaurantQuery<?> asked) {
      return shops.addTo(listings.answer(asked));
    }
    if (query instanceof ShopQuery<?> asked) {
      return shops.answer(asked);
    }
    if (query instanceof DeliveryQuery<?> asked) {
      return new DeliveryQueryHandler(lists, orders, areas, facts).answer(asked);
    }
    if (query instanceof MessageQuery<?> asked) {
      return new MessageQueryHandler(committed, reader, orders, reviews).answer(asked);
    }
    if (query instanceof OfficeQuery<?> asked) {
      return new OfficeQueryHandler(
              committed,
              facts,
              orders,
              restaurants,
              memory.restaurants().profiled(),
              catalogue.catalogue())
          .answer(asked);
    }
    if (query instanceof ErasureQuery<?> asked) {
      return new ErasureReader(orders, restaurants, providers).answer(asked);
    }
    if (query instanceof PlaceQuery.ListPostcodes asked
        && facts.region().conventions().hasNamedAreas()) {
      return listings.areas(asked);
    }
    if (query instanceof PlaceQuery<?> asked) {
      return places.answer(asked);
    }
    if (query instanceof ListReviews asked) {
      return reviews.answer(asked);
    }
    if (query instanceof GetReview asked) {
      return reviews.answer(asked);
    }
    if (query instanceof ListRestaurantOffers asked) {
      return restaurants.card(asked.restaurantId()).isEmpty()
          ? BuiltInCatalogueSearch.restaurantUnknown()
          : new OfferReader(committed, vouchers).answer(asked);
    }
    if (query instanceof ListVouchers asked) {
      return vouchers.answer(asked);
    }
    if (query instanceof GetVoucher asked) {
      return vouchers.answer(asked);
    }
    if (query instanceof WebhookQuery<?> asked) {
      return new WebhookReader(committed).answer(asked);
    }
    if (query instanceof GetContacts asked) {
      return new ContactReader(facts).answer(asked);
    }
    if (query instanceof ConsentQuery<?> asked) {
      return new ConsentReader(facts, restaurants).answer(asked);
    }
    if (query instanceof Settings.GetSettings) {
      return new Settings.FoundSettings(facts.settings());
    }
    if (query instanceof Connections.GetConnections) {
      return Connections.FoundConnections.in(committed);
    }
    if (query instanceof GetReceipt asked) {
      return new ReceiptReader(committed, orders, restaurants).answer(asked, facts.region());
    }
    if (query instanceof MailQuery<?> asked) {
      return new MailReader(facts, new ReceiptReader(committed, orders, restaurants)).answer(asked);
    }
    if (query instanceof SecondFactorQuery<?> asked) {
      return new SecondFactorReader(facts).answer(asked);
    }
    if (query instanceof ListAccess asked) {
      return new AccessReader(facts, new TabletReader(facts, reader)).answer(asked);
    }
    if (query instanceof TabletQuery<?> asked) {
      return new TabletReader(facts, reader).answer(asked);
    }
    if (query instanceof LedgerQuery.GetCashUpTime asked) {
      return new DiscrepancyReader(facts, reader).answer(asked);
    }
    if (query instanceof LedgerQuery.PrepareSettlement asked) {
      return new DiscrepancyReader(facts, reader).answer(asked);
    }
    if (query instanceof LedgerQuery.GetCreditNotes asked) {
      return new ReceiptReader(committed, orders, restaurants).answer(asked, facts.region());
    }
    if (query instanceof GetMarketplaceTerms asked) {
      return asked.answer(committed);
    }
    if (query instanceof LedgerQuery.ReadReportStep asked) {
      return takings.answer(asked);
    }
    return takings.answer(query);
  }

  private static Answer limits(
      LimitQuery<?> query, OrderScreener screener, RelatedOrderFinder related)
      throws CommittedState.Outdated {
    if (query instanceof LimitQuery.ScreenOrder asked) {
      return screener.answer(asked);
    }
    if (query instanceof LimitQuery.GetOrderSource asked) {
      return screener.answer(asked);
    }
    if (query instanceof LimitQuery.GetLimitsAndBlocks asked) {
      return screener.answer(asked);
    }
    if (query instanceof LimitQuery.ListRelatedOrders asked) {
      return related.answer(asked);
    }
    return related.answer((LimitQuery.PrepareBlock) query);
  }
}
