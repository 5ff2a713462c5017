package grapevine.frontend.watch;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.deliveries.OfferArea;
import grapevine.ordering.watch.WatchTarget;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Picks the delivery offers nearest to a courier from the parts of the courier's area, without
 * examining every offer.
 */
final class NearestOffers {
  private static final Comparator<Near> BY_RANK =
      Comparator.comparingLong(Near::rank).thenComparing(Near::order);

  private NearestOffers() {}

  private record Place(int metres, List<RenderedOrder> offers) {}

  private record Near(long rank, RenderedOrder offer, int metres) {
    /** Equal ranks are decided as replica managers do for a page. */
    CallId order() {
      return DerivedIds.callIdOf(offer.id()).orElseThrow();
    }
  }

  /**
   * @param parts one for each of the watch's things
   */
  static WatchSnapshot of(Watch watch, List<WatchSnapshot> parts) {
    List<Place> places = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      WatchTarget.AreaOffers part = (WatchTarget.AreaOffers) watch.things().get(i);
      parts
          .get(i)
          .byPickUp()
          .forEach(
              (pickUp, offers) ->
                  watch
                      .area()
                      .metresTo(part, pickUp)
                      .ifPresent(metres -> places.add(new Place(metres, offers))));
    }
    places.sort(Comparator.comparingInt(Place::metres));
    List<Near> near = new ArrayList<>();
    for (Place place : places) {
      if (near.size() > Watch.OFFERS_MAX && place.metres > near.get(near.size() - 1).metres) {
        break;
      }
      for (RenderedOrder offer : place.offers) {
        long rank = OfferArea.rank(place.metres, offer.offer().atMillis());
        near.add(new Near(rank, offer, place.metres));
      }
    }
    near.sort(BY_RANK);
    return new WatchSnapshot(
        near.stream()
            .limit(Watch.OFFERS_MAX)
            .map(it -> new RenderedOrder(it.offer, it.metres))
            .toList(),
        near.size() > Watch.OFFERS_MAX || parts.stream().anyMatch(WatchSnapshot::hasMore));
  }
}
