package grapevine.ordering.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.restaurants.ChoiceRules;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Choices that are included in a dish's price, and choices with a limit of their own. */
@NullMarked
class FreeChoicesTest {
  private static final MenuChoice EGG =
      new MenuChoice("egg", "Egg", 100).withPricesByVariant(Map.of("Large", 300L));
  private static final MenuChoice HAM =
      new MenuChoice("ham", "Ham", 200)
          .withRules(new ChoiceRules(null, List.of(), new ChoiceRules.HalfPrice(120, Map.of())));
  private static final MenuChoice BASIL = new MenuChoice("basil", "Basil", 0);
  private static final Menu.Option TOPPINGS = repeatable(0, 30, EGG, HAM, BASIL).withFree(2);

  private final List<QuoteIssue> issues = new ArrayList<>();

  @Test
  void two_dips_are_free_and_the_third_is_charged() {
    Menu.Item wings =
        dish("wings", repeatable(0, 5, new MenuChoice("dip", "Dip", 100)).withFree(2));

    assertThat(checked(wings, "dip", "dip").pence()).isZero();
    assertThat(checked(wings, "dip", "dip", "dip").pence()).isEqualTo(100);
  }

  @Test
  void the_dearest_choices_are_the_free_ones() {
    assertThat(checked(dish("pizza", TOPPINGS), "basil", "egg", "egg", "ham").pence())
        .isEqualTo(100);
  }

  @Test
  void the_chosen_size_decides_which_choices_are_the_dearest() {
    List<MenuChoice> sizes =
        List.of(new MenuChoice("s", "Small", 0), new MenuChoice("l", "Large", 0));
    Menu.Item pizza = dish("pizza", new Menu.Option("size", "Size", 1, 1, sizes, true), TOPPINGS);

    assertThat(checked(pizza, "s", "egg", "egg", "ham").pence()).isEqualTo(100);
    assertThat(checked(pizza, "l", "egg", "egg", "ham").pence()).isEqualTo(200);
  }

  @Test
  void a_topping_on_one_half_is_one_choice_at_the_price_of_a_half() {
    assertThat(checked(dish("pizza", TOPPINGS), "ham", "ham@left", "ham@right").pence())
        .isEqualTo(120);
  }

  @Test
  void of_equal_prices_the_choice_that_the_menu_lists_first_is_free() {
    Menu.Item dish =
        dish("burger", repeatable(0, 2, EGG, new MenuChoice("cola", "Cola", 100)).withFree(1));

    assertThat(checked(dish, "cola", "egg").selections())
        .map(it -> it.id() + " " + it.pence())
        .containsExactly("egg 0", "cola 100");
  }

  @Test
  void in_any_order_of_taps_a_choice_adds_at_most_its_own_price_and_never_lowers_the_total() {
    Map<String, Long> prices = Map.of("egg", 100L, "ham", 200L, "ham@left", 120L, "basil", 0L);
    List<String> ids = prices.keySet().stream().sorted().toList();
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      Menu.Item pizza = dish("pizza", TOPPINGS.withFree(1 + random.nextInt(4)));
      List<String> taps = new ArrayList<>();
      long before = 0;
      while (taps.size() < 8) {
        String id = ids.get(random.nextInt(ids.size()));
        taps.add(id);
        long now = checked(pizza, taps.toArray(String[]::new)).pence();
        assertThat(now - before).as("%s", taps).isBetween(0L, prices.getOrDefault(id, 0L));
        Collections.shuffle(taps, random);
        assertThat(checked(pizza, taps.toArray(String[]::new)).pence()).isEqualTo(now);
        before = now;
      }
    }
  }

  @Test
  void each_part_of_a_meal_deal_has_its_own_free_choices() {
    Menu.Item deal = dish("deal", repeatable(2, 2, pizzaFor(0)));

    assertThat(parts(deal, "p", "p", "0/ham", "0/ham", "1/ham", "1/ham", "1/egg").extrasPence())
        .isEqualTo(100);
  }

  @Test
  void a_free_dish_has_no_share_of_the_price() {
    Menu.Item wine = dish("wine", repeatable(0, 2, pizzaFor(500)).withFree(1));

    assertThat(parts(wine, "p", "p").quoted())
        .map(QuotedLine.Part::sharePence)
        .containsExactlyInAnyOrder(250L, 250L);
    assertThat(parts(wine, "p").quoted()).map(QuotedLine.Part::sharePence).containsExactly(0L);
  }

  @Test
  void a_choice_cannot_be_taken_more_often_than_its_limit_on_all_sides_together() {
    Menu.Item burger = dish("burger", repeatable(0, 3, HAM.withMax(2), EGG.withMax(1)));

    checked(burger, "ham", "ham", "egg");
    assertThat(issues).isEmpty();

    checked(burger, "egg", "egg", "egg");
    checked(burger, "ham", "ham@left", "ham@right");
    assertThat(issues)
        .map(QuoteIssue::detail)
        .containsExactly("Egg: choose at most 1", "Ham: choose at most 2");
  }

  @Test
  void a_dish_is_sold_out_if_the_limits_of_what_is_left_do_not_reach_the_minimum() {
    MenuChoice noHam = HAM.withSoldOut(new Menu.SoldOut(null));

    assertThat(dish("box", repeatable(3, 3, noHam, EGG.withMax(3))).at(0).inStock()).isTrue();
    assertThat(dish("box", repeatable(3, 3, noHam, EGG.withMax(2))).at(0).inStock()).isFalse();
  }

  private ChosenParts parts(Menu.Item deal, String... ids) {
    Menu menu =
        new Menu(
            "r", false, List.of(new Menu.Category("All", List.of(deal, dish("pizza", TOPPINGS)))));
    return new ChosenParts(
        menu, deal, checked(deal, ids), List.of(ids), FulfilmentType.COLLECTION, 0);
  }

  private ChoiceCheck checked(Menu.Item dish, String... ids) {
    ChoiceCheck check = new ChoiceCheck(dish, "", Translator.english(Region.byDefault()), issues);
    check.check(List.of(ids));
    return check;
  }

  private static MenuChoice pizzaFor(long pence) {
    return new MenuChoice("p", "Pizza", pence).withDish(new Menu.DishReference("pizza", null));
  }

  private static Menu.Option repeatable(int min, int max, MenuChoice... choices) {
    return new Menu.Option("extras", "Extras", min, max, List.of(choices), null, true, null);
  }

  private static Menu.Item dish(String id, Menu.Option... options) {
    return new Menu.Item(
        id, id, 800, List.of(), List.of(), true, null, List.of(options), null, null, null);
  }
}
