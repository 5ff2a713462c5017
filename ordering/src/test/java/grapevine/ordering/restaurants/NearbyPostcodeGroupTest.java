package grapevine.ordering.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.places.Postcode;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NearbyPostcodeGroupTest {
  private static final Postcode POSTCODE = new Postcode("DH1 3LE");

  @Test
  void no_restaurant_that_delivers_to_a_place_is_left_out_of_its_neighbourhood() {
    SplittableRandom random = new SplittableRandom(1);
    for (int n = 0; n < 2_000; n++) {
      GeoPoint place = new GeoPoint(random.nextDouble(0, 61), random.nextDouble(-8, 2));
      int metres = random.nextInt(100, 20_000);
      GeoPoint kitchen = place.movedBy(metres, random.nextInt(360));
      Restaurant atItsLimit = restaurant(kitchen, kitchen.metresTo(place), List.of());
      assertThat(NearbyPostcodeGroup.of(POSTCODE, place).mayBeReachedBy(atItsLimit)).isTrue();
    }
  }

  @Test
  void a_restaurant_far_away_is_left_out_unless_it_names_the_district() {
    NearbyPostcodeGroup durham = NearbyPostcodeGroup.of(POSTCODE, new GeoPoint(54.77, -1.57));
    GeoPoint plymouth = new GeoPoint(50.37, -4.14);
    assertThat(durham.mayBeReachedBy(restaurant(plymouth, 5_000, List.of()))).isFalse();
    assertThat(durham.mayBeReachedBy(restaurant(plymouth, 5_000, List.of("PL1")))).isFalse();
    assertThat(durham.mayBeReachedBy(restaurant(plymouth, 5_000, List.of("DH1")))).isTrue();
  }

  private static Restaurant restaurant(GeoPoint at, int radiusMetres, List<String> outcodes) {
    return Restaurant.opened(
        "own-1",
        new RestaurantProfile(
            "Soups",
            List.of(),
            null,
            null,
            null,
            null,
            at.latitude(),
            at.longitude(),
            true,
            true,
            radiusMetres,
            outcodes,
            20,
            List.of(),
            null,
            null,
            null),
        Region.byDefault());
  }
}
