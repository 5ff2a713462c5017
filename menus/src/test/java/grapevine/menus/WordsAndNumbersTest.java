package grapevine.menus;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prices, allergens, diets and texts as people write them. */
class WordsAndNumbersTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "£4.20|420",
        "4.20 GBP|420",
        "GBP 4.20|420",
        "4,20|420",
        "11.5|1150",
        "£1,250.00|125000",
        "1.250,00|125000",
        "1 234,56|123456",
        "1'234.50|123450",
        "6'50|650",
        "85p|85",
        "120 pence|120",
        "£ 4.75|475",
        "4.75£|475",
        "£.50|50",
        "0.500|50",
        "4.2000|420",
        "12|1200",
        "£12|1200",
        "£4.20p|420",
        "£4 each|400",
        "0|0",
        "1250.00|125000",
        "￡４.20|420",
      })
  void a_clear_price_is_read(String text, int pence) {
    assertThat(ParsedPrice.read(text, new Currencies(Region.byDefault())).pence(PriceUnit.POUNDS))
        .isEqualTo(pence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Varies|PRICE_MISSING",
        "ask|PRICE_MISSING",
        "-|PRICE_MISSING",
        "–|PRICE_MISSING",
        "''|PRICE_MISSING",
        "£|PRICE_MISSING",
        "1,234|PRICE_UNCLEAR",
        "£1.234|PRICE_UNCLEAR",
        "from £5|PRICE_UNCLEAR",
        "£5 / £8|PRICE_UNCLEAR",
        "5-7|PRICE_UNCLEAR",
        "5+|PRICE_UNCLEAR",
        "4.20p|PRICE_UNCLEAR",
        "£5p|PRICE_UNCLEAR",
        "-3.50|PRICE_UNCLEAR",
        "$5.00|PRICE_UNCLEAR",
        "02/03/2026|PRICE_UNCLEAR",
        "12.03.2026|PRICE_UNCLEAR",
        "2 for £5|PRICE_UNCLEAR",
        "999999999|PRICE_UNCLEAR",
        "12 345|PRICE_UNCLEAR",
        "1,23,456.00|PRICE_UNCLEAR",
      })
  void any_other_price_has_a_reason(String text, SkippedRow.Reason reason) {
    ParsedPrice amount = ParsedPrice.read(text, new Currencies(Region.byDefault()));

    assertThat(amount.pence(PriceUnit.POUNDS)).isNull();
    assertThat(amount.reason()).isEqualTo(reason);
  }

  @Test
  void only_whole_numbers_need_a_unit() {
    assertThat(ParsedPrice.read("145", new Currencies(Region.byDefault())).pence(PriceUnit.PENCE))
        .isEqualTo(145);
    assertThat(ParsedPrice.read("145", new Currencies(Region.byDefault())).needsUnit()).isTrue();
    assertThat(ParsedPrice.read("5.50 / 7.50", new Currencies(Region.byDefault())).saysMajor())
        .isTrue();
    assertThat(ParsedPrice.read("1,234", new Currencies(Region.byDefault())).saysMajor()).isFalse();
    assertThat(
            ParsedPrice.of(new BigDecimal("9.350000000000001"), new Currencies(Region.byDefault()))
                .pence(PriceUnit.POUNDS))
        .isEqualTo(935);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wheat, milk, egg|gluten milk eggs", "Wheat; BARLEY / rye|gluten",
        "Cereals containing gluten (wheat)|gluten",
            "prawns, egg, sulphur dioxide|crustaceans eggs sulphites",
        "Contains: soy and tree nuts.|soya nuts", "SULPHUR_DIOXIDE,TREE_NUTS|sulphites nuts",
        "soybeans, peanut, sesame seeds|soya peanuts sesame", "Oyster & squid|molluscs",
      })
  void known_allergens_come_in_the_files_order(String text, String allergens) {
    assertThat(Allergens.read(text, Region.byDefault()))
        .isEqualTo(Arrays.asList(allergens.split(" ", -1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''",
        "ask us",
        "may vary",
        "milk, kiwi",
        "may contain nuts",
        "dairy-free",
        "n/a",
        "none, milk"
      })
  void allergens_that_are_not_all_understood_are_not_stated(String text) {
    assertThat(Allergens.read(text, Region.byDefault())).isNull();
    assertThat(Allergens.read("None", Region.byDefault())).isEmpty();
  }

  @Test
  void only_stated_diets_count() {
    assertThat(diets("Vegan, Gluten free, HALAL")).containsExactly("vegan", "halal");
    assertThat(diets("Suitable for vegetarians")).containsExactly("vegetarian");
    assertThat(diets("vegan on request; non-vegetarian; Vegan (ask)")).isEqualTo(List.of());
  }

  @Test
  void texts_become_one_plain_line() {
    assertThat(
            MenuTextCleaner.plain(
                "<p>Leeks,<br>c<b>rea</b>m</p>\n<ul><li>a</li><li>b &amp; c</li></ul>"))
        .isEqualTo("Leeks, cream a b & c");
    assertThat(MenuTextCleaner.plain(" Cod&Chips \u00A0 <5 min, I <3 it &copy "))
        .isEqualTo("Cod&Chips <5 min, I <3 it &copy");
    assertThat(MenuTextCleaner.plain("Cafe\u0301\r\n")).isEqualTo("Café");
    assertThat(MenuTextCleaner.plain("<p> </p>")).isNull();
  }

  private static List<String> diets(String text) {
    return Diets.read(text, Map.of()).diets();
  }
}
