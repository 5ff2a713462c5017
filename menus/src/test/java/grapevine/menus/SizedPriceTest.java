package grapevine.menus;

import static grapevine.menus.TestImports.dishes;
import static grapevine.menus.TestImports.options;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class SizedPriceTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Item,Price 1,Price 2\nPizza,S $8.25,L $13.75",
        "Item,Price,Price 2\nPizza,S $8.25,L $13.75",
        "Item,Price,Price\nPizza,S $8.25,L $13.75",
        "Item,Price,\nPizza,S $8.25,L $13.75",
        "Item,Small,Large\nPizza,S: 8.25,L: 13.75",
        "Item,Price\nPizza,S $8.25\nPizza,L $13.75",
        "Item,Price\nPizza,S $8.25\n,L $13.75",
        "Item,Price\nPizza,S $8.25 / L $13.75",
        "Item,Price\nPizza,\"S - $8.25, L - $13.75\"",
        "Item,Price\nPizza,\"S 8.25\nL 13.75\""
      })
  void a_price_may_have_its_size_before_it(String file) {
    MenuImportResult menu = read(file);

    assertThat(dishes(menu)).containsExactly("Pizza 825");
    assertThat(options(menu.dishes().get(0))).containsExactly("VARIANTS Size: S 0, L 550");
    assertThat(menu.left()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"from $8.25", "add $1.00", "2 for $5.00", "2 $5.00", "S €8.25", "L +$2.00"})
  void other_words_before_a_price_leave_it_unclear(String cell) {
    assertThat(dishes(read("Item,Price\nSoup,$4.50\nPizza," + cell))).containsExactly("Soup 450");
  }

  private static MenuImportResult read(String file) {
    return MenuFileReader.read(
        file.getBytes(UTF_8), Region.of("US", "America/New_York"), PriceUnit.UNKNOWN);
  }
}
