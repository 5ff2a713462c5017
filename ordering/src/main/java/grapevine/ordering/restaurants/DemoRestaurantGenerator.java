package grapevine.ordering.restaurants;

import grapevine.common.Hash128;
import grapevine.common.region.Region;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.places.OpenDataFetchUpdate.RestaurantFound;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodesFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the demo restaurants: one of each cuisine for each known postcode. The demo
 * restaurants' positions, delivery terms and preparation times look random, but come from a hash of
 * the restaurant's id, so they are the same at every replica manager, and never change.
 */
final class DemoRestaurantGenerator {
  /**
   * The cuisine whose restaurants never close and deliver far, so that a demo also works at night.
   */
  static final String OPEN_24_HOURS = "burger";

  private static final int NIGHT_RADIUS_METRES = 10_000;
  private static final int NEAREST_METRES = 150;
  private static final int SPREAD_METRES = 1_800;
  private static final int FASTEST_KITCHEN_MINUTES = 15;
  private static final int NAMES_APART = 1_000;
  private static final Pattern ID = Pattern.compile("([a-z0-9]{2,4})-([0-9][a-z]{2})-[a-z0-9-]+");

  private final MenusFile menus;
  private final Map<String, List<Menu.Category>> categoriesByCuisine = new TreeMap<>();
  private final Map<String, List<Menu.Category>> unstatedByCuisine = new TreeMap<>();
  private final Map<String, OpeningHours> hoursByTemplate = new ConcurrentHashMap<>();

  DemoRestaurantGenerator(MenusFile menus) {
    this.menus = menus;
    menus
        .cuisines()
        .forEach((cuisine, dishes) -> categoriesByCuisine.put(cuisine, categories(dishes)));
    categoriesByCuisine.forEach(
        (cuisine, categories) ->
            unstatedByCuisine.put(
                cuisine,
                MenuIndex.of(categories.stream().map(DemoRestaurantGenerator::unstated).toList())));
  }

  /** {@code index} is the postcode's position in the file. It gives neighbours different names. */
  List<Restaurant> restaurantsAt(PostcodesFile.Entry entry, int index) {
    List<Restaurant> restaurants = new ArrayList<>();
    for (String cuisine : menus.cuisines().keySet()) {
      restaurants.add(restaurant(entry, cuisine, index + restaurants.size()));
    }
    return restaurants;
  }

  /**
   * Makes the restaurants of a postcode that is not in the file. Its position comes from a
   * provider.
   */
  List<Restaurant> restaurantsAt(Postcode postcode, GeoPoint position) {
    return restaurantsAt(entry(postcode, position), firstName(postcode));
  }

  /** Makes only the restaurant with this id. Empty if no restaurant of the postcode has it. */
  Optional<Restaurant> restaurantAt(Postcode postcode, GeoPoint position, String restaurantId) {
    int nameIndex = firstName(postcode);
    for (String cuisine : menus.cuisines().keySet()) {
      if (idOf(postcode, cuisine).equals(restaurantId)) {
        return Optional.of(restaurant(entry(postcode, position), cuisine, nameIndex));
      }
      nameIndex++;
    }
    return Optional.empty();
  }

  private static PostcodesFile.Entry entry(Postcode postcode, GeoPoint position) {
    return new PostcodesFile.Entry(
        postcode,
        null,
        null,
        postcode.text(),
        null,
        null,
        position.latitude(),
        position.longitude(),
        null);
  }

  private static int firstName(Postcode postcode) {
    return Math.floorMod(postcode.text().hashCode(), NAMES_APART);
  }

  private static String idOf(Postcode postcode, String cuisine) {
    return Slug.of(postcode.text()) + "-" + Slug.of(cuisine);
  }

  /** The postcode in the id of a made-up restaurant. Empty if the id has another form. */
  static Optional<Postcode> postcodeOf(String restaurantId) {
    Matcher id = ID.matcher(restaurantId);
    return id.matches()
        ? Postcode.parse(id.group(1) + " " + id.group(2), OpenDataMode.coveredRegion())
        : Optional.empty();
  }

  private Restaurant restaurant(PostcodesFile.Entry entry, String cuisine, int nameIndex) {
    String id = idOf(entry.postcode(), cuisine);
    List<String> names = menus.inventedNames().get(cuisine);
    String name = names.get(nameIndex % names.size()) + ", " + street(entry.place());
    Hash128 seed = Hash128.ofText("grapevine/catalogue/1", id);
    GeoPoint centre = new GeoPoint(entry.latitude(), entry.longitude());
    GeoPoint position =
        centre.movedBy(NEAREST_METRES + pick(seed, 0, SPREAD_METRES), pick(seed, 1, 360));
    DeliveryTerms terms =
        menus.deliveryTemplates().get(pick(seed, 2, menus.deliveryTemplates().size()));
    boolean isAlwaysOpen = cuisine.equals(OPEN_24_HOURS);
    return new Restaurant(
        id,
        name,
        cuisine,
        position,
        isAlwaysOpen ? terms.withRadius(NIGHT_RADIUS_METRES) : terms,
        isAlwaysOpen ? OpeningHours.always() : hours(cuisine),
        FASTEST_KITCHEN_MINUTES + 5 * pick(seed, 3, 3),
        new Menu(id, true, categoriesByCuisine.get(cuisine)),
        0,
        null,
        null,
        true,
        Region.byDefault(),
        null);
  }

  /**
   * Makes a real restaurant. It gets the built-in menu of its cuisine, or that of another cuisine
   * if there is none.
   *
   * @param ourWord translates the provider's word for a cuisine into ours
   */
  Restaurant restaurantOf(RestaurantFound found, UnaryOperator<String> ourWord) {
    String id = found.restaurantId();
    Hash128 seed = Hash128.ofText("grapevine/real/1", id);
    List<String> known = List.copyOf(menus.cuisines().keySet());
    String cuisine =
        found.cuisines().stream()
            .map(ourWord)
            .filter(categoriesByCuisine::containsKey)
            .findFirst()
            .orElseGet(() -> known.get(pick(seed, 1, known.size())));
    return new Restaurant(
        id,
        found.name(),
        cuisine,
        new GeoPoint(found.latitude(), found.longitude()),
        menus.deliveryTemplates().get(pick(seed, 2, menus.deliveryTemplates().size())),
        found.hours() == null ? hours(cuisine) : found.hours(),
        FASTEST_KITCHEN_MINUTES + 5 * pick(seed, 3, 3),
        new Menu(id, true, unstatedByCuisine.get(cuisine)),
        0,
        found,
        null,
        true,
        Region.byDefault(),
        null);
  }

  private OpeningHours hours(String cuisine) {
    String template = menus.hoursByCuisine().getOrDefault(cuisine, "default");
    // Each template is parsed only once. This runs while a replica manager starts, when Java code
    // is still slow.
    return hoursByTemplate.computeIfAbsent(
        template, name -> OpeningHours.ofTemplate(menus.hoursTemplates().get(name)));
  }

  /** Four independent 16-bit draws are enough for one restaurant. */
  private static int pick(Hash128 seed, int draw, int bound) {
    return (int) ((seed.high() >>> (16 * draw)) & 0xFFFF) % bound;
  }

  private static List<Menu.Category> categories(List<MenusFile.Dish> dishes) {
    Map<String, List<Menu.Item>> byCategory = new LinkedHashMap<>();
    for (MenusFile.Dish dish : dishes) {
      byCategory.computeIfAbsent(dish.category(), category -> new ArrayList<>()).add(item(dish));
    }
    List<Menu.Category> categories = new ArrayList<>();
    byCategory.forEach((name, items) -> categories.add(new Menu.Category(name, items)));
    // All restaurants of a cuisine share the index, because some are made anew for each quote.
    return MenuIndex.of(categories);
  }

  private static Menu.Item item(MenusFile.Dish dish) {
    List<Menu.Option> options = new ArrayList<>();
    if (dish.options() != null) {
      dish.options().forEach(option -> options.add(option(dish, option)));
    }
    return new Menu.Item(
        Slug.of(dish.name()),
        dish.name(),
        dish.pricePence(),
        dish.diet(),
        dish.allergens(),
        true,
        null,
        options,
        null,
        true,
        null);
  }

  private static Menu.Option option(MenusFile.Dish dish, MenusFile.DishOption option) {
    String optionId = Slug.of(option.name());
    boolean isSize =
        DishSizeDetector.isSizeOf(
            dish.name(),
            new Menu.Option(optionId, option.name(), option.min(), option.max(), List.of()));
    List<MenuChoice> choices = new ArrayList<>();
    for (MenusFile.DishChoice choice : option.choices()) {
      // Two options of a dish can have choices with the same name. The option's id keeps them
      // apart.
      String id = optionId + "-" + Slug.of(choice.name());
      choices.add(
          isSize
              ? new MenuChoice(id, choice.name(), choice.pricePence())
              : new MenuChoice(
                  id,
                  choice.name(),
                  choice.pricePence(),
                  choice.diet() == null ? dish.diet() : choice.diet(),
                  choice.allergens() == null ? List.of() : choice.allergens(),
                  null));
    }
    return new Menu.Option(optionId, option.name(), option.min(), option.max(), choices);
  }

  /** A real restaurant has stated nothing about the dishes that are invented for it. */
  private static Menu.Category unstated(Menu.Category category) {
    List<Menu.Item> items = new ArrayList<>();
    for (Menu.Item item : category.items()) {
      items.add(
          new Menu.Item(
              item.id(),
              item.name(),
              item.pricePence(),
              List.of(),
              List.of(),
              true,
              null,
              item.options().stream().map(DemoRestaurantGenerator::unstated).toList(),
              null,
              false,
              null));
    }
    return new Menu.Category(category.name(), items);
  }

  private static Menu.Option unstated(Menu.Option option) {
    List<MenuChoice> choices =
        option.choices().stream()
            .map(choice -> new MenuChoice(choice.id(), choice.name(), choice.pricePence()))
            .toList();
    return new Menu.Option(option.id(), option.name(), option.min(), option.max(), choices);
  }

  /**
   * Returns "Stockton Road" for "Durham University, Stockton Road". Other places stay as they are.
   */
  private static String street(String place) {
    return place.substring(place.lastIndexOf(',') + 1).strip();
  }
}
