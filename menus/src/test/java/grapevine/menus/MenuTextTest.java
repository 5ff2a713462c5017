package grapevine.menus;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.TextDecoder;
import grapevine.common.region.Region;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A menu is read in Unicode or in an expected code page, or not at all. */
@NullMarked
class MenuTextTest {
  @ParameterizedTest
  @CsvSource({"windows-1251,Борщ со сметаной", "GBK,酸辣湯咖喱", "EUC-KR,김치찌개", "Shift_JIS,親子丼と味噌汁"})
  void letters_of_other_code_pages_are_never_guessed(String charset, String dish) {
    String list = "Dish,Price\n" + dish + ",£4.50\n".replace('£', ' ');

    assertThat(
            MenuFileReader.read(
                list.getBytes(Charset.forName(charset)), Region.byDefault(), PriceUnit.UNKNOWN))
        .isEqualTo(MenuImportResult.refused(FileRejectionReason.ENCODING_UNKNOWN));
    assertThat(
            MenuFileReader.read(
                    list.getBytes(StandardCharsets.UTF_8), Region.byDefault(), PriceUnit.UNKNOWN)
                .dishes())
        .extracting(ImportedDish::name)
        .containsExactly(dish);
  }

  @ParameterizedTest
  @CsvSource({
    "GB,windows-1250,Gołąbki z mięsem",
    "GB,windows-1250,Vepřo knedlo zelo",
    "GB,windows-1254,Şiş kebap",
    "DE,x-MacRoman,Jägerschnitzel",
    "ES,x-MacRoman,Jamón ibérico",
    "FR,IBM850,Crème brûlée"
  })
  void a_menu_in_an_unexpected_latin_code_page_is_refused(
      String country, String charset, String dish) {
    byte[] file = ("Dish,Price\r\n" + dish + ",4.50\r\n").getBytes(Charset.forName(charset));
    Region region = Region.of(country, Region.timeZonesOf(country).get(0));

    assertThat(MenuFileReader.read(file, region, PriceUnit.UNKNOWN))
        .isEqualTo(MenuImportResult.refused(FileRejectionReason.ENCODING_UNKNOWN));
  }

  @Test
  void a_western_menu_is_read_in_a_country_with_another_code_page() {
    String list = "Dish,Price\r\nThé à la menthe,4.50\r\n";

    assertThat(
            MenuText.of(
                list.getBytes(TextDecoder.WESTERN),
                Region.of("PL", Region.timeZonesOf("PL").get(0))))
        .isEqualTo(list);
  }

  /** Tika alone takes these for Chinese, Japanese, Romanian or Polish. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Fish and chips,£40",
        "Café latte,£35",
        "½ chicken,£21",
        "Tiramisù,20",
        "Pão de queijo,12"
      })
  void a_short_western_menu_is_read_as_excel_saves_it(String line) {
    String list = "Dish,Price\r\n" + line + "\r\n";

    assertThat(MenuText.of(list.getBytes(TextDecoder.WESTERN), Region.byDefault())).isEqualTo(list);
  }

  @ParameterizedTest
  @CsvSource({"CN,GBK,茶", "CN,GBK,小笼包", "TW,Big5,豆花", "KR,EUC-KR,밥", "JP,Shift_JIS,寿司"})
  void one_asian_word_is_read_at_home_and_refused_abroad(
      String country, String charset, String dish) {
    String list = "Dish,Price\r\n" + dish + ",22\r\n";
    byte[] file = list.getBytes(Charset.forName(charset));

    assertThat(MenuText.of(file, Region.of(country, Region.timeZonesOf(country).get(0))))
        .isEqualTo(list);
    assertThat(MenuFileReader.read(file, Region.byDefault(), PriceUnit.UNKNOWN))
        .isEqualTo(MenuImportResult.refused(FileRejectionReason.ENCODING_UNKNOWN));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "windows-1252"})
  void an_accent_is_found_far_into_a_file(String charset) {
    String list = "Dish,Price\n" + "Soup of the day,4.50\n".repeat(5_000) + "Café,3.00\n";

    assertThat(MenuText.of(list.getBytes(Charset.forName(charset)), Region.byDefault()))
        .endsWith("Café,3.00\n");
  }

  @Test
  void a_damaged_byte_does_not_turn_all_letters_into_others() {
    byte[] list = "Dish,Price\nCrème brûlée?,4.50\n".getBytes(StandardCharsets.UTF_8);
    list[list.length - 7] = (byte) 0xE9;

    assertThat(MenuText.of(list, Region.byDefault())).contains("Crème brûlée");
  }

  /** A file that was damaged once, imported and exported again. */
  @Test
  void a_replacement_character_that_is_in_the_file_is_no_damage() {
    String list = "\u00a3t\ufffd,0";

    assertThat(MenuText.of(list.getBytes(StandardCharsets.UTF_8), Region.byDefault()))
        .isEqualTo(list);
  }

  @Test
  void a_picture_is_no_menu() {
    byte[] picture = new byte[50_000];
    new Random(1).nextBytes(picture);

    assertThat(MenuFileReader.read(picture, Region.byDefault(), PriceUnit.UNKNOWN))
        .isEqualTo(MenuImportResult.refused(FileRejectionReason.NOT_A_MENU));
  }
}
