package grapevine.client.dialogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class TypedDishTest {
  private static final List<String> MENU =
      List.of(
          "Cheese and ham toastie",
          "Carrot cake",
          "Four cheese pizza",
          "Cr\u00e8me br\u00fbl\u00e9e",
          "Lamb curry",
          "Pizza 4 seasons");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          toastie | 1 | ''
          2x toastie | 1 | 2
          2xtoastie | 1 | 2
          2 X Toastie | 1 | 2
          toastie x2 | 1 | 2
          toastie x 2 | 1 | 2
          toastie 2 | 1 | 2
          2 cheese toasties | 1 | 2
          two carrot cakes | 2 | 2
          a carrot cake | 2 | 1
          Three lamb curries | 5 | 3
          creme brulee | 4 | ''
          four cheese pizza | 3 | ''
          two four cheese pizzas | 3 | 2
          pizza 4 | 6 | ''
          3 2 | 3 | 2
          3 x2 | 3 | 2
          3x 2 | 2 | 3
          500 toasties | 1 | 500
          """)
  void a_quantity_can_stand_before_or_after_a_dish(String typed, int number, String quantity) {
    TypedDish read = TypedDish.of(typed, MENU);

    assertThat(read.dish().index()).hasValue(number - 1);
    assertThat(read.quantity()).isEqualTo(quantity);
  }

  @Test
  void a_word_of_two_dishes_chooses_neither() {
    assertThat(TypedDish.of("2x pizza", MENU).dish().candidates())
        .containsExactly("Four cheese pizza (type 3)", "Pizza 4 seasons (type 6)");
  }
}
