package grapevine.ordering.answer;

import grapevine.common.LastUsed;
import grapevine.ordering.answer.Remembered.Read;
import grapevine.ordering.answer.Remembered.Reading;
import grapevine.ordering.catalogue.Catalogue;
import grapevine.ordering.orders.OrderMemory;
import grapevine.ordering.places.ProviderFact;
import grapevine.ordering.restaurants.KitchenEdit;
import grapevine.ordering.restaurants.KitchenReader.Run;
import grapevine.ordering.restaurants.Neighbourhood;
import grapevine.ordering.restaurants.ProfiledRestaurants;
import grapevine.ordering.restaurants.RestaurantCard;
import grapevine.ordering.restaurants.RestaurantKeys;
import grapevine.ordering.restaurants.UnreadCards;
import grapevine.ordering.reviews.Rating;
import grapevine.ordering.reviews.WriteReview;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.takings.TakingsMemory;
import grapevine.ordering.text.Lexicon;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a replica manager remembers of restaurants, because a list shows up to a hundred of
 * thousands, and a rating is made from hundreds of rows: a card and a rating of each, and the whole
 * menus of the last ones that were asked for. The writer reports each row that it executes, and
 * publishes a view only afterwards. So readers know of every row in their view.
 */
public final class RestaurantMemory {
  private static final Set<OperationKind> KINDS =
      Set.of(
          WriteReview.KIND,
          KitchenEdit.AddDish.KIND,
          KitchenEdit.EditDish.KIND,
          KitchenEdit.SwitchDish.KIND,
          KitchenEdit.SetHours.KIND,
          KitchenEdit.SetPause.KIND,
          KitchenEdit.SetTerms.KIND,
          KitchenEdit.SetListed.KIND,
          KitchenEdit.SetMenu.KIND,
          ProviderFact.RestaurantFound.KIND);

  /** A dish takes up to 1 KB. */
  private static final int DISHES_MAX = 100_000;

  /** What a restaurant without dishes counts. */
  private static final int RESTAURANT_DISHES = 5;

  /** A country's districts, each with a thousand restaurants. */
  private static final int NEARBY_IDS_MAX = 3_000_000;

  /** Words of former menus stay in the lexicon, so it begins anew when it has so many. */
  private static final int WORDS_MAX = 200_000;

  /**
   * For each audience, and for each register of a profile, the sequence number of the last row
   * indexed for it since the start. The number of restaurants limits the number of entries.
   */
  private final ConcurrentHashMap<Long, Long> changed = new ConcurrentHashMap<>();

  private final LastUsed.Weighed<String, Read<Run>> runsRead =
      new LastUsed.Weighed<>(DISHES_MAX, RestaurantMemory::dishes);
  private final Remembered<Run> runs =
      new Remembered<>(runsRead::get, runsRead::put, RestaurantMemory::edits, this::last);
  private final LastUsed.Weighed<String, Read<List<String>>> nearbyRead =
      new LastUsed.Weighed<>(NEARBY_IDS_MAX, read -> 100 + read.value().size());
  private final Remembered<List<String>> nearby =
      new Remembered<>(
          nearbyRead::get, nearbyRead::put, any -> List.of(RestaurantKeys.profiles()), this::last);

  private final Map<String, Read<RestaurantCard>> cardsRead = new ConcurrentHashMap<>();
  private final Remembered<RestaurantCard> cards =
      new Remembered<>(cardsRead::get, cardsRead::put, this::watchedEdits, this::last);

  private final Map<String, Read<Rating>> ratingsRead = new ConcurrentHashMap<>();
  private final Remembered<Rating> ratings =
      new Remembered<>(
          ratingsRead::get,
          ratingsRead::put,
          id -> List.of(WriteReview.audienceOf(id)),
          this::last);

  private final ProfiledRestaurants profiled = new ProfiledRestaurants();

  private final UnreadCards unread = new UnreadCards();
  private Lexicon lexicon = new Lexicon();
  private int wordsMax = WORDS_MAX;
  private final LastRows lastRows = new LastRows();
  private final TakingsMemory takings = new TakingsMemory(lastRows);
  private final OrderMemory orders = new OrderMemory(lastRows);
  private final FactMemory facts = new FactMemory(lastRows);

  public void executed(OperationRow row) {
    // In this order: see TakingsMemory.keep.
    lastRows.executed(row);
    takings.executed(row);
    if (row.indexEntry().kind() == KitchenEdit.SetProfile.KIND) {
      changed.put(row.indexEntry().subject(), row.sequence());
      changed.put(row.indexEntry().audience(), row.sequence());
      profiled.add(row).ifPresent(id -> unread.add(id, row.sequence()));
    } else if (KINDS.contains(row.indexEntry().kind()) && row.indexEntry().audience() != null) {
      changed.put(row.indexEntry().audience(), row.sequence());
      unread.changed(row.indexEntry().audience(), row.sequence());
    }
  }

  /** Whether there are cards to read before anybody asks for them. */
  boolean isAnyUnread() {
    return !profiled.isRead() || unread.isAny();
  }

  /** Returns and forgets a restaurant whose card must be read. Empty if there is none. */
  public Optional<String> nextUnread(CommittedState committed) throws CommittedState.Outdated {
    if (!profiled.isRead()) {
      profiled.ids(committed).forEach(id -> unread.add(id, 0));
    }
    return unread.next(committed);
  }

  /** A restaurant with its menu. */
  public Optional<Run> run(
      String restaurantId, CommittedState committed, Reading<Optional<Run>> reading)
      throws CommittedState.Outdated {
    return runs.get(restaurantId, committed, reading);
  }

  public Optional<RestaurantCard> card(
      String restaurantId,
      CommittedState committed,
      Catalogue catalogue,
      Reading<Optional<Run>> reading)
      throws CommittedState.Outdated {
    return cards.get(
        restaurantId,
        committed,
        () -> reading.read().map(run -> RestaurantCard.of(run.restaurant(), catalogue, lexicon())));
  }

  /** The restaurants that have a profile, or will have one in a newer state. */
  public ProfiledRestaurants profiled() {
    return profiled;
  }

  /**
   * The ids of those with a profile that may deliver to a neighbourhood, until a profile changes.
   */
  public List<String> nearby(
      Neighbourhood where, CommittedState committed, Reading<List<String>> reading)
      throws CommittedState.Outdated {
    return nearby.get(where.toString(), committed, () -> Optional.of(reading.read())).orElseThrow();
  }

  TakingsMemory takings() {
    return takings;
  }

  FactMemory facts() {
    return facts;
  }

  OrderMemory orders() {
    return orders;
  }

  public Rating rating(String restaurantId, CommittedState committed, Reading<Rating> reading)
      throws CommittedState.Outdated {
    return ratings.get(restaurantId, committed, () -> Optional.of(reading.read())).orElseThrow();
  }

  /** The lexicon for new cards. */
  private synchronized Lexicon lexicon() {
    if (lexicon.size() >= wordsMax) {
      Lexicon fresh = new Lexicon();
      cardsRead.replaceAll(
          (id, read) -> new Read<>(read.indexedUnder(), read.last(), read.value().in(fresh)));
      lexicon = fresh;
      wordsMax = Math.max(WORDS_MAX, 2 * fresh.size());
    }
    return lexicon;
  }

  private List<Long> watchedEdits(String restaurantId) {
    List<Long> keys = edits(restaurantId);
    unread.watch(restaurantId, keys);
    return keys;
  }

  private static List<Long> edits(String restaurantId) {
    return List.of(
        RestaurantKeys.editsOf(restaurantId),
        RestaurantKeys.dishesOf(restaurantId),
        KitchenEdit.SetProfile.KIND.register(restaurantId),
        ProviderFact.RestaurantFound.KIND.register(restaurantId));
  }

  private static int dishes(Read<Run> read) {
    return RESTAURANT_DISHES
        + read.value().restaurant().menu().categories().stream()
            .mapToInt(category -> category.items().size())
            .sum();
  }

  private long last(Long key) {
    return changed.getOrDefault(key, 0L);
  }
}
