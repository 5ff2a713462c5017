package grapevine.menus;

import static grapevine.menus.TestImports.options;
import static grapevine.menus.TestImports.read;
import static grapevine.menus.TestImports.unused;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A column such as "Choice of rice" becomes a required option, and nothing of it is made up. */
@NullMarked
class ChoiceColumnsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Boiled rice / Fried rice +0.50 / Chips",
        "Boiled rice/Fried rice+0.50/Chips",
        "Boiled rice, Fried rice (+£0.50) or Chips",
        "Boiled rice, Fried rice +0,50, Chips",
        "Boiled rice (free); Fried rice + 50p; Chips;",
        "Boiled rice | Fried rice (50p extra) | Chips",
        "Boiled rice / Fried rice £0.50 extra / Chips",
        "Boiled rice / Fried rice (extra £0.50) / Chips",
        "Boiled rice／Fried rice（＋0.50）／Chips",
        "Boiled rice\nFried rice +0.5\nChips"
      })
  void a_list_is_read_however_it_is_typed(String cell) {
    ImportedDish dish = curry("Choice of rice", cell).dishes().get(0);

    assertThat(options(dish))
        .containsExactly("Choice of rice: Boiled rice 0, Fried rice 50, Chips 0");
    assertThat(dish.options().get(0))
        .extracting(ImportedOption::min, ImportedOption::max)
        .containsExactly(1, 1);
    assertThat(dish.onMenu()).isTrue();
  }

  @Test
  void fractions_and_brackets_stay_in_their_choice() {
    assertThat(
            options(
                curry(
                        "Choice of side",
                        "1/2 rice 1/2 chips / Rice w/ egg +1 / Noodles (thin, soft)")
                    .dishes()
                    .get(0)))
        .containsExactly(
            "Choice of side: 1/2 rice 1/2 chips 0, Rice w/ egg 100, Noodles (thin, soft) 0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "yes",
        "x",
        "Boiled rice",
        "see board",
        "yes / no",
        "same as above",
        "+0.50",
        "Rice / Rice",
        "Boiled / Fried 3.20",
        "Boiled / Fried £3",
        "Boiled / Fried 50p",
        "Boiled / Fried +50",
        "Boiled / None -0.50",
        "Boiled / Fried +$1",
        "Boiled / Fried (extra)",
        "Boiled, Fried, +0.50",
        "Boiled / Fried or chips +0.50",
        "Boiled, fried etc."
      })
  void a_dish_with_an_unclear_cell_stays_off_the_menu_and_the_owner_is_told(String cell) {
    MenuImportResult menu = curry("Choice of rice", cell);

    assertThat(menu.dishes().get(0).options()).isEmpty();
    assertThat(menu.dishes().get(0).onMenu()).isFalse();
    assertThat(unused(menu))
        .singleElement()
        .asString()
        .startsWith("OPTION Choice of rice: “" + cell + "”")
        .contains("off the menu: Curry.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "no", "-", "n/a", "None"})
  void a_dish_can_come_without(String cell) {
    ImportedDish dish = curry("Choice of rice", cell).dishes().get(0);

    assertThat(dish.options()).isEmpty();
    assertThat(dish.onMenu()).isTrue();
  }

  @Test
  void yes_takes_the_list_from_the_name_of_the_column() {
    assertThat(options(curry("Choice of rice (Boiled / Fried +0.50)", "Yes").dishes().get(0)))
        .containsExactly("Choice of rice: Boiled 0, Fried 50");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Rice choice",
        "Choose a side",
        "Beilage nach Wahl",
        "Keuze uit",
        "Riz au choix",
        "Arroz a elegir"
      })
  void the_column_is_known_in_each_language(String name) {
    assertThat(options(curry(name, "A / B +0.50").dishes().get(0)))
        .containsExactly(name + ": A 0, B 50");
  }

  @Test
  void a_column_that_does_not_ask_for_one_choice_is_reported_as_unused() {
    assertThat(unused(curry("Chef's choice", "yes"))).containsExactly("COLUMN Chef's choice");
    assertThat(unused(curry("Choose 2 sides", "A / B / C")))
        .containsExactly("COLUMN Choose 2 sides");
    assertThat(unused(curry("Choice of dip (optional)", "A / B")))
        .containsExactly("COLUMN Choice of dip (optional)");
  }

  @Test
  void dishes_share_a_list_and_sizes_cannot_have_different_ones() {
    MenuImportResult menu =
        read(
            """
        Dish,Size,Price,Choice of rice
        Curry,Small,6.50,Boiled / Fried +0.50
        Curry,Large,8.50,"Boiled, Fried +50p"
        Satay,Small,7.00,Boiled / Fried +0.50
        Satay,Large,9.00,Boiled / Fried +0.90
        """);

    assertThat(options(menu.dishes().get(0)))
        .last()
        .isEqualTo("SHARED Choice of rice: Boiled 0, Fried 50");
    assertThat(menu.dishes()).extracting(ImportedDish::onMenu).containsExactly(true, false);
    assertThat(unused(menu)).singleElement().asString().contains("+0.90", "Satay");
  }

  private static MenuImportResult curry(String column, String cell) {
    return read("Dish,Price,%s\nCurry,8.50,\"%s\"".formatted(column, cell));
  }
}
