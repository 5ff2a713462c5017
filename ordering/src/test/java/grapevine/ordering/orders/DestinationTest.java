package grapevine.ordering.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.orders.DeliverTo.AtAddress;
import grapevine.ordering.orders.DeliverTo.Unlocated;
import grapevine.ordering.places.AddressLookup.Outcome;
import grapevine.ordering.places.AddressLookup.Result;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodePositionEstimate;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.DeliveryTerms;
import grapevine.ordering.restaurants.DeliveryZone;
import grapevine.ordering.restaurants.DeliveryZones;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Unless a test has other zones, delivery costs 1.00 within 500 m, and 4.00 within 3 km. */
@NullMarked
class DestinationTest {
  private static final Restaurant PLAIN =
      BuiltInCatalogue.load().restaurant("dh1-3le-indian").orElseThrow();
  private static final GeoPoint SHOP = PLAIN.position();
  private static final Restaurant ZONED =
      zoned(List.of(circle("Near", 100, 0, SHOP, 500), circle("Far", 400, 0, SHOP, 3_000)));
  private static final long POSTCODE_FEE = 900;
  private static final AtAddress FAR_ZONE = new AtAddress(true, "Far", 400L);

  private Restaurant restaurant = ZONED;
  private Optional<PostcodePositionEstimate> postcode = Optional.empty();
  private @Nullable Result lookup;
  private boolean hasGeocoder;
  private long subtotalPence = 1_500;

  @Test
  void a_pin_beside_the_shop_needs_confirming_if_its_postcode_is_far_away() {
    postcode = exactly(north(400_000));

    assertThat(online(north(50)).check().metresFromAddress()).isGreaterThan(399_000);
    assertThat(online(north(50)).check().atAddress()).isEqualTo(AtAddress.OUTSIDE);
    assertThat(online(null).isServed()).isFalse();
  }

  @Test
  void so_does_a_pin_that_is_far_from_a_district_which_the_restaurant_does_not_serve() {
    postcode = Optional.of(PostcodePositionEstimate.builtIn(north(400_000), false, false));

    assertThat(online(north(50)).check().metresFromAddress()).isGreaterThan(399_000);
    assertThat(online(north(50)).check().atAddress()).as("too rough for a zone").isNull();
  }

  @Test
  void so_does_a_house_that_the_geocoder_has_found_far_from_its_postcode() {
    postcode = exactly(north(2_800));
    findHouse(north(50));

    assertThat(online(null).check().atAddress()).isEqualTo(FAR_ZONE);
  }

  @Test
  void a_pin_that_is_moved_a_few_steps_into_a_cheaper_zone_says_what_the_address_costs() {
    findHouse(north(540));

    Destination moved = online(north(490));

    assertThat(fee(moved)).isEqualTo(100);
    assertThat(moved.check().metresFromAddress()).isEqualTo(50);
    assertThat(moved.check().atAddress()).isEqualTo(FAR_ZONE);
  }

  @Test
  void a_pin_in_a_cheaper_zone_than_its_street_needs_confirming_unless_it_is_near() {
    hasGeocoder = true;
    lookup = new Result(Outcome.STREET, north(700));

    assertThat(online(north(50)).check().metresFromAddress()).isEqualTo(650);
    assertThat(warns(online(north(450)))).isFalse();
  }

  @Test
  void a_pin_at_the_back_door_has_no_mark() {
    findHouse(north(490));

    assertThat(isMarked(online(north(300)))).isFalse();
    assertThat(isMarked(online(north(540)))).as("in a dearer zone").isFalse();
  }

  @Test
  void without_a_pin_the_house_sets_the_fee_or_refuses_the_order() {
    findHouse(north(2_000));
    assertThat(fee(online(null))).isEqualTo(400);
    assertThat(online(null).check().position()).isEqualTo(north(2_000));

    findHouse(north(4_000));
    assertThat(online(null).isServed()).isFalse();
  }

  @Test
  void a_pin_that_has_skipped_the_geocoder_is_priced_and_needs_confirming() {
    hasGeocoder = true;

    assertThat(fee(online(north(50)))).isEqualTo(100);
    assertThat(online(north(50)).check().unlocated()).isEqualTo(Unlocated.NOT_LOOKED_UP);
  }

  @Test
  void so_is_an_order_without_a_position() {
    hasGeocoder = true;
    assertThat(fee(online(null))).isEqualTo(POSTCODE_FEE);
    assertThat(online(null).check().unlocated()).isEqualTo(Unlocated.NO_PIN);

    postcode = exactly(north(50));
    assertThat(fee(online(null))).isEqualTo(100);
    assertThat(online(null).check().unlocated()).isEqualTo(Unlocated.NO_PIN);
  }

  @Test
  void a_pin_that_nothing_can_check_is_marked_without_a_warning() {
    postcode = Optional.of(PostcodePositionEstimate.builtIn(north(900), false, false));
    assertThat(online(north(50)).check().unverified()).isTrue();
    assertThat(warns(online(north(50)))).isFalse();

    hasGeocoder = true;
    lookup = Result.UNAVAILABLE;
    assertThat(online(north(50)).check().unverified()).isTrue();
    assertThat(warns(online(north(50)))).isFalse();
  }

  @Test
  void the_zone_that_staff_choose_sets_the_fee_although_the_map_refuses_the_address() {
    findHouse(north(4_000));

    Destination chosen = decide(null, new NamedZone("Far", 400), true);

    assertThat(chosen.isServed()).isTrue();
    assertThat(fee(chosen)).isEqualTo(400);
    assertThat(isMarked(chosen)).isFalse();
    assertThat(chosen.check().position()).as("no link to the wrong house").isNull();
  }

  @Test
  void a_shop_without_zones_is_warned_only_of_a_far_pin() {
    restaurant = PLAIN;
    hasGeocoder = true;
    assertThat(isMarked(online(north(50)))).isFalse();

    findHouse(north(2_000));
    assertThat(online(north(50)).check().metresFromAddress()).isEqualTo(1_950);
  }

  @Test
  void one_address_has_one_fee_and_no_pin_lowers_it_without_a_mark() {
    Map<String, Integer> seen = new TreeMap<>();
    for (int seed = 0; seed < 3_000; seed++) {
      Random random = new Random(seed);
      GeoPoint house = inventShopAndAddress(random);
      Destination address = online(null);
      Destination byTelephone = decide(null, null, true);
      assertThat(byTelephone.isServed()).as("seed %d", seed).isEqualTo(address.isServed());
      assertThat(byTelephone.terms()).as("seed %d", seed).isEqualTo(address.terms());

      for (int move = 0; move < 10; move++) {
        GeoPoint pin = near(house, random.nextBoolean() ? 300 : 4_000, random);
        Destination moved = online(pin);
        assertThat(decide(pin, null, true).terms()).as("seed %d", seed).isEqualTo(moved.terms());
        if (canOrder(moved) && (!canOrder(address) || fee(moved) < fee(address))) {
          // Where the address has a zone of its own, the mark is a warning.
          boolean isKnown = address.unlocated() == null;
          assertThat(isKnown ? warns(moved) : isMarked(moved)).as("seed %d", seed).isTrue();
          seen.merge(warns(moved) ? "warned" : "marked quietly", 1, Integer::sum);
        } else if (canOrder(moved) && !isMarked(moved)) {
          seen.merge("honest", 1, Integer::sum);
        }
      }
    }
    assertThat(seen).hasSize(3).allSatisfy((kind, count) -> assertThat(count).isGreaterThan(500));
  }

  /** Returns where the house really is. The evidence can be missing, rough or wrong. */
  private GeoPoint inventShopAndAddress(Random random) {
    List<DeliveryZone> zones = new ArrayList<>();
    for (int zone = 0; zone <= random.nextInt(5); zone++) {
      int metres = 300 + random.nextInt(3_000);
      long minimum = 1_000L * random.nextInt(3);
      zones.add(
          circle("Zone", 50L * random.nextInt(20), minimum, near(SHOP, 1_500, random), metres));
    }
    restaurant = zoned(zones);
    subtotalPence = 500L + random.nextInt(4_000);
    GeoPoint house = near(SHOP, random.nextInt(10) == 0 ? 300_000 : 3_000, random);
    postcode =
        Optional.of(
                PostcodePositionEstimate.builtIn(
                    near(house, 400, random), random.nextBoolean(), false))
            .filter(any -> random.nextBoolean());
    hasGeocoder = random.nextInt(4) > 0;
    List<Result> answers =
        List.of(
            new Result(Outcome.HOUSE, house),
            new Result(Outcome.HOUSE, near(house, 5_000, random)),
            new Result(Outcome.STREET, near(house, 500, random)),
            Result.NOT_FOUND,
            Result.UNAVAILABLE);
    lookup = hasGeocoder && random.nextInt(6) > 0 ? answers.get(random.nextInt(5)) : null;
    return house;
  }

  private void findHouse(GeoPoint position) {
    hasGeocoder = true;
    lookup = new Result(Outcome.HOUSE, position);
  }

  private Destination online(@Nullable GeoPoint pin) {
    return decide(pin, null, false);
  }

  private Destination decide(@Nullable GeoPoint pin, @Nullable NamedZone zone, boolean isByStaff) {
    QuoteRequest request =
        new QuoteRequest(
            PLAIN.id(),
            FulfilmentType.DELIVERY,
            "DH1 3LE",
            List.of(),
            null,
            0,
            null,
            pin,
            lookup,
            zone);
    AddressContext context =
        new AddressContext(
            Optional.of(new Postcode(request.postcode())), postcode, hasGeocoder, isByStaff);
    return Destination.of(restaurant, request, context, subtotalPence);
  }

  private long fee(Destination to) {
    return to.terms().feeFor(subtotalPence, null);
  }

  private boolean canOrder(Destination to) {
    return to.isServed() && subtotalPence >= to.terms().minimumAt(null);
  }

  private static boolean warns(Destination to) {
    return to.check().metresFromAddress() != null || to.check().unlocated() != null;
  }

  private static boolean isMarked(Destination to) {
    return warns(to) || to.check().unverified() != null;
  }

  private static GeoPoint north(int metres) {
    return SHOP.movedBy(metres, 0);
  }

  private static GeoPoint near(GeoPoint centre, int metres, Random random) {
    return centre.movedBy(random.nextInt(metres), random.nextInt(360));
  }

  private static Optional<PostcodePositionEstimate> exactly(GeoPoint position) {
    return Optional.of(PostcodePositionEstimate.builtIn(position, true, false));
  }

  private static DeliveryZone circle(
      String name, long feePence, long minimumPence, GeoPoint centre, int metres) {
    return new DeliveryZone(
        name, feePence, minimumPence, new DeliveryZone.Circle(centre, metres), List.of());
  }

  /** An order of 35.00 pays at most 2.00. */
  private static Restaurant zoned(List<DeliveryZone> zones) {
    List<DeliveryTerms.Band> bands =
        List.of(new DeliveryTerms.Band(0, POSTCODE_FEE), new DeliveryTerms.Band(3_500, 200));
    DeliveryTerms terms =
        new DeliveryTerms(0, bands, 5_000, List.of()).withMap(new DeliveryZones(SHOP, zones));
    RestaurantConfiguration own = PLAIN.kitchen();
    return PLAIN.runAs(
        new RestaurantConfiguration(
            own.restaurantId(), own.dishes(), 0, own.hours(), null, terms, own.profile(), null),
        false,
        null);
  }
}
