package grapevine.menus;

import static grapevine.menus.TestImports.dishes;
import static grapevine.menus.TestImports.json;
import static grapevine.menus.TestImports.options;
import static grapevine.menus.TestImports.read;
import static grapevine.menus.TestImports.unused;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.menus.SkippedRow.Reason;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An import puts nothing on sale for nothing, or for a number that is no price. */
@NullMarked
class NothingFreeTest {
  @ParameterizedTest
  @ValueSource(strings = {"0", "0.00", "£0.00", "0.01"})
  void a_size_for_nothing_is_read_like_an_empty_cell_and_is_reported(String nothing) {
    MenuImportResult menu = read("Item,Regular,Large\nRoll,1.5," + nothing + "\nSoup,3,4.5");

    assertThat(menu.dishes()).isEqualTo(read("Item,Regular,Large\nRoll,1.5,\nSoup,3,4.5").dishes());
    assertThat(dishes(menu)).containsExactly("Roll 150", "Soup 300");
    assertThat(unused(menu))
        .singleElement()
        .asString()
        .startsWith("VALUE 2 Roll: the size “Large”");
  }

  @Test
  void a_size_keeps_its_name_if_the_row_of_the_other_size_is_for_nothing() {
    MenuImportResult menu = read("Item,Size,Price\nRoll,Small,0\nRoll,Large,2.50");

    assertThat(dishes(menu)).containsExactly("Roll 250");
    assertThat(options(menu.dishes().get(0))).containsExactly("VARIANTS Size: Large 0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Item,Price\nSoup,4.50\nLobster,0.00",
        "Item,Price\nSoup,4.50\nLobster,0.01",
        "Item,Small,Large\nSoup,4.50,6\nLobster,0,0",
        "Name,Price,Price Type\nSoup,4.50,Fixed\nLobster,0,Fixed",
        "[{'name':'Soup','price':4.5},{'name':'Lobster','price':0}]"
      })
  void a_dish_for_nothing_stays_off_the_menu_and_the_report_says_why(String file) {
    MenuImportResult menu = json(file);

    assertThat(menu.dishes()).map(ImportedDish::onMenu).containsExactly(true, false);
    assertThat(menu.reading().notes()).singleElement().asString().contains("Lobster");
  }

  @Test
  void a_dish_whose_price_is_in_a_required_choice_is_on_sale() {
    MenuImportResult menu =
        read(
            "Item,Price,Choice of meat\nSoup,4.50,\nCurry,0,Lamb +8.00 / Beef +7.50\nPie,0,Leek / Beef +1.00");

    assertThat(menu.dishes()).map(ImportedDish::onMenu).containsExactly(true, true, false);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Item,Price 1,Price 2,Include\nFries,3.95,5.95,1",
        "Item,Price 1,Price 2,Position\nFries,3.95,5.95,4",
        "Item,Price 1,Price 2,Include\nFries,3.95,5.95,1.0",
        "Item,Price 1,Price 2,Position\nFries,3.95,5.95,4.0",
        "Item,Small,Large,Popular\nFries,3.95,5.95,1.00",
        "Item,Small,Large,Include\nFries,3.95,5.95,1",
        "Item,Small,Large,Popular\nFries,3.95,5.95,1",
        "Item,Plain,Cheesy,Popular\nFries,3.95,5.95,1"
      })
  void a_column_of_flags_or_counts_is_no_size(String file) {
    ImportedDish fries = read(file).dishes().get(0);

    assertThat(fries.pricePence()).isEqualTo(395);
    assertThat(fries.onMenu()).isTrue();
    assertThat(fries.options().get(0).choices())
        .map(ImportedChoice::pricePence)
        .containsExactly(0, 200);
  }

  @Test
  void a_price_of_nothing_for_collection_is_not_used() {
    MenuImportResult menu = read("Item,Price,Collection price\nSoup,4.50,0\nPie,6.50,6.00");

    assertThat(menu.dishes())
        .map(dish -> dish.termsOrNone().collectionPricePence())
        .containsExactly(null, 600);
    assertThat(unused(menu)).containsExactly("VALUE 2 Soup: an unclear price for collection");
  }

  @Test
  void a_variant_may_have_whole_prices() {
    assertThat(options(read("Item,Chicken,Lamb\nKorma,7.50,9").dishes().get(0)))
        .containsExactly("VARIANTS Choose one: Chicken 0, Lamb 150");
  }

  @Test
  void flags_are_not_guessed_to_be_the_prices() {
    assertThat(read("Soup,1\nPie,0\nTea,1").refused())
        .isEqualTo(FileRejectionReason.PRICE_COLUMN_UNCLEAR);
  }

  @Test
  void a_modifier_in_the_item_export_of_toast_is_no_dish() {
    MenuImportResult menu =
        read(
            """
            Item ID,GUID,Name,Number,Imported ID,Base Price,Created Date,Archived,Modifier,SKU,PLU
            400000001,aa-01,Burger,,,11.50,1/4/26 9:00 AM,No,No,,
            400000002,aa-02,No pickle,,,0.00,1/4/26 9:00 AM,No,Yes,,
            400000003,aa-03,Add bacon,,,1.50,1/4/26 9:00 AM,No,Yes,,
            """);

    assertThat(dishes(menu)).containsExactly("Burger 1150");
    assertThat(menu.left()).map(SkippedRow::reason).containsOnly(Reason.NOT_A_DISH).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Include,1,0",
        "Include,1.00,0.00",
        "Show on menu,yes,no",
        "Exclude,0,1",
        "Hide,,x"
      })
  void a_column_such_as_include_takes_a_dish_off_the_menu(String column) {
    String file =
        "Item,Price,%s\nSoup,4.50,%s\nPie,6.50,%s".formatted((Object[]) column.split(",", -1));

    assertThat(read(file).dishes()).map(ImportedDish::onMenu).containsExactly(true, false);
  }
}
