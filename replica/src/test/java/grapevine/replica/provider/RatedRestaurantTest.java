package grapevine.replica.provider;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.places.HygieneRating;
import grapevine.replica.provider.OsmRestaurant.Availability;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A rating is joined to a restaurant by the id that the map tells, if it can be its. */
class RatedRestaurantTest {
  private static final Coordinates HERE = new Coordinates(54.767, -1.573);
  private static final HygieneInspection OLD = rating("3", "2020-01-01", HERE);
  private static final HygieneInspection NEW = rating("5", "2025-01-01", HERE);
  private static final HygieneInspection UNDATED = rating("Exempt", null, null);

  @Test
  void a_restaurant_gets_the_rating_of_its_id() {
    assertThat(joined(7L, NEW)).isEqualTo(NEW.rating());
    assertThat(joined(7L, UNDATED)).isEqualTo(UNDATED.rating());
    assertThat(joined(8L, NEW)).isNull();
    assertThat(joined(null, NEW)).isNull();
    assertThat(joined(7L)).isNull();
  }

  @Test
  void of_two_ratings_the_later_counts() {
    assertThat(joined(7L, OLD, NEW)).isEqualTo(NEW.rating());
    assertThat(joined(7L, NEW, OLD, UNDATED)).isEqualTo(NEW.rating());
  }

  @Test
  void a_rating_from_another_part_of_town_is_not_its() {
    assertThat(joined(7L, rating("5", null, new Coordinates(54.775, -1.573)))).isNotNull();
    assertThat(joined(7L, rating("5", null, new Coordinates(54.777, -1.573)))).isNull();
    assertThat(joined(7L, rating("5", null, new Coordinates(54.767, -1.590)))).isNull();
  }

  @Test
  void of_several_ids_the_first_with_a_rating_counts() {
    RatedRestaurant joined = joinedWith(List.of(6L, 7L, 8L), NEW);
    assertThat(joined.rating()).isEqualTo(NEW.rating());
    assertThat(joined.fhrsId()).isEqualTo(7L);
    RatedRestaurant unrated = joinedWith(List.of(6L, 8L), NEW);
    assertThat(unrated.rating()).isNull();
    assertThat(unrated.fhrsId()).isEqualTo(6L);
  }

  private static HygieneRating joined(Long fhrsId, HygieneInspection... ratings) {
    return joinedWith(fhrsId == null ? List.of() : List.of(fhrsId), ratings).rating();
  }

  private static RatedRestaurant joinedWith(List<Long> fhrsIds, HygieneInspection... ratings) {
    OsmRestaurant restaurant =
        new OsmRestaurant(
            "node/1", "One", HERE, List.of(), "", Availability.YES, Availability.NO, fhrsIds);
    List<RatedRestaurant> joined = RatedRestaurant.join(List.of(restaurant), List.of(ratings));
    assertThat(joined).hasSize(1);
    assertThat(joined.get(0).restaurant()).isEqualTo(restaurant);
    return joined.get(0);
  }

  private static HygieneInspection rating(String value, String date, Coordinates place) {
    return new HygieneInspection(7, "One", new HygieneRating(value, date), place);
  }
}
