package grapevine.ordering.text;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParsedDistrictsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "LS6,LS7,LS8",
        " ls6  ls7\nls8. ",
        "LS 6; ls 7 / LS8",
        "LS6, 7 & 8",
        "LS6, LS7 and LS8",
        "LS6-LS8",
        "ls6 \u2013 8",
        "LS6 to LS8",
        "LS6 2UE, ls72ue, LS8, LS6",
        "\uff2c\uff33\uff16-8"
      })
  void districts_are_read_as_people_list_them(String typed) {
    assertThat(ParsedDistricts.of(typed, Region.byDefault()))
        .isEqualTo(new ParsedDistricts(List.of("LS6", "LS7", "LS8"), null));
  }

  @Test
  void districts_of_every_shape_are_read() {
    assertThat(ParsedDistricts.of("e1 w1a sw1a 1aa cr0 bt48 im1", Region.byDefault()).districts())
        .containsExactly("E1", "W1A", "SW1A", "CR0", "BT48", "IM1");
    assertThat(ParsedDistricts.of(" , ", Region.byDefault()))
        .isEqualTo(new ParsedDistricts(List.of(), null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "LS6, Headingley, LS7|HEADINGLEY",
        "LS6 2|2",
        "6|6",
        "LS|LS",
        "ZZ1|ZZ1",
        "LS06|LS06",
        "LS8-LS6|LS8-LS6",
        "LS6-BD7|-BD7",
        "LS6LS7|LS6LS7"
      })
  void what_is_no_district_is_named_and_never_guessed(String typed, String unread) {
    assertThat(ParsedDistricts.of(typed, Region.byDefault()).unread()).isEqualTo(unread);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GR|104 31-104 33|10431,10432,10433",
        "GR|104 31 \u2013 104 32|10431,10432",
        "CZ|110 00 120 00|11000,12000",
        "SE|114 55, 114 56/114 57|114 55,11456,11457",
        "PL|00-001 - 00-002|00001,00002"
      })
  void postcodes_in_two_parts_stay_whole_in_lists_and_ranges(
      String country, String typed, String areas) {
    assertThat(ParsedDistricts.of(typed, Region.of(country, null)))
        .isEqualTo(new ParsedDistricts(List.of(areas.split(",", -1)), null));
  }

  @Test
  void a_piece_of_a_postcode_in_two_parts_is_named() {
    assertThat(ParsedDistricts.of("104 31-35", Region.of("GR", null)).unread())
        .isEqualTo("104 31-35");
  }

  @Test
  void every_built_in_postcode_is_possible() {
    assertThat(BuiltInCatalogue.load().postcodes())
        .isNotEmpty()
        .allMatch(each -> each.hasPlace(Region.byDefault()));
  }
}
