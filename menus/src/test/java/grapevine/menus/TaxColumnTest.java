package grapevine.menus;

import static grapevine.menus.TestImports.read;
import static grapevine.menus.TestImports.unused;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Language;
import grapevine.common.region.Region;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A column of tax rates is read, and one of tax amounts is not. */
@NullMarked
class TaxColumnTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "VAT",
        "VAT %",
        "Tax rate",
        "MwSt.",
        "Steuersatz",
        "Btw-tarief",
        "Taux de TVA",
        "Tipo de IVA",
        "税率"
      })
  void the_column_is_known_in_each_language(String name) {
    assertThat(
            rates(
                read(
                    "Dish;Price;"
                        + name
                        + "\nCurry;8.50;13.5\nSatay;9.00;13.5\nCola;2.00;23,00 %\nMilk;1.00;0\nTea;2.10;")))
        .containsExactly("13.5", "13.5", "23", "0", "null");
  }

  @Test
  void a_spreadsheets_percentage_is_not_rounded_like_a_price() throws IOException {
    byte[] file = TestImports.workbook("0.0%", "Menu\nDish,Price,VAT\nCurry,£8.50,0.135");

    assertThat(rates(MenuFileReader.read(file, Region.byDefault(), PriceUnit.UNKNOWN)))
        .containsExactly("13.5");
  }

  @Test
  void amounts_of_tax_and_two_columns_of_rates_are_left_to_the_owner() {
    assertThat(unused(read("Dish,Price,VAT\nCurry,12.00,2.00\nSatay,12.00,2.00\nDuck,18.00,3.00")))
        .containsExactly("COLUMN VAT");
    assertThat(unused(read("Dish,Price,VAT,GST\nCurry,12.00,7%,19%")))
        .containsExactly("COLUMN VAT", "COLUMN GST");
  }

  @Test
  void a_cell_that_is_no_rate_is_reported() {
    MenuImportResult menu =
        read("Dish,Price,VAT rate\nCurry,8.50,9\nCola,2.00,standard\nTea,2.10,23\nPie,3.10,0.14");

    assertThat(rates(menu)).containsExactly("9", "null", "23", "null");
    assertThat(unused(menu))
        .containsExactly("VALUE 3 VAT rate: standard", "VALUE 5 VAT rate: 0.14");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GST,PST", "TPS,TVQ", "Tax rate,City tax", "Tax 1,Tax 2"})
  void one_of_two_taxes_is_not_taken_for_the_whole(String names) {
    assertThat(rates(read("Dish,Price," + names + "\nBeer,7.50,5%,10%"))).containsExactly("null");
  }

  @Test
  void a_rate_can_have_three_decimals() throws IOException {
    byte[] file = TestImports.workbook("0.000%", "Menu\nDish,Price,Sales tax\nCurry,£8.50,0.08875");

    assertThat(rates(MenuFileReader.read(file, Region.byDefault(), PriceUnit.UNKNOWN)))
        .containsExactly("8.875");
    assertThat(rates(read("Dish,Price,Sales tax\nCurry,8.50,8.875%"))).containsExactly("8.875");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Dish,Price,Price with tax\nPie,10.00,11.30",
        "Dish,Price,Price before tax\nPie,11.30,10.00",
        "Dish,Price incl. HST,Price excl. HST\nPie,11.30,10.00",
        "Prices do not include tax\nDish,Price\nPie,10.00",
        "Dish,Price\nPie,$10.00 + tax"
      })
  void a_shop_that_adds_tax_gets_the_prices_before_tax(String file) {
    assertThat(TestImports.dishes(withAddedTax(file))).containsExactly("Pie 1000");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Dish,Price with tax\nPie,11.30",
        "All prices include tax\nDish,Price\nPie,11.30",
        "Dish,Price\nPie,11.30 incl. tax"
      })
  void a_shop_that_adds_tax_never_gets_prices_that_include_it(String file) {
    assertThat(withAddedTax(file).refused()).isEqualTo(FileRejectionReason.PRICES_WITH_TAX);
  }

  private static MenuImportResult withAddedTax(String file) {
    return MenuFileReader.read(
        file.getBytes(StandardCharsets.UTF_8),
        Region.of("CA", "America/Toronto"),
        PriceUnit.UNKNOWN,
        ImportOverrides.NONE,
        Language.english(),
        true);
  }

  private static List<String> rates(MenuImportResult menu) {
    return menu.dishes().stream().map(dish -> String.valueOf(dish.taxPercent())).toList();
  }
}
