package grapevine.ordering.orders;

import grapevine.common.Hash128;
import grapevine.common.region.Translator;
import grapevine.ordering.Answer;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.state.CommittedState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Prices an amendment like a basket that staff enter, but without offers and time slots. */
@NullMarked
record AmendmentPricing(BasketQueryHandler baskets) {
  Answer prepared(OrderQuery.PrepareAmendment prepare) throws CommittedState.Outdated {
    Answer answer = baskets.orderAnswers().order(prepare.order());
    if (!(answer instanceof OrderQuery.FoundOrder found)) {
      return answer;
    }
    Order order = found.order();
    Channel channel = order.channel() == Channel.ONLINE ? Channel.TELEPHONE : order.channel();
    Optional<Restaurant> restaurant = baskets.restaurant(order.restaurantId(), channel);
    if (restaurant.isEmpty()) {
      return BuiltInCatalogueSearch.restaurantUnknown();
    }
    AmendmentRequest request = prepare.request();
    QuoteRequest basket = request.basketFor(order);
    BasketAvailability limits =
        new BasketAvailabilityReader(baskets.facts())
            .limits(basket, List.of(), prepare.atMillis())
            .with(RemainingSlotCapacity.UNLIMITED);
    Translator translator = Translator.of(baskets.facts().region(), prepare.language());
    Quote quote =
        baskets
            .shownBasket(restaurant.get(), basket, channel, limits, prepare.atMillis(), translator)
            .quote();
    Answer prepared =
        new OrderQuery.PreparedAmendment(
            found,
            quote.issues().stream().filter(request::causes).toList(),
            amendment(prepare, order, basket, quote),
            limits.touchStock(basket, restaurant.get().menu())
                || baskets.facts().isDecided(Hash128.ofHex(prepare.id()).toCallId()));
    return request.postcode() == null
        ? prepared
        : baskets.awaiting(prepared, basket, restaurant, prepare.atMillis());
  }

  private AmendOrder amendment(
      OrderQuery.PrepareAmendment prepare, Order order, QuoteRequest basket, Quote quote)
      throws CommittedState.Outdated {
    AmendmentRequest request = prepare.request();
    // A quote has no arrival if the order's own time is too near by now.
    ArrivalEstimate way = quote.arrival() == null ? order.arrival() : quote.arrival();
    boolean moves = request.deliverTo() != null;
    PlaceOrder placed = baskets.orders().find(order.id()).orElseThrow().placed();
    return new AmendOrder(
        order.id(),
        order.restaurantId(),
        prepare.id(),
        order.amendments().size() + 1,
        quote.lines(),
        quote.lines().isEmpty() ? null : quote.breakdown(),
        request.deliverTo(),
        moves ? Postcode.parse(basket.postcode(), baskets.facts().region()).orElse(null) : null,
        moves && way != null && way.travelUnknown() == null ? way.travelMinutes() : null,
        request.wantedAt() == null ? null : basket.wantedAtMillis(),
        request.paymentMethod(),
        placed.needsLateCount() ? true : null,
        prepare.atMillis());
  }
}
