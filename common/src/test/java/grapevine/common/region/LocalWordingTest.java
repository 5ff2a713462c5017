package grapevine.common.region;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Placeholders;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The words and the clock that a country's row asks for. */
@NullMarked
class LocalWordingTest {
  private static final Region OHIO = Region.of("US", "America/New_York");
  private static final Region ONTARIO = Region.of("CA", "America/Toronto");
  private static final long EVENING = Instant.parse("2027-01-08T22:30:00Z").toEpochMilli();

  @Test
  void english_has_the_words_of_the_country() {
    Translator ohio = Translator.english(OHIO);
    assertThat(ohio.text("Collection only")).isEqualTo("Pickup only");
    assertThat(ohio.text("Your order is ready to collect."))
        .isEqualTo("Your order is ready for pickup.");
    assertThat(ohio.text("Collect {{amount}}", Map.of("amount", "$5"))).isEqualTo("Collect $5");
    assertThat(ohio.text("Check your postcode")).isEqualTo("Check your ZIP code");
    assertThat(Translator.english(ONTARIO).text("Check your postcode"))
        .isEqualTo("Check your postal code");
    assertThat(ohio.taxName()).isEqualTo("sales tax");
    assertThat(Translator.english(Region.byDefault()).text("Collection only"))
        .isEqualTo("Collection only");
  }

  @Test
  void a_dialect_leaves_placeholders_and_what_fills_them_alone() {
    Translator ohio = Translator.english(OHIO);
    assertThat(ohio.text("Collection at {{restaurant}}.", Map.of("restaurant", "Flat Collection")))
        .isEqualTo("Pickup at Flat Collection.");
    Language.english()
        .texts()
        .forEach(
            (key, text) ->
                assertThat(Placeholders.names(ohio.text(key))).isEqualTo(Placeholders.names(text)));
  }

  @Test
  void a_dialect_is_stored_as_english_and_found_by_its_full_tag() {
    Language own = Translator.english(OHIO).language();
    assertThat(own.tag()).isEqualTo("en");
    assertThat(Language.ofFullTag(own.fullTag())).isSameAs(own);
    assertThat(Language.ofFullTag("en-nowhere")).isSameAs(Language.english());
  }

  @Test
  void the_clock_has_twelve_hours_only_where_the_row_and_the_language_say_so() {
    assertThat(Translator.english(ONTARIO).clock(EVENING)).isEqualTo("5:30pm");
    assertThat(Translator.of(OHIO, "es").clock(EVENING)).isEqualTo("5:30pm");
    assertThat(Translator.of(ONTARIO, "fr").clock(EVENING)).isEqualTo("17:30");
    assertThat(Translator.english(Region.of("AU", "Australia/Perth")).clock(EVENING))
        .isEqualTo("06:30");
  }

  @Test
  void noon_is_12pm_and_midnight_is_12am() {
    assertThat(Translator.english(OHIO).hours("Mon 11:00-12:00, 21:30-00:00"))
        .isEqualTo("Mon 11am-12pm, 9:30pm-12am");
  }
}
