package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonIgnore;
import grapevine.common.region.Region;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.places.OpenDataFetchUpdate.RestaurantFound;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodePositionEstimate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A restaurant, either with its built-in data or with its owner's changes. For a real restaurant,
 * the built-in data is derived from what open data providers have found. {@code preparationMinutes}
 * is the lower end of the range of preparation times.
 *
 * @param position null if only the district is known
 * @param pausedUntilMillis 0 in the built-in data, and not part of the catalogue's content hash
 * @param real what providers have found; null for a restaurant that is not from the map
 * @param profile what its owner says of it; null if the owner has said nothing
 * @param isListed false while it is off the lists and takes no orders
 * @param region the cluster's region, or the default region for a built-in restaurant
 * @param autoPause null unless orders for now are paused because the kitchen is absent
 */
public record Restaurant(
    String id,
    String name,
    String cuisine,
    GeoPoint position,
    DeliveryTerms terms,
    OpeningHours hours,
    int preparationMinutes,
    Menu menu,
    @JsonIgnore long pausedUntilMillis,
    @JsonIgnore RestaurantFound real,
    @JsonIgnore RestaurantProfile profile,
    @JsonIgnore boolean isListed,
    @JsonIgnore Region region,
    @JsonIgnore AutoPause autoPause) {
  private static final int METRES_A_MINUTE = 250;
  private static final int ETA_SPREAD_MINUTES = 10;

  /** Delivery is free until the owner sets terms. */
  private static final DeliveryTerms FIRST_TERMS =
      new DeliveryTerms(0, List.of(new DeliveryTerms.Band(0, 0)), 0, List.of());

  /** A restaurant that its owner has just opened: closed, and without dishes. */
  public static Restaurant opened(String id, RestaurantProfile profile, Region region) {
    return new Restaurant(
            id,
            profile.name(),
            "",
            profile.position(),
            FIRST_TERMS,
            OpeningHours.never(),
            profile.preparationMinutes(),
            new Menu(id, false, List.of()),
            0,
            null,
            null,
            true,
            region,
            null)
        .called(profile);
  }

  /** The same restaurant with the name, place and delivery area that its owner states. */
  public Restaurant called(RestaurantProfile stated) {
    return new Restaurant(
        id,
        stated.name(),
        cuisine,
        stated.position(),
        terms.withRadius(stated.radiusMetres()),
        hours,
        stated.preparationMinutes(),
        menu,
        pausedUntilMillis,
        real,
        stated,
        isListed,
        region,
        autoPause);
  }

  /** The same restaurant before anybody has told its menu. */
  public Restaurant withoutMenu() {
    return with(
        terms, hours, new Menu(id, false, List.of()), pausedUntilMillis, isListed, autoPause);
  }

  /**
   * Hours, pause and minimum order speak for a kitchen that cannot be asked. Staff decide
   * themselves.
   *
   * @param isInPerson a restaurant that only delivers online can still sell at its counter
   */
  public Restaurant forStaff(boolean isInPerson) {
    Restaurant open =
        with(terms.withoutMinimum(), OpeningHours.always(), menu.waivingHours(), 0, true, null);
    return isInPerson && profile != null ? open.called(profile.withCollection()) : open;
  }

  /** Whether it is a real place whose owner has not told its menu. */
  public boolean hasInventedMenu() {
    return real != null && menu.demo();
  }

  /** Whether there is anything to eat: a place from the map can be without a menu. */
  public boolean hasMenu() {
    return real == null || !menu.categories().isEmpty();
  }

  /** The built-in data in the form that the owner edits. */
  public RestaurantConfiguration kitchen() {
    List<StaffDishView> dishes = new ArrayList<>();
    for (Menu.Category category : menu.categories()) {
      category.items().forEach(item -> dishes.add(StaffDishView.of(category.name(), item)));
    }
    return new RestaurantConfiguration(id, dishes, 0, hours, null, terms, shownProfile(), isListed);
  }

  /** The owner's profile, or what the built-in data says in its place. */
  public RestaurantProfile shownProfile() {
    return profile != null
        ? profile
        : new RestaurantProfile(
            name,
            cuisines(),
            null,
            null,
            null,
            null,
            position.latitude(),
            position.longitude(),
            offers(FulfilmentType.DELIVERY),
            offers(FulfilmentType.COLLECTION),
            terms.radiusMetres(),
            List.of(),
            preparationMinutes,
            List.of(),
            null,
            null,
            null);
  }

  /**
   * @param isDemo whether the menu still contains invented dishes
   */
  public Restaurant runAs(RestaurantConfiguration kitchen, boolean isDemo, AutoPause pause) {
    Menu shown = new Menu(id, isDemo, kitchen.categories());
    long paused = kitchen.pausedUntilMillis() == null ? 0 : kitchen.pausedUntilMillis();
    return with(kitchen.terms(), kitchen.hours(), shown, paused, kitchen.listed() == null, pause);
  }

  private Restaurant with(
      DeliveryTerms fees,
      OpeningHours open,
      Menu dishes,
      long paused,
      boolean listed,
      AutoPause pause) {
    return new Restaurant(
        id,
        name,
        cuisine,
        position,
        fees,
        open,
        preparationMinutes,
        dishes,
        paused,
        real,
        profile,
        listed,
        region,
        pause);
  }

  /**
   * The cuisines of a real restaurant come from the provider, unless its owner states others. Its
   * made-up menu can differ from them.
   */
  List<String> cuisines() {
    if (profile != null) {
      return profile.cuisines();
    }
    return real == null ? List.of(cuisine) : real.cuisines();
  }

  public boolean offers(FulfilmentType service) {
    return profile == null ? real == null || real.offers(service) : profile.offers(service);
  }

  List<FulfilmentType> services() {
    return Stream.of(FulfilmentType.values()).filter(this::offers).toList();
  }

  /** The postcode that its owner states, or that it was invented for. */
  public Optional<Postcode> postcode() {
    return Optional.ofNullable(profile)
        .map(RestaurantProfile::postcode)
        .or(() -> BuiltInCatalogue.placeOf(id));
  }

  /**
   * The way to a customer; null if it is not known. The middle of a district counts only for a
   * restaurant without a profile, whose terms are invented too.
   */
  public Integer metresTo(Optional<PostcodePositionEstimate> place) {
    return place
        .filter(at -> position != null && (at.isExact() || profile == null))
        .map(at -> position.metresTo(at.position()))
        .orElse(null);
  }

  /**
   * Whether the postcode belongs to the delivery area.
   *
   * @param place empty if only the district is known
   */
  public boolean reaches(Postcode postcode, Optional<PostcodePositionEstimate> place) {
    return reaches(postcode, place, metresTo(place));
  }

  /** The same, for a caller who has asked {@link #metresTo} already. */
  boolean reaches(Postcode postcode, Optional<PostcodePositionEstimate> place, Integer metres) {
    if (!deliversByDistance()) {
      return profile.serves(postcode.text());
    }
    if (metres != null) {
      return metres <= terms.radiusMetres();
    }
    return (profile != null && profile.serves(postcode.text()))
        || place.filter(middle -> reaches(middle.position())).isPresent();
  }

  /** Whether its zones decide where it delivers, for customers whose position is known. */
  public boolean hasZones() {
    return terms.map().hasAny();
  }

  /** Whether the place is within the radius. Only for those that deliver by distance. */
  public boolean reaches(GeoPoint place) {
    return !position.isSurelyBeyond(terms.radiusMetres(), place)
        && position.metresTo(place) <= terms.radiusMetres();
  }

  /** False if it lists districts, as every restaurant without a position does. */
  public boolean deliversByDistance() {
    return profile == null || profile.outcodes().isEmpty();
  }

  public boolean isOpenAt(long atMillis) {
    return isListed && atMillis >= pausedUntilMillis && hours.isOpenAt(atMillis, region.zone());
  }

  /** Whether a customer can order for as soon as possible. */
  public boolean isOpenNow(long nowMillis) {
    return autoPause == null && isOpenAt(nowMillis);
  }

  /** Whether it would take orders now, if its kitchen answered them. */
  public boolean hasPausedItself(long nowMillis) {
    return autoPause != null && isOpenAt(nowMillis);
  }

  /** When it takes orders again. Empty if it takes them now, or will not for weeks. */
  public Optional<Long> opensAfter(long atMillis) {
    if (!isListed || isOpenAt(atMillis)) {
      return Optional.empty();
    }
    long from = Math.max(atMillis, pausedUntilMillis);
    ZoneId zone = region.zone();
    return hours.isOpenAt(from, zone) ? Optional.of(from) : hours.nextOpening(from, zone);
  }

  /** The terms that a customer can get whose postcode is not known yet. Never empty. */
  List<DeliveryTerms> possibleTerms() {
    return withZoneTerms(termsByPostcode());
  }

  /** The same for a customer whose postcode is known, but not the position of their door. */
  List<DeliveryTerms> possibleTerms(Postcode postcode) {
    return withZoneTerms(List.of(terms.in(postcode.text())));
  }

  private List<DeliveryTerms> withZoneTerms(List<DeliveryTerms> others) {
    return hasZones()
        ? Stream.concat(others.stream(), terms.map().zones().stream().map(terms::in)).toList()
        : others;
  }

  private List<DeliveryTerms> termsByPostcode() {
    if (terms.districts().isEmpty()) {
      return List.of(terms);
    }
    Stream<String> priced = terms.districts().stream().flatMap(it -> it.outcodes().stream());
    if (!deliversByDistance()) {
      return Stream.concat(profile.outcodes().stream(), priced.filter(profile::serves))
          .map(terms::in)
          .toList();
    }
    return Stream.concat(Stream.of(terms), priced.map(terms::in)).toList();
  }

  /** Whether delivery costs some customers more than others. */
  boolean hasFeeByPlace() {
    List<DeliveryTerms> all = possibleTerms();
    return all.stream().flatMap(it -> it.zones().stream()).anyMatch(it -> it.extraFeePence() > 0)
        || all.stream().mapToLong(it -> it.smallestOrderFeePence(null)).distinct().count() > 1;
  }

  /**
   * [from, to] minutes, rounded up to five. Without a time on the road, only those of the kitchen.
   */
  List<Integer> etaMinutes(Integer metres) {
    int minutes = preparationMinutes + minutesOnTheRoad(metres).orElse(0);
    int from = (minutes + 4) / 5 * 5;
    return List.of(from, from + ETA_SPREAD_MINUTES);
  }

  /** By the distance, or else as the owner has stated. Empty if neither is known. */
  public Optional<Integer> minutesOnTheRoad(Integer metres) {
    return metres != null
        ? Optional.of(travelMinutes(metres))
        : Optional.ofNullable(profile).map(RestaurantProfile::travelMinutes);
  }

  public static int travelMinutes(int metres) {
    return metres / METRES_A_MINUTE;
  }
}
