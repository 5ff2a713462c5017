package grapevine.ordering.answer;

import grapevine.common.Json;
import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.ReadWatched;
import grapevine.ordering.Subjects;
import grapevine.ordering.WatchResult;
import grapevine.ordering.Watched;
import grapevine.ordering.deliveries.AreaAnswers;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderAnswers;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.orders.OrderRights;
import grapevine.ordering.orders.WorkLists;
import grapevine.ordering.places.OfferCell;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.Listing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Answers one {@link ReadWatched} from one committed state. */
final class WatchAnswers {
  /** A larger answer would keep a reader from customers' queries for too long. */
  private static final int BYTES_MAX = 1 << 20;

  private static final int VERSION_BYTES = 21;

  private final WorkLists lists;
  private final OrderAnswers orders;
  private final AreaAnswers areas;
  private final FactReader facts;
  private final Others others;
  private final Map<Long, WatchResult.Body> bodies = new LinkedHashMap<>();
  private int bytes;

  /** Answers any other query, from the same state. */
  interface Others {
    Answer answer(Query<?> query) throws CommittedState.Outdated;
  }

  WatchAnswers(
      WorkLists lists, OrderAnswers orders, AreaAnswers areas, FactReader facts, Others others) {
    this.lists = lists;
    this.orders = orders;
    this.areas = areas;
    this.facts = facts;
    this.others = others;
  }

  Answer answer(ReadWatched read) throws CommittedState.Outdated {
    List<WatchResult> sights = new ArrayList<>();
    for (int i = 0; i < read.asked().size() && bytes < BYTES_MAX; i++) {
      WatchResult sight = sight(read.asked().get(i), read.atMillis());
      bytes += VERSION_BYTES * sight.versions().size();
      sights.add(sight);
    }
    return new ReadWatched.FoundWatched(sights, List.copyOf(bodies.values()));
  }

  private WatchResult sight(ReadWatched.Asked asked, long now) throws CommittedState.Outdated {
    Watched thing = asked.thing();
    ListCursor start = ListCursor.START;
    if (thing instanceof Watched.OneOrder one) {
      return order(one.orderId(), asked.known());
    }
    if (thing instanceof Watched.Board board) {
      String id = board.restaurantId();
      WatchResult.Parties parties =
          new WatchResult.Parties(id, facts.ownerOf(id).orElse(null), null);
      int limit = board.limit();
      return list(asked, lists.board(id, board.status(), now, start, limit + 1), limit, parties);
    }
    if (thing instanceof Watched.Offers offers) {
      int limit = offers.limit();
      return list(asked, lists.offers(Subjects.ofDeliveries(), now, start, limit + 1), limit, null);
    }
    if (thing instanceof Watched.OffersIn in) {
      int limit = OfferCell.OFFERS_MAX;
      return list(asked, lists.offers(in.key(), now, start, limit + 1), limit, null);
    }
    if (thing instanceof Watched.OffersOf own) {
      long key = Subjects.ofOffers(own.restaurantId());
      return list(asked, lists.offers(key, now, start, own.limit() + 1), own.limit(), null);
    }
    if (thing instanceof Watched.Claimed claimed) {
      int limit = claimed.limit();
      return list(asked, lists.claimed(claimed.courier(), start, limit + 1), limit, null);
    }
    Answer answer = others.answer(((Watched.AnswerTo) thing).query());
    bytes += Json.bytes(answer).length;
    return WatchResult.of(answer);
  }

  private WatchResult order(String orderId, List<Long> known) throws CommittedState.Outdated {
    Optional<Found> found = orders.findAny(orderId);
    if (found.isEmpty()) {
      return new WatchResult(List.of(), null, false, null, null);
    }
    if (!known.contains(found.get().version())) {
      send(found.get());
    }
    Order order = found.get().order();
    String owner = facts.ownerOf(order.restaurantId()).orElse(null);
    WatchResult.Parties parties = WatchResult.Parties.of(found.get().rights(owner));
    return new WatchResult(List.of(found.get().version()), null, false, parties, null);
  }

  /**
   * @param listed one more than the limit, if the list has more
   */
  private WatchResult list(
      ReadWatched.Asked asked, List<Listing> listed, int limit, WatchResult.Parties parties)
      throws CommittedState.Outdated {
    Set<Long> known = new HashSet<>(asked.known());
    List<Long> versions = new ArrayList<>();
    for (Listing listing : listed.subList(0, Math.min(limit, listed.size()))) {
      if (known.contains(listing.version())) {
        versions.add(listing.version());
      } else if (bytes >= BYTES_MAX) {
        return new WatchResult(versions, null, true, parties, null);
      } else {
        body(asked.thing(), listing, known).ifPresent(versions::add);
      }
    }
    return new WatchResult(versions, WorkLists.nextCursor(listed, limit), false, parties, null);
  }

  /** Sees to it that the front end has the order. Returns its version, unless it is left out. */
  private Optional<Long> body(Watched list, Listing listing, Set<Long> known)
      throws CommittedState.Outdated {
    WatchResult.Body body = bodies.get(listing.version());
    if (body == null) {
      Optional<Found> found = orders.findAny(listing.orderId());
      if (found.isEmpty()) {
        return Optional.empty();
      }
      // The list of all orders has no versions of its own.
      if (known.contains(found.get().version())) {
        return Optional.of(found.get().version());
      }
      body = send(found.get());
    }
    if (list instanceof Watched.OffersIn in) {
      WatchResult.Offer offer =
          new WatchResult.Offer(areas.pickUp(in, listing), listing.atMillis());
      bodies.put(
          body.version(),
          new WatchResult.Body(body.version(), body.order(), offer, body.customer()));
    }
    return Optional.of(body.version())
        .filter(version -> belongs(bodies.get(version).order(), list));
  }

  /**
   * Two restaurants, or two couriers, can have the same fingerprint. A courier can lose a right.
   */
  private static boolean belongs(Order order, Watched list) {
    if (list instanceof Watched.Board board) {
      return board.restaurantId().equals(order.restaurantId()) && !order.isHidden();
    }
    return !(list instanceof Watched.Claimed claimed)
        || OrderRights.isCarriedBy(order, claimed.courier(), claimed.rights());
  }

  private WatchResult.Body send(Found found) {
    bytes += found.progress().bytes();
    WatchResult.Customer customer =
        new WatchResult.Customer(found.customerId(), found.placed().privacyOrNone().byAccount());
    return bodies.computeIfAbsent(
        found.version(), version -> new WatchResult.Body(version, found.order(), null, customer));
  }
}
