package grapevine.ordering.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A size takes the allergens of its dish, so nothing else may pass for one. */
@NullMarked
class DishSizeDetectorTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"Senior", "MÉGA (40 cm)", "Groß", "Middel", "Media ración", "6 pièces", "大盛り"})
  void sizes_are_known_in_other_languages(String name) {
    assertThat(DishSizeDetector.isAmount(name)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Poulet", "Grande frite", "Menu Senior", "Klein mit Käse", "大豆"})
  void a_food_is_no_size(String name) {
    assertThat(DishSizeDetector.isAmount(name)).isFalse();
  }
}
