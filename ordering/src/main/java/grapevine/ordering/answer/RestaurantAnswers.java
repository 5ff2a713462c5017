package grapevine.ordering.answer;

import grapevine.ordering.Answer;
import grapevine.ordering.Attribution;
import grapevine.ordering.Basket;
import grapevine.ordering.OfferArea;
import grapevine.ordering.Operation;
import grapevine.ordering.Order;
import grapevine.ordering.OrderRights;
import grapevine.ordering.Position;
import grapevine.ordering.Postcode;
import grapevine.ordering.ProviderFact.AreaLoaded;
import grapevine.ordering.Query;
import grapevine.ordering.Quote;
import grapevine.ordering.QuoteRequest;
import grapevine.ordering.RestaurantPage;
import grapevine.ordering.RestaurantSummary;
import grapevine.ordering.Service;
import grapevine.ordering.Timing;
import grapevine.ordering.VoucherCode;
import grapevine.ordering.VoucherSpelling;
import grapevine.ordering.VoucherUse;
import grapevine.ordering.answer.KitchenReader.Run;
import grapevine.ordering.answer.OrderReader.Found;
import grapevine.ordering.catalogue.CatalogueQueries;
import grapevine.ordering.catalogue.CatalogueQueries.Shown;
import grapevine.ordering.catalogue.Limits;
import grapevine.ordering.catalogue.Neighbourhood;
import grapevine.ordering.catalogue.Place;
import grapevine.ordering.catalogue.Quarters;
import grapevine.ordering.catalogue.Restaurant;
import grapevine.ordering.catalogue.RestaurantCard;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.text.TypedVoucher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers queries about restaurants, as their owners run them now, from one committed state. */
final class RestaurantAnswers {
  private final CommittedState committed;
  private final KitchenReader kitchens;
  private final ReviewReader reviews;
  private final FavouriteReader favourites;
  private final FactReader facts;
  private final OrderReader orders;
  private final CatalogueQueries catalogue;
  private final PlaceReader places;

  RestaurantAnswers(
      CommittedState committed,
      KitchenReader kitchens,
      ReviewReader reviews,
      FavouriteReader favourites,
      FactReader facts,
      OrderReader orders,
      CatalogueQueries catalogue,
      PlaceReader places) {
    this.committed = committed;
    this.kitchens = kitchens;
    this.reviews = reviews;
    this.favourites = favourites;
    this.facts = facts;
    this.orders = orders;
    this.catalogue = catalogue;
    this.places = places;
  }

  /**
   * Lists real restaurants if the area is loaded. Otherwise it lists those of the catalogue, if
   * this replica manager shows them.
   */
  Answer answer(Query.FindRestaurants find) throws CommittedState.Outdated {
    PlaceReader.Found where = places.find(find.postcode(), find.atMillis());
    if (where.place().isEmpty()) {
      return where.unknown();
    }
    Place place = where.place().get();
    PlaceReader.Area area = places.area(place, find.atMillis());
    boolean isDegraded = place.isDegraded() || area.isDegraded();
    // By id, because a restaurant of the area or the catalogue can have a profile, too.
    Map<String, RestaurantCard> candidates = new HashMap<>();
    for (RestaurantCard card :
        area.loaded().isPresent() ? real(area.loaded().get()) : standIns(find.postcode(), place)) {
      candidates.put(card.id(), card);
    }
    for (String id : kitchens.profiled(Neighbourhood.of(find.postcode(), place.position()))) {
      if (!candidates.containsKey(id)) {
        kitchens.card(id).ifPresent(card -> candidates.put(id, card));
      }
    }
    List<String> sources = new ArrayList<>(List.of(place.source()));
    if (area.loaded().isPresent()) {
      sources.addAll(places.sources(area.loaded().get()));
    }
    Shown shown = new Shown(isDegraded, Attribution.of(sources));
    return where
        .and(area.wants())
        .awaiting(catalogue.answer(find, place, candidates.values(), reviews::rating, shown));
  }

  private List<RestaurantCard> real(AreaLoaded area) throws CommittedState.Outdated {
    List<RestaurantCard> real = new ArrayList<>();
    for (String id : area.restaurantIds()) {
      kitchens.card(id).filter(RestaurantCard::hasMenu).ifPresent(real::add);
    }
    return real;
  }

  /**
   * The restaurants to show while no real ones are known: those of the catalogue that are near. If
   * there are none, restaurants are made up for the postcode.
   */
  private List<RestaurantCard> standIns(Postcode postcode, Place place)
      throws CommittedState.Outdated {
    List<RestaurantCard> cards = new ArrayList<>();
    if (!places.showsBuiltIn()) {
      return cards;
    }
    for (Restaurant near : catalogue.near(place)) {
      kitchens.card(near.id()).ifPresent(cards::add);
    }
    if (cards.isEmpty() && place.isExact()) {
      for (Restaurant placed : catalogue.catalogue().placedAt(postcode, place.position())) {
        cards.add(kitchens.card(kitchens.read(placed)));
      }
    }
    return cards;
  }

  Answer answer(Query.GetRestaurant get) throws CommittedState.Outdated {
    Optional<Run> run = kitchens.find(get.restaurantId());
    return run.isEmpty()
        ? CatalogueQueries.restaurantUnknown()
        : new Answer.FoundRestaurant(
            summary(run.get(), get.atMillis()), run.get().restaurant().shownProfile());
  }

  Answer answer(Query.GetMenu get) throws CommittedState.Outdated {
    Optional<Run> run = kitchens.find(get.restaurantId());
    if (run.isEmpty()) {
      return CatalogueQueries.restaurantUnknown();
    }
    Limits limits = facts.limits(get.restaurantId());
    return new Answer.FoundMenu(limits.applyTo(run.get().restaurant().menu().at(get.atMillis())));
  }

  Answer answer(Query.GetQuote get) throws CommittedState.Outdated {
    QuoteRequest request = meant(get.request());
    Optional<Restaurant> restaurant = restaurant(request.restaurantId());
    if (restaurant.isEmpty()) {
      return CatalogueQueries.restaurantUnknown();
    }
    Limits limits = facts.limits(request, voucherUse(request), get.customerId(), get.atMillis());
    return new Answer.Quoted(shownQuote(restaurant.get(), request, limits, get.atMillis()));
  }

  /** The request with the voucher that its customer means, or the same request. */
  QuoteRequest meant(QuoteRequest request) throws CommittedState.Outdated {
    return meantVoucher(request.voucher()).map(request::withVoucher).orElse(request);
  }

  /**
   * The code that differs from the typed one only by dashes. Empty if the typed one exists, or none
   * does. Front ends of the first release would not understand the answer, so they never get it.
   */
  Optional<String> meantVoucher(String typed) throws CommittedState.Outdated {
    Optional<String> code = VoucherCode.parse(typed);
    if (code.isEmpty()
        || committed.level() < Operation.VOUCHER_USE_LEVEL
        || isVoucher(code.get())) {
      return Optional.empty();
    }
    Optional<VoucherSpelling> kept =
        facts.find(VoucherSpelling.key(code.get()), VoucherSpelling.class);
    if (kept.isPresent()) {
      return Optional.of(kept.get().code());
    }
    // Built-in vouchers, and those issued before feature level 6, have no such fact.
    for (String alike : TypedVoucher.alike(code.get())) {
      if (isVoucher(alike)) {
        return Optional.of(alike);
      }
    }
    return Optional.empty();
  }

  private boolean isVoucher(String code) throws CommittedState.Outdated {
    return catalogue.catalogue().hasVoucher(code) || facts.isIssued(code);
  }

  /** The limits of a built-in voucher. They apply only from a certain feature level on (R26). */
  Optional<VoucherUse> voucherUse(QuoteRequest request) throws CommittedState.Outdated {
    Optional<VoucherUse> use = catalogue.catalogue().voucherUse(request.voucher());
    return use.isPresent() && committed.level() >= Operation.VOUCHER_USE_LEVEL
        ? use
        : Optional.empty();
  }

  /** Where a courier picks the basket up. Null if none does, or orders cannot say it yet (R26). */
  Position pickUp(QuoteRequest request, Optional<Restaurant> restaurant) {
    boolean isSaid = request.service() == Service.DELIVERY && committed.level() >= OfferArea.LEVEL;
    return isSaid ? restaurant.map(Restaurant::position).orElse(null) : null;
  }

  /**
   * The quote whose prices an order keeps. It has the discount even of a voucher that is used up,
   * because a use can come back before the forced sequence decides the order.
   */
  Quote quote(Restaurant restaurant, QuoteRequest request, Limits limits, long atMillis)
      throws CommittedState.Outdated {
    return limits.isVoucherUsedUp()
        ? shownQuote(restaurant, request, limits.withVoucherLeft(), atMillis)
            .with(Limits.VOUCHER_USED_UP)
        : shownQuote(restaurant, request, limits, atMillis);
  }

  private Quote shownQuote(
      Restaurant restaurant, QuoteRequest request, Limits limits, long atMillis)
      throws CommittedState.Outdated {
    Optional<Postcode> postcode = Postcode.parse(request.postcode());
    Optional<Place> place =
        postcode.isEmpty() ? Optional.empty() : places.find(postcode.get(), atMillis).place();
    Quote quote = catalogue.quote(restaurant, request, place, limits, atMillis);
    if (quote.orderable() || !limits.quarters().isLimited()) {
      return quote;
    }
    // A refusal may name another time, which can be on any day that takes orders.
    Quarters all = facts.quarters(restaurant.id(), atMillis, atMillis + Timing.AHEAD_MILLIS_MAX);
    return catalogue.quote(restaurant, request, place, limits.with(all), atMillis);
  }

  Answer answer(Query.OfKitchen<?> query) throws CommittedState.Outdated {
    if (query instanceof Query.GetKitchen get) {
      return kitchen(get);
    }
    if (query instanceof Query.ListSlots list) {
      return slots(list);
    }
    return query instanceof Query.GetBasket get
        ? basket(get)
        : listed((Query.ListFavourites) query);
  }

  /** The restaurant as its owner runs it now. Empty if there is no such restaurant. */
  Optional<Restaurant> restaurant(String restaurantId) throws CommittedState.Outdated {
    return kitchens.find(restaurantId).map(Run::restaurant);
  }

  private RestaurantSummary summary(Run run, long atMillis) throws CommittedState.Outdated {
    Restaurant restaurant = run.restaurant();
    return CatalogueQueries.summary(restaurant, reviews.rating(restaurant.id()), atMillis);
  }

  private Answer kitchen(Query.GetKitchen get) throws CommittedState.Outdated {
    Optional<Run> run = kitchens.find(get.restaurantId());
    if (run.isEmpty()) {
      return CatalogueQueries.restaurantUnknown();
    }
    String owner = facts.ownerOf(get.restaurantId()).orElse(null);
    return OrderRights.isRunBy(get.viewer(), owner)
        ? new Answer.FoundKitchen(run.get().kitchen())
        : new Answer.Invalid(
            "NOT_ALLOWED",
            "",
            "Only its owner runs a restaurant: log in with the owner's account.");
  }

  private Answer slots(Query.ListSlots list) throws CommittedState.Outdated {
    Optional<Restaurant> restaurant = restaurant(list.restaurantId());
    if (restaurant.isEmpty()) {
      return CatalogueQueries.restaurantUnknown();
    }
    Optional<Place> place =
        list.postcode() == null
            ? Optional.empty()
            : places.find(list.postcode(), list.atMillis()).place();
    Quarters quarters = facts.quarters(list.restaurantId(), list.fromMillis(), list.untilMillis());
    return new Answer.FoundSlots(
        list.restaurantId(),
        quarters.perQuarter(),
        CatalogueQueries.slots(restaurant.get(), list, place, quarters));
  }

  private Answer listed(Query.ListFavourites list) throws CommittedState.Outdated {
    List<RestaurantSummary> items = new ArrayList<>();
    for (String id : favourites.of(list.customerId())) {
      Optional<Run> run = kitchens.find(id);
      if (run.isPresent()) {
        items.add(summary(run.get(), list.atMillis()));
      }
    }
    return new Answer.FoundRestaurants(new RestaurantPage(items, null));
  }

  private Answer basket(Query.GetBasket get) throws CommittedState.Outdated {
    Optional<Found> found = orders.find(get.orderId(), get.customerId());
    if (found.isEmpty()) {
      return OrderAnswers.unknown();
    }
    Order order = found.get().order();
    Optional<Restaurant> restaurant = restaurant(order.restaurantId());
    return restaurant.isEmpty()
        ? CatalogueQueries.restaurantUnknown()
        : new Answer.FoundBasket(basket(order, restaurant.get()));
  }

  private static Basket basket(Order order, Restaurant restaurant) {
    return new OrderedAgain(restaurant.menu()).basket(order);
  }
}
