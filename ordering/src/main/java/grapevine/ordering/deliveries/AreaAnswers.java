package grapevine.ordering.deliveries;

import grapevine.ordering.Answer;
import grapevine.ordering.Watched;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderAnswers;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.orders.OrderView;
import grapevine.ordering.orders.WorkLists;
import grapevine.ordering.places.OfferCell;
import grapevine.ordering.places.Position;
import grapevine.ordering.restaurants.KitchenReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.Listing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Finds the offers of an area in its cells and districts, from one committed state. */
public record AreaAnswers(WorkLists lists, OrderAnswers orders, KitchenReader kitchens) {
  private record Near(ListCursor rank, int metres, Listing listing) {}

  public Answer answer(DeliveryQuery.ListOffersNear list) throws CommittedState.Outdated {
    ListCursor after =
        list.cursor() == null ? ListCursor.endOf(-1) : ListCursor.decode(list.cursor());
    List<Near> near = near(list.area(), list.atMillis());
    near.removeIf(offer -> ListCursor.OLDEST_FIRST.compare(offer.rank, after) <= 0);
    near.sort(Comparator.comparing(Near::rank, ListCursor.OLDEST_FIRST));
    List<Order> page = new ArrayList<>();
    List<Integer> metres = new ArrayList<>();
    for (Near offer : near.subList(0, Math.min(list.limit(), near.size()))) {
      Optional<Found> found = orders.find(offer.listing.orderId());
      if (found.isPresent()) {
        page.add(OrderView.OFFER.show(found.get().order()));
        metres.add(offer.metres);
      }
    }
    String next = near.size() > list.limit() ? near.get(list.limit() - 1).rank.encode() : null;
    return new DeliveryQuery.FoundOffers(new OrderPage(page, next), metres);
  }

  /**
   * Null if it is not known. An order that names neither a position nor a district is where its
   * restaurant is now.
   */
  public Position pickUp(Watched.OffersIn part, Listing offer) throws CommittedState.Outdated {
    if (offer.pickUp() != null || part.district() != null) {
      return offer.pickUp();
    }
    Optional<Found> found = orders.find(offer.orderId());
    return found.isEmpty()
        ? null
        : kitchens
            .card(found.get().order().restaurantId())
            .map(it -> it.restaurant().position())
            .orElse(null);
  }

  private List<Near> near(OfferArea area, long atMillis) throws CommittedState.Outdated {
    List<Near> near = new ArrayList<>();
    for (Watched.OffersIn part : area.parts()) {
      for (Listing offer :
          lists.offers(part.key(), atMillis, ListCursor.START, OfferCell.OFFERS_MAX)) {
        OptionalInt metres = area.metresTo(part, pickUp(part, offer));
        if (metres.isPresent()) {
          long rank = OfferArea.rank(metres.getAsInt(), offer.atMillis());
          near.add(new Near(new ListCursor(rank, offer.order()), metres.getAsInt(), offer));
        }
      }
    }
    return near;
  }
}
