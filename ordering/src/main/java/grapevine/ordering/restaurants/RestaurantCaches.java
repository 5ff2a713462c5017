package grapevine.ordering.restaurants;

import grapevine.ordering.restaurants.RestaurantReader.ConfiguredRestaurant;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.ReadCache;
import grapevine.ordering.state.ReadCache.Reading;
import grapevine.ordering.text.WordIdDictionary;
import java.util.List;
import java.util.Optional;

/**
 * Caches restaurants for all readers of a replica manager. A search picks up to a hundred
 * restaurants out of thousands, so the cache has a small search entry for every restaurant. Whole
 * menus are cached only for the most requested restaurants. Thread-safe.
 */
public final class RestaurantCaches {
  private static final int MENU_BYTES_MAX = 100 << 20;

  /** The most that a dish takes. */
  private static final int DISH_BYTES = 1_000;

  /** A country's districts, each with a thousand restaurants. */
  private static final int NEARBY_BYTES_MAX = 12 << 20;

  /** Words of former menus stay in the lexicon, so it begins anew when it has so many. */
  private static final int WORDS_MAX = 200_000;

  private final RestaurantsWithProfile profiled = new RestaurantsWithProfile();
  private final StaleSearchEntries unread = new StaleSearchEntries();

  // Empty values are not kept, because anybody can ask for restaurants that do not exist.
  private final ReadCache<String, Optional<ConfiguredRestaurant>> runs =
      ReadCache.of(MENU_BYTES_MAX, run -> bytes(run.orElseThrow()), Optional::isPresent);
  private final ReadCache<String, Optional<RestaurantSearchEntry>> searchEntries =
      ReadCache.ofAll(Optional::isPresent, unread::add);

  private final ReadCache<NearbyPostcodeGroup, List<String>> nearby =
      ReadCache.of(NEARBY_BYTES_MAX, ids -> Integer.BYTES * ids.size());
  private WordIdDictionary lexicon = new WordIdDictionary();
  private int wordsMax = WORDS_MAX;

  /** The writer calls this for each row, before it publishes a view with it. */
  public void executed(OperationRow row) {
    if (row.indexEntry().kind() == RestaurantEdit.SetProfile.KIND) {
      profiled.add(row).ifPresent(id -> unread.add(id, row.sequence()));
    }
  }

  /** Whether there are cards to read before anybody asks for them. */
  public boolean isAnyUnread() {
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
  public Optional<ConfiguredRestaurant> run(
      String restaurantId,
      CommittedState committed,
      Reading<Optional<ConfiguredRestaurant>> reading)
      throws CommittedState.Outdated {
    return runs.get(restaurantId, committed, reading);
  }

  public Optional<RestaurantSearchEntry> card(
      String restaurantId,
      CommittedState committed,
      BuiltInCatalogue catalogue,
      Reading<Optional<ConfiguredRestaurant>> reading)
      throws CommittedState.Outdated {
    return searchEntries.get(
        restaurantId,
        committed,
        () -> reading.read().map(run -> RestaurantSearchEntry.of(run, catalogue, lexicon())));
  }

  /** The restaurants that have a profile, or will have one in a newer state. */
  public RestaurantsWithProfile profiled() {
    return profiled;
  }

  /**
   * The ids of those with a profile that may deliver to a neighbourhood, until a profile changes.
   */
  public List<String> nearby(
      NearbyPostcodeGroup where, CommittedState committed, Reading<List<String>> reading)
      throws CommittedState.Outdated {
    return nearby.get(where, committed, reading);
  }

  /** The lexicon for new cards. */
  private synchronized WordIdDictionary lexicon() {
    if (lexicon.size() >= wordsMax) {
      WordIdDictionary fresh = new WordIdDictionary();
      searchEntries.replaceAll(searchEntry -> searchEntry.map(old -> old.in(fresh)));
      lexicon = fresh;
      wordsMax = Math.max(WORDS_MAX, 2 * fresh.size());
    }
    return lexicon;
  }

  private static int bytes(ConfiguredRestaurant run) {
    return DISH_BYTES
        * run.restaurant().menu().categories().stream()
            .mapToInt(category -> category.items().size())
            .sum();
  }
}
