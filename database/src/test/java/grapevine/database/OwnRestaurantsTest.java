package grapevine.database;

import static grapevine.database.Samples.ME;
import static grapevine.database.Samples.callHash;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.DishDetails;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantEdit.MenuDish;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.RestaurantSort;
import grapevine.ordering.restaurants.RestaurantSummary;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Payload;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Restaurants that their owners have opened, in lists and searches. */
class OwnRestaurantsTest {
  private static final Postcode DURHAM = new Postcode("DH1 3LE");

  @TempDir Path directory;

  @RegisterExtension private final DatabaseFixture data = new DatabaseFixture(() -> directory);

  private long n;

  @Test
  void a_search_finds_a_restaurant_by_its_menu_of_today() {
    String mario = open("Mario's");
    saveMenu(mario, "Tarte Tatin");
    assertThat(found("tatin")).containsExactly("Mario's");
    saveMenu(mario, "Clafoutis");
    assertThat(found("tatin")).isEmpty();
    assertThat(found("mario clafoutis")).containsExactly("Mario's");
  }

  @Test
  void a_hidden_restaurant_is_in_no_list_until_it_is_shown_again() {
    String mario = open("Mario's");
    make(new RestaurantEdit.SetListed(mario, false, 1));
    assertThat(found("mario")).isEmpty();
    make(new RestaurantEdit.SetListed(mario, true, 1));
    assertThat(found("mario")).containsExactly("Mario's");
  }

  @Test
  void restaurants_are_read_before_anybody_asks() {
    String mario = open("Mario's");
    open("Luigi's");
    data.reopen();
    assertThat(readAhead()).as("after a start").isEqualTo(2);
    saveMenu(mario, "Clafoutis");
    assertThat(readAhead()).as("after a change").isEqualTo(1);
    open("Peach's");
    assertThat(readAhead()).as("after another has opened").isEqualTo(1);
    assertThat(found("mario clafoutis")).containsExactly("Mario's");
    assertThat(found("luigi")).containsExactly("Luigi's");
  }

  private int readAhead() {
    int read = 0;
    while (data.reader().readAhead()) {
      read++;
    }
    return read;
  }

  private String open(String name) {
    String id = DerivedIds.restaurantId(callHash("op-" + (n + 1)));
    make(
        new RestaurantEdit.SetProfile(
            id,
            new RestaurantProfile(
                name,
                List.of("italian"),
                null,
                null,
                null,
                DURHAM,
                54.7734,
                -1.5764,
                true,
                true,
                3_000,
                List.of(),
                20,
                List.of(),
                null,
                null,
                null),
            1));
    return id;
  }

  private void saveMenu(String restaurant, String dish) {
    DishDetails details =
        new DishDetails("Sweets", dish, 500, List.of(), List.of(), true, null, null, null);
    make(new RestaurantEdit.SetMenu(restaurant, List.of(new MenuDish("d1", details)), 1));
  }

  private void make(RestaurantEdit edit) {
    n++;
    LogRecord record = Samples.record(ME, n, "op-" + n, n, Payload.of(Json.bytes(edit)));
    data.database().append(record);
    data.commit(record);
  }

  private List<String> found(String words) {
    return data
        .found(
            new RestaurantQuery.FindRestaurants(
                DURHAM, null, words, false, RestaurantSort.DISTANCE, 20, null, 1))
        .page()
        .items()
        .stream()
        .map(RestaurantSummary::name)
        .toList();
  }
}
