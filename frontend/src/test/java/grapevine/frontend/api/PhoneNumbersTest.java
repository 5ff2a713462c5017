package grapevine.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.ordering.text.SearchTerm;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhoneNumbersTest {
  private static Region in(String country) {
    return new Region(country, "EUR", 2, "UTC");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NL|06 1234 5678|+31612345678",
        "NL|06-12345678|0031 (0)6 1234 5678",
        "IE|01 234 5678|+353 1 234 5678",
        "JP|０９０ー１２３４ー５６７８|+81 90-1234-5678",
        "US|(415) 555-0123|+1 415 555 0123",
        "IT|06 6988 4857|+39 06 6988 4857",
        "GB|07700 900123|\u202a+44 7700 900123\u202c",
        "GB|٠٧٧٠٠ ٩٠٠١٢٣|447700900123",
        "GB|०७७०० ९००१२३|+44 07700 900123"
      })
  void a_caller_is_the_same_with_or_without_the_code_of_the_country(
      String country, String home, String abroad) {
    assertThat(PhoneNumbers.digits(abroad, in(country)))
        .isEqualTo(PhoneNumbers.digits(home, in(country)));
    for (String typed : List.of(home, abroad)) {
      SearchTerm search = new SearchTerm(PhoneNumbers.national(typed, in(country)));
      assertThat(List.of(home, abroad))
          .as(typed)
          .allMatch(stored -> search.matches("Ada", stored, null));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GB|07700900123|+44 (0)7700 900-123",
        "GB|07700900123|7700 900123",
        "GB|07700900123|0044 7700 900123",
        "GB|07700900123|07700 900123 ext 4",
        "GB|07700900123|mobile 07700 900123, after 6",
        "GB|07700900123|07700 900123 or 0191 334 2000",
        "GB|07700900123|٠٧٧٠٠ ٩٠٠١٢٣",
        "NL|0612345678|6 1234 5678",
        "DE|01711234567|Zimmer 1204, 0171 1234567",
        "AT|06641234567|Top 1204, 0664 1234567",
        "US|4155550123|1 (415) 555-0123",
        "GB|4930901820|0049 30 901820"
      })
  void every_spelling_of_a_number_has_the_same_canonical_digits(
      String country, String canonical, String typed) {
    assertThat(PhoneNumbers.canonical(typed, in(country))).isEqualTo(canonical);
  }

  @Test
  void the_digits_of_stored_ids_never_change() {
    assertThat(PhoneNumbers.digitsOfEach("07700 900305 ext 12", in("GB")))
        .containsExactly("0770090030512");
  }

  @Test
  void an_area_code_on_its_own_is_no_number() {
    assertThat(PhoneNumbers.canonicalOfEach("07700 900305 01632 960306", in("GB")))
        .noneMatch(digits -> digits.length() < 10);
  }

  @Test
  void any_other_text_stays_as_it_is() {
    assertThat(List.of("+49 30 901820", "Ada", "+31 6 1234 5678 or 020", "......", "1012"))
        .allMatch(typed -> PhoneNumbers.national(typed, in("NL")).equals(typed));
  }
}
