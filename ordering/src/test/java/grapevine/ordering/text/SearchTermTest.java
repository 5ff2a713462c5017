package grapevine.ordering.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SearchTermTest {
  @Test
  void a_phone_number_is_found_whichever_digits_either_side_has() {
    List<String> spellings =
        List.of(
            "07700 900123",
            "\u202a+44 7700 900123\u202c",
            "０７７００ ９００１２３",
            "٠٧٧٠٠ ٩٠٠١٢٣",
            "۰۷۷۰۰۹۰۰۱۲۳",
            "०७७०० ९००१२३");
    // The front end takes the code of the country out of a search; see PhoneNumbersTest.
    for (String typed : spellings.stream().filter(each -> !each.contains("+")).toList()) {
      assertThat(spellings)
          .as(typed)
          .allMatch(stored -> new SearchTerm(typed).matches("Ada", stored, null));
    }
  }

  @Test
  void words_beside_a_phone_number_must_be_in_the_stored_number_too() {
    String stored = "07700 900305 ext 12";

    assertThat(List.of(stored, "07700900305 EXT. 12", "900305 ext"))
        .allMatch(typed -> new SearchTerm(typed).matches("Ada", stored, null));
    assertThat(List.of("07700 900305 ext 13", "9003 High Street", "ext 12", "ext"))
        .noneMatch(typed -> new SearchTerm(typed).matches("Ada", stored, null));
  }

  @Test
  void names_and_streets_are_found_in_any_script() {
    String text = "Γιώργος Ёлкин, 東京都 ｻｸﾗ, شارع النيل, İstiklal";

    assertThat(List.of("ΓΙΩΡΓΟΣ", "елкин", "東京", "サクラ", "النيل", "istiklal"))
        .allMatch(typed -> new SearchTerm(typed).matches(text, null, null));
  }
}
