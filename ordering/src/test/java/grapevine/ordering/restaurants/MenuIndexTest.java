package grapevine.ordering.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.AddressContext;
import grapevine.ordering.orders.BasketAvailability;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.Pricing;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteRequest;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A quote costs what its basket holds, however large the menu is. */
class MenuIndexTest {
  private final BuiltInCatalogue catalogue = BuiltInCatalogue.load();
  private int headingsRead;

  @Test
  void only_the_first_quote_reads_the_menu() {
    Restaurant restaurant = withDishes(1_000);
    quote(restaurant, "dish-0");
    assertThat(headingsRead).isPositive();

    headingsRead = 0;
    assertThat(quote(restaurant, "dish-999").subtotalPence()).isEqualTo(999);
    assertThat(quote(restaurant.forStaff(false), "dish-500").subtotalPence()).isEqualTo(500);
    assertThat(quote(restaurant, "unknown").lines()).isEmpty();
    assertThat(headingsRead).isZero();
  }

  /** Those of a provider's postcode are made anew for each quote. */
  @Test
  void made_up_restaurants_of_one_cuisine_share_their_index() {
    List<Menu.Entry> found =
        catalogue.restaurantIds().stream()
            .filter(id -> id.endsWith("-indian"))
            .limit(2)
            .map(
                id ->
                    catalogue
                        .restaurant(id)
                        .orElseThrow()
                        .menu()
                        .find("chana-masala")
                        .orElseThrow())
            .toList();

    assertThat(found.get(0)).isSameAs(found.get(1));
  }

  private Quote quote(Restaurant restaurant, String itemId) {
    List<BasketLine> lines = List.of(new BasketLine(itemId, 1, List.of()));
    QuoteRequest request =
        new QuoteRequest(restaurant.id(), FulfilmentType.COLLECTION, null, lines, null, 0);
    return Pricing.price(
            restaurant,
            request,
            AddressContext.onlineWithoutGeocoder(Optional.empty(), Optional.empty()),
            BasketAvailability.NONE,
            Vat.NONE,
            0,
            Translator.english(Region.byDefault()))
        .quote();
  }

  /** Each dish has its own heading, so nothing reaches a dish without being counted. */
  private Restaurant withDishes(int count) {
    List<Menu.Category> headings =
        IntStream.range(0, count).mapToObj(MenuIndexTest::heading).toList();
    List<Menu.Category> counted =
        new AbstractList<>() {
          @Override
          public Menu.Category get(int index) {
            headingsRead++;
            return headings.get(index);
          }

          @Override
          public int size() {
            return count;
          }
        };
    Restaurant usual = catalogue.restaurant("dh1-3le-indian").orElseThrow();
    return new Restaurant(
        usual.id(),
        usual.name(),
        usual.cuisine(),
        usual.position(),
        usual.terms(),
        usual.hours(),
        usual.preparationMinutes(),
        new Menu(usual.id(), false, new MenuIndex(counted)),
        0,
        null,
        null,
        true,
        Region.byDefault(),
        null);
  }

  private static Menu.Category heading(int number) {
    Menu.Item dish =
        new Menu.Item(
            "dish-" + number,
            "Dish " + number,
            number,
            List.of(),
            List.of(),
            true,
            null,
            List.of(),
            null,
            true,
            null);
    return new Menu.Category("Heading " + number, List.of(dish));
  }
}
