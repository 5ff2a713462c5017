package grapevine.common.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegionTest {
  private static final long SUMMER_EVENING = Instant.parse("2027-07-02T17:05:00Z").toEpochMilli();

  @Test
  void two_letters_that_name_no_country_are_not_asked_to_be_two_letters() {
    assertThatThrownBy(() -> Region.of("xx", null))
        .hasMessageContaining("No supported country has this code");
    assertThatThrownBy(() -> Region.of("Ireland", null)).hasMessageContaining("two-letter");
  }

  @Test
  void a_country_with_one_time_zone_needs_only_its_code() {
    assertThat(Region.of(" ie", null)).isEqualTo(new Region("IE", "EUR", 2, "Europe/Dublin"));
    assertThat(Region.of("JP", null)).isEqualTo(new Region("JP", "JPY", 0, "Asia/Tokyo"));
    assertThat(Region.of("IN", null).timeZone()).isEqualTo("Asia/Kolkata");
    assertThat(Region.of("GB", null)).isEqualTo(Region.byDefault());
  }

  @Test
  void a_country_has_its_present_currency_whatever_the_age_of_the_jdk() {
    assertThat(Region.of("BG", null)).isEqualTo(new Region("BG", "EUR", 2, "Europe/Sofia"));
    assertThat(Region.of("HU", null)).isEqualTo(new Region("HU", "HUF", 2, "Europe/Budapest"));
  }

  @Test
  void browsers_get_the_old_name_of_a_renamed_time_zone() {
    assertThat(new Region("UA", "UAH", 2, "Europe/Kyiv").timeZoneForBrowsers())
        .isEqualTo("Europe/Kiev");
  }

  @Test
  void a_country_with_several_time_zones_lists_them() {
    assertThatThrownBy(() -> Region.of("ES", null))
        .hasMessage("Choose a time zone of ES: Africa/Ceuta, Atlantic/Canary, Europe/Madrid.");
    assertThat(Region.of("ES", "europe/madrid").timeZone()).isEqualTo("Europe/Madrid");
  }

  @Test
  void amounts_are_written_in_the_readers_language_with_the_currencys_digits() {
    assertThat(Translator.english(Region.byDefault()).money(-123450)).isEqualTo("-£1,234.50");
    assertThat(Translator.of(Region.of("NL", null), "nl").money(123450))
        .isEqualTo("€\u00a01.234,50");
    assertThat(Translator.english(Region.of("JP", null)).money(1200)).isEqualTo("¥1,200");
    assertThat(Translator.english(Region.of("KW", null)).money(1250)).endsWith("1.250");
  }

  @Test
  void times_are_those_of_the_regions_clocks() {
    Translator dutch = Translator.of(Region.of("NL", null), "nl");

    assertThat(dutch.clock(SUMMER_EVENING)).isEqualTo("19:05");
    assertThat(dutch.date(SUMMER_EVENING, "EEEEdMMMM")).isEqualTo("vrijdag 2 juli");
    assertThat(Translator.english(Region.byDefault()).date(SUMMER_EVENING, "EEEEdMMMM"))
        .isEqualTo("Friday 2 July");
    assertThat(Translator.english(Region.of("JP", null)).clock(SUMMER_EVENING)).isEqualTo("02:05");
  }

  @Test
  void a_region_whose_language_has_no_catalogue_reads_english() {
    assertThat(Language.of(Region.of("AT", null)).tag()).isEqualTo("de");
    assertThat(Language.of(Region.of("JP", null)).tag()).isEqualTo("en");
  }

  /** A stored "no allergens" names no list, so it would come to cover an allergen that is added. */
  @Test
  void a_dish_without_allergens_never_claims_more_than_its_owner_was_asked() {
    Map<String, String> own =
        Map.of(
            "AU",
                "gluten crustaceans eggs fish lupin milk molluscs nuts peanuts sesame soya sulphites",
            "CA",
                "gluten crustaceans eggs fish milk molluscs mustard nuts peanuts sesame soya sulphites",
            "JP", "buckwheat cashews crab eggs milk peanuts shrimp walnuts wheat",
            "US", "crustaceans eggs fish milk nuts peanuts sesame soya wheat");
    String usual =
        "celery gluten crustaceans eggs fish lupin milk molluscs mustard nuts peanuts sesame soya sulphites";
    for (String country : Region.countries()) {
      assertThat(String.join(" ", Country.of(country).allergensInNone()))
          .as(country)
          .isEqualTo(own.getOrDefault(country, usual));
    }
  }
}
