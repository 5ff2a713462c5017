package grapevine.ordering.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class DishNumberParserTest {
  @ParameterizedTest
  @CsvSource({
    "18., 18", "No. 18, 18", "no18, 18", "Nr. S1, S1", "№ 18, 18", "N°18, 18", "#18, 18",
        "(18), 18",
    "＃１８ａ．, 18a", "١٨, 18", "18 a, 18a", "S 1, S1", "A, A", "NOR1, NOR1", "2.10, 2.10", "007, 007"
  })
  void a_number_is_read_as_people_type_it_and_stays_the_same_when_read_again(
      String typed, String number) {
    assertThat(DishNumberParser.parse(typed)).contains(number);
    assertThat(DishNumberParser.parse(number)).contains(number);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", " ", "#", "No.", "18 19", "18, 19", "-1", "18. Chicken Curry", "123456789"})
  void anything_else_is_no_number(String typed) {
    assertThat(DishNumberParser.parse(typed)).isEmpty();
  }
}
