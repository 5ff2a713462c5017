package grapevine.menus;

import static grapevine.menus.TestImports.read;
import static grapevine.menus.TestImports.unused;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import java.io.IOException;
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

  private static List<String> rates(MenuImportResult menu) {
    return menu.dishes().stream().map(dish -> String.valueOf(dish.taxPercent())).toList();
  }
}
