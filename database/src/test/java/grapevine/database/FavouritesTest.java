package grapevine.database;

import static grapevine.database.Samples.CUSTOMER;
import static grapevine.database.Samples.orderId;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.ordering.Answer;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.orders.ReorderBasket;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.DishDetails;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.RestaurantSummary;
import grapevine.ordering.restaurants.SetFavourite;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What a customer likes, and what he had, as every replica tells it. */
class FavouritesTest {
  private static final String INDIAN = "dh1-3le-indian";
  private static final String THAI = "dh1-3le-thai";

  @TempDir Path directory;

  @RegisterExtension private final DatabaseFixture data = new DatabaseFixture(() -> directory);

  @Test
  void favourites_are_listed_newest_first_and_the_newest_word_counts_whenever_it_came() {
    make("3", 3, new SetFavourite(CUSTOMER, INDIAN, true, 1, null));
    make("5", 5, new SetFavourite(CUSTOMER, THAI, true, 1, null));
    make("4", 4, new SetFavourite("c-other", THAI, false, 1, null));
    make("2", 2, new SetFavourite(CUSTOMER, INDIAN, false, 1, null));
    make("6", 6, new SetFavourite(CUSTOMER, "closed-for-ever", true, 1, null));
    assertThat(favourites()).containsExactly(THAI, INDIAN);
    make("7", 7, new SetFavourite(CUSTOMER, THAI, false, 1, null));
    assertThat(favourites()).containsExactly(INDIAN);
    make("8", 8, new SetFavourite(CUSTOMER, THAI, true, 1, null));
    assertThat(favourites()).containsExactly(THAI, INDIAN);
  }

  @Test
  void an_order_is_a_basket_of_todays_menu_and_what_is_gone_is_named() {
    place(
        new QuotedLine("chicken-tikka-masala", "Chicken tikka masala", 2, 1, 2, choices()),
        new QuotedLine("pilau-rice", "Pilau rice", 1, 1, 1, List.of()),
        new QuotedLine("eaten-up", "Eaten up", 1, 1, 1, List.of("Hot")),
        new QuotedLine("garlic-naan", "Garlic naan", 3, 1, 1, List.of("Extra garlic")));
    ReorderBasket basket = basket();
    BasketLine masala = basket.request().lines().get(0);
    assertThat(masala.quantity()).isEqualTo(2);
    assertThat(masala.choices()).hasSize(choices().size());
    assertThat(basket.request())
        .isEqualTo(
            new QuoteRequest(
                INDIAN,
                FulfilmentType.DELIVERY,
                "DH1 3LE",
                List.of(
                    masala,
                    new BasketLine("pilau-rice", 1, List.of()),
                    new BasketLine("garlic-naan", 3, List.of())),
                null,
                0));
    assertThat(basket.missing())
        .containsExactly(
            new ReorderBasket.Missing("eaten-up", "Eaten up", null),
            new ReorderBasket.Missing("garlic-naan", "Garlic naan", "Extra garlic"));
    DishDetails off =
        new DishDetails("Sides", "Pilau rice", 1, List.of(), List.of(), false, null, null, null);
    make("e", 9, new RestaurantEdit.EditDish(INDIAN, "pilau-rice", off, 1));
    assertThat(basket().missing())
        .contains(new ReorderBasket.Missing("pilau-rice", "Pilau rice", null));
    assertThat(data.answer(new OrderQuery.GetBasket(orderId("o"), "c-other", null)))
        .isInstanceOf(Answer.NotFound.class);
  }

  /** As a quote names them: those that must be chosen. */
  private List<String> choices() {
    return data.found(new RestaurantQuery.GetMenu(INDIAN, 0)).menu().categories().stream()
        .flatMap(category -> category.items().stream())
        .filter(item -> item.id().equals("chicken-tikka-masala"))
        .flatMap(item -> item.options().stream())
        .filter(option -> option.min() > 0)
        .map(option -> option.choices().get(0).name())
        .toList();
  }

  private void place(QuotedLine... lines) {
    PlaceOrder order =
        new PlaceOrder(
            orderId("o"),
            CUSTOMER,
            new Hash128(1, 2),
            1,
            INDIAN,
            "Indian",
            FulfilmentType.DELIVERY,
            new Postcode("DH1 3LE"),
            List.of(lines),
            4,
            0,
            0,
            0,
            0,
            4,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    make("o", 1, order);
  }

  private void make(String key, long lamport, Operation operation) {
    data.commit(key, lamport, operation);
  }

  private List<String> favourites() {
    return data.found(new RestaurantQuery.ListFavourites(CUSTOMER, 0, null)).page().items().stream()
        .map(RestaurantSummary::id)
        .toList();
  }

  private ReorderBasket basket() {
    return data.found(new OrderQuery.GetBasket(orderId("o"), CUSTOMER, null)).basket();
  }
}
