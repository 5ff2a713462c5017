package grapevine.client.dialogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ListSelectionTest {
  private static final List<String> MENU =
      List.of("Lamb tikka", "Rice", "Lamb Tikka", "Rice pudding");

  @Test
  void a_name_that_two_dishes_share_chooses_neither() {
    ListSelection chosen = ListSelection.of("lamb tikka", MENU);
    assertThat(chosen.index()).isEmpty();
    assertThat(chosen.advice("a dish", MENU.size()))
        .isEqualTo("Which? Lamb tikka (type 1); Lamb Tikka (type 3)");
  }

  @Test
  void a_whole_name_wins_over_longer_ones() {
    assertThat(ListSelection.of("rice", MENU).index()).hasValue(1);
    assertThat(ListSelection.of("ric", MENU).candidates())
        .containsExactly("Rice (type 2)", "Rice pudding (type 4)");
  }

  @Test
  void a_misspelt_name_is_only_suggested() {
    ListSelection chosen = ListSelection.of("rice pudidng", MENU);
    assertThat(chosen.index()).isEmpty();
    assertThat(chosen.advice("a dish", 4)).isEqualTo("Did you mean Rice pudding (type 4)?");
    assertThat(ListSelection.of("sushi", MENU).candidates()).isEmpty();
  }
}
