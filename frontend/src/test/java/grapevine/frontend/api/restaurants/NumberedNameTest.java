package grapevine.frontend.api.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.menus.ImportedDish;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the number in front of a name becomes the dish's number. */
@NullMarked
class NumberedNameTest {
  @Test
  void marked_numbers_are_split_off_and_other_names_stay() {
    assertThat(
            split(
                "18. Curry|18a) Satay|#19 Duck|No. 20 Ribs|S1 - Soup|76. 3 in 1|7 Up|12 inch|1.5 l Cola"))
        .isEqualTo("18=Curry|18a=Satay|19=Duck|20=Ribs|S1=Soup|76=3 in 1|7 Up|12 inch|1.5 l Cola");
  }

  @Test
  void bare_numbers_are_split_off_if_all_names_have_them_and_they_count_up() {
    assertThat(split("1 Soup|2 Rolls|3 Ribs|4 Curry|5 Satay|10 Tea"))
        .isEqualTo("1=Soup|2=Rolls|3=Ribs|4=Curry|5=Satay|10=Tea");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7 Up|3 in 1|12 inch",
        "2 Samosas|3 Bhajis|6 Wings|8 Nuggets|12 Ribs",
        "3 in 1|4 in 1|5 Wings|6 Ribs|7 Up|8 Nuggets",
        "1 Soup|2 Rolls|3 Ribs|4 Curry|5 Satay|Tea",
        "1. Set meal|2. Set meal",
        "1. Soup|2. Rolls|1. Curry",
        "No. 1 Burger|No. 2 Burger special|Chips|Cola|Tea"
      })
  void numbers_that_may_belong_to_the_names_stay(String names) {
    assertThat(split(names)).isEqualTo(names);
  }

  private static String split(String names) {
    List<ImportedDish> dishes =
        Stream.of(names.split("\\|", -1))
            .map(
                name ->
                    new ImportedDish(null, null, name, null, 450, true, List.of(), null, List.of()))
            .toList();
    return String.join(
        "|",
        NumberedName.split(dishes).stream()
            .map(dish -> (dish.number() == null ? "" : dish.number() + "=") + dish.name())
            .toList());
  }
}
