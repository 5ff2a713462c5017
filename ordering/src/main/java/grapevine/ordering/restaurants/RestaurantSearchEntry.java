package grapevine.ordering.restaurants;

import grapevine.ordering.text.IndexedWords;
import grapevine.ordering.text.WordIdDictionary;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The data about a restaurant that lists and searches need. A search entry keeps only the
 * searchable words of the dishes, so that the entries of a whole city fit in memory.
 *
 * @param restaurant without its dishes
 * @param hasMenu whether there is anything to eat: a place from the map can be without a menu
 * @param kinds its cuisines, as {@link BuiltInCatalogue#soughtCuisine} names them
 * @param words its name and cuisines, and below them its menu's headings, and its dishes with their
 *     diets
 * @param later what replaces this entry when dishes go on sale with their tax rates, the earliest
 *     first. No update marks that moment, so a cached entry has to know it in advance
 */
public record RestaurantSearchEntry(
    Restaurant restaurant,
    boolean hasMenu,
    Set<String> kinds,
    IndexedWords words,
    List<Later> later) {
  /** An entry, and the time from which it applies. */
  public record Later(long fromMillis, RestaurantSearchEntry entry) {}

  static RestaurantSearchEntry of(
      RestaurantReader.ConfiguredRestaurant run,
      BuiltInCatalogue catalogue,
      WordIdDictionary lexicon) {
    RestaurantSearchEntry first = of(run.restaurant(), catalogue, lexicon);
    List<Later> later =
        run.saleChangesMillis().stream()
            .map(millis -> new Later(millis, of(run.restaurantAt(millis), catalogue, lexicon)))
            .toList();
    return new RestaurantSearchEntry(
        first.restaurant, first.hasMenu, first.kinds, first.words, later);
  }

  public static RestaurantSearchEntry of(
      Restaurant restaurant, BuiltInCatalogue catalogue, WordIdDictionary lexicon) {
    List<String> dishes = new ArrayList<>();
    for (Menu.Category category : restaurant.menu().categories()) {
      dishes.add(category.name());
      category.items().forEach(item -> dishes.add(withDiets(item)));
    }
    String heading = restaurant.name() + " " + String.join(" ", restaurant.cuisines());
    return new RestaurantSearchEntry(
        restaurant.withoutMenu(),
        restaurant.hasMenu(),
        restaurant.cuisines().stream()
            .map(catalogue::soughtCuisine)
            .collect(Collectors.toUnmodifiableSet()),
        IndexedWords.of(lexicon, heading, dishes),
        List.of());
  }

  /** What vegans eat suits vegetarians, too. */
  private static String withDiets(Menu.Item item) {
    String implied =
        item.diet().contains("vegan") && !item.diet().contains("vegetarian") ? " vegetarian" : "";
    return item.name() + " " + String.join(" ", item.diet()) + implied;
  }

  public String id() {
    return restaurant.id();
  }

  /** The entry with the dishes that are on sale at this time. */
  RestaurantSearchEntry at(long millis) {
    RestaurantSearchEntry found = this;
    for (Later each : later) {
      found = each.fromMillis <= millis ? each.entry : found;
    }
    return found;
  }

  /** The same card with the words in another lexicon. */
  public RestaurantSearchEntry in(WordIdDictionary lexicon) {
    List<Later> translated =
        later.stream().map(it -> new Later(it.fromMillis, it.entry.in(lexicon))).toList();
    return new RestaurantSearchEntry(restaurant, hasMenu, kinds, words.in(lexicon), translated);
  }
}
