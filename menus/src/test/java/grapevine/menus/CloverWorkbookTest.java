package grapevine.menus;

import static grapevine.menus.TestImports.dishes;
import static grapevine.menus.TestImports.options;
import static grapevine.menus.TestImports.unused;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The workbooks are invented. */
@NullMarked
class CloverWorkbookTest {
  private static final String ITEMS =
      "Items\nClover ID,Name,Price,Price Type,Hidden?,Modifier Groups,Categories\n";
  private static final String GROUPS =
      """
      Modifier Groups
      Modifier Group ID,Modifier Group Name,Modifier,Price,Required Quantity,Max Quantity
      G1,Size,Small,0,1,1
      ,,Large,0.75,,
      G2,Milk,Whole,,,1
      ,,Oat,0.6,,
      ,,None,-0.25,,
      G3,Upsize,Large,0.75,,
      G4,Filling,Ham,5,1,1
      G4,Filling,Egg,4,1,1
      """;

  @Test
  void rows_without_a_name_continue_the_item_above() throws IOException {
    MenuImportResult menu = read("A1,Cortado,3.5,Fixed,No,,Coffee\n,,,,,Milk,Favourites");

    assertThat(dishes(menu)).containsExactly("Coffee: Cortado 350");
    assertThat(options(menu.dishes().get(0))).containsExactly("Milk: Whole 0, Oat 60");
    assertThat(menu.left()).isEmpty();
    assertThat(unused(menu)).contains("VALUE 3 Categories: Favourites");
  }

  @Test
  void a_group_of_sizes_adds_to_the_price_of_the_item() throws IOException {
    MenuImportResult menu = read("A1,Chai,4,Fixed,No,Size,Tea\nA2,Mate,3,Fixed,No,Upsize,Tea");

    assertThat(dishes(menu)).containsExactly("Tea: Chai 400", "Tea: Mate 300");
    assertThat(options(menu.dishes().get(0))).containsExactly("VARIANTS Size: Small 0, Large 75");
    assertThat(options(menu.dishes().get(1))).containsExactly("VARIANTS Size: Regular 0, Large 75");
    assertThat(unused(menu)).noneMatch(part -> part.startsWith("SHEET"));
  }

  @Test
  void other_groups_are_options_with_their_limits() throws IOException {
    MenuImportResult menu = read("A1,Bagel,0,Fixed,No,Filling,\nA2,Roll,1,Fixed,No,Filling,");

    ImportedDish bagel = menu.dishes().get(0);
    assertThat(options(bagel)).containsExactly("SHARED Filling: Ham 500, Egg 400");
    assertThat(bagel.options().get(0).min()).isEqualTo(1);
    assertThat(bagel.options().get(0).max()).isEqualTo(1);
    assertThat(bagel.onMenu()).isTrue();
  }

  @Test
  void a_missing_group_and_a_modifier_without_a_clear_price_are_reported() throws IOException {
    assertThat(unused(read("A1,Latte,4,Fixed,No,Milk,\n,,,,,Syrup,")))
        .contains("OPTION Syrup", "OPTION Milk: None");
  }

  private static MenuImportResult read(String items) throws IOException {
    return MenuFileReader.read(
        TestImports.workbook(null, ITEMS + items, GROUPS), Region.byDefault(), PriceUnit.UNKNOWN);
  }
}
