package grapevine.ordering.kitchens;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.state.CommittedState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The restaurant opens from 17:00 to 21:00, on a Friday in a London winter. */
@NullMarked
class ShopActivityTest {
  private static final String ID = DerivedIds.restaurantId(DerivedIds.callId("c", "chippy"));
  private static final String PROFILE =
      """
      {"name": "The Chippy", "cuisines": ["pies"], "postcode": "DH1 3LE", "latitude": 54.5, "longitude": -1.5,
       "delivery": false, "collection": true, "radiusMetres": 3000, "outcodes": [], "preparationMinutes": 20}""";

  private final InMemoryShop shop = new InMemoryShop(ID, () -> millis("20:55"));

  @BeforeEach
  void open() {
    shop.make(new RestaurantEdit.SetProfile(ID, Json.read(PROFILE, RestaurantProfile.class), 1));
    OpeningHours hours = OpeningHours.ofTemplate(Map.of("fri", List.of(List.of("17:00", "21:00"))));
    shop.make(new RestaurantEdit.SetHours(ID, hours, 1));
  }

  @Test
  void a_shop_is_open_from_a_quarter_of_an_hour_before_its_hours() throws Exception {
    assertThat(at("16:44").isOpen()).isFalse();
    assertThat(at("16:46").isOpen()).isTrue();
    assertThat(at("20:59").isOpen()).isTrue();
    assertThat(at("21:01").isOpen()).isFalse();
  }

  @Test
  void an_order_counts_until_it_is_finished_or_forgotten() throws Exception {
    String order = shop.place("late");
    assertThat(at("21:30")).isEqualTo(new ShopActivity(false, true));
    assertThat(at("23:56").hasOpenOrders()).isFalse();

    shop.move(order, OrderTransition.RESTAURANT_REJECTS);
    assertThat(at("21:30").hasOpenOrders()).isFalse();
  }

  private ShopActivity at(String time) throws CommittedState.Outdated {
    return ShopActivity.in(shop.committed(), millis(time));
  }

  private static long millis(String time) {
    return Instant.parse("2027-01-15T" + time + ":00Z").toEpochMilli();
  }
}
