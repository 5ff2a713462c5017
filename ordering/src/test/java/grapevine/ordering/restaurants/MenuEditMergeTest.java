package grapevine.ordering.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.restaurants.MenuEditMerge.Edit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is left of edits that have not seen each other. Lists of edits begin with the newest. */
@NullMarked
class MenuEditMergeTest {
  private static final DishDetails PLAIN = dish(500, "gluten");

  @Test
  void each_edit_adds_and_removes_only_its_own_allergens() {
    DishDetails merged =
        MenuEditMerge.dish(
            List.of(
                new Edit<>(PLAIN, dish(500, "gluten", "nuts")),
                new Edit<>(PLAIN, dish(600, "milk"))));

    assertThat(merged.allergens()).containsExactlyInAnyOrder("milk", "nuts");
    assertThat(merged.pricePence()).isEqualTo(600);
  }

  @Test
  void a_new_price_of_a_choice_keeps_the_allergen_that_it_has_not_seen() {
    Menu.Option before = dip(0, null);
    List<Edit<Menu.Option>> edits =
        List.of(new Edit<>(before, dip(50, null)), new Edit<>(before, dip(0, List.of("eggs"))));
    List<Edit<DishDetails>> ofDish =
        edits.stream().map(it -> new Edit<>(with(before), with(it.after()))).toList();

    assertThat(MenuEditMerge.group(edits)).isEqualTo(dip(50, List.of("eggs")));
    assertThat(MenuEditMerge.dish(ofDish)).isEqualTo(with(dip(50, List.of("eggs"))));
  }

  @Test
  void a_menu_that_has_lost_takes_no_allergen_from_the_winners_recipe_and_gives_it_no_diet() {
    List<Menu.Option> dips = List.of(dip(0, List.of("eggs")));
    DishDetails old = dish(500, List.of("nuts"), false, dips);
    DishDetails newRecipe =
        new DishDetails(
            "Mains",
            "Vegan pie",
            500,
            List.of("vegan"),
            List.of(),
            true,
            null,
            true,
            List.of(dip(0, List.of())));

    assertThat(MenuEditMerge.dish(List.of(new Edit<>(old, old), new Edit<>(old, newRecipe, old))))
        .isEqualTo(old);
  }

  @Test
  void a_withdrawn_statement_does_not_shorten_the_allergens_that_another_edit_states() {
    DishDetails milk = dish(500, List.of("milk"), false, List.of(dip(0, List.of("milk"))));
    List<String> both = List.of("milk", "eggs");
    Edit<DishDetails> added = new Edit<>(milk, dish(500, both, false, List.of(dip(0, both))));
    Edit<DishDetails> withdrawn = new Edit<>(milk, with(dip(0, null)));

    assertThat(MenuEditMerge.dish(List.of(added, withdrawn))).isEqualTo(added.after());
    assertThat(MenuEditMerge.dish(List.of(withdrawn, added))).isEqualTo(added.after());
    Edit<DishDetails> again = new Edit<>(added.after(), withdrawn.after());
    assertThat(MenuEditMerge.dish(List.of(again, withdrawn, added))).isEqualTo(again.after());
  }

  @Test
  void an_edit_that_does_not_say_what_it_has_seen_replaces_everything() {
    assertThat(
            MenuEditMerge.dish(
                List.of(new Edit<>(null, PLAIN), new Edit<>(PLAIN, dish(600, "milk")))))
        .isEqualTo(PLAIN);
  }

  @Test
  void a_merged_allergen_stays_when_its_edit_is_too_old_to_be_read() {
    List<Edit<DishDetails>> edits = new ArrayList<>();
    edits.add(0, new Edit<>(PLAIN, dish(500, "gluten", "milk")));
    edits.add(0, new Edit<>(PLAIN, dish(501, "gluten")));
    for (int pence = 502; pence < 502 + 2 * MenuEditMerge.EDITS_MAX; pence++) {
      DishDetails seen = MenuEditMerge.dish(edits);
      assertThat(seen).isEqualTo(dish(pence - 1, "gluten", "milk"));
      edits.add(0, new Edit<>(seen, dish(pence, "gluten", "milk")));
    }
  }

  @Test
  void edits_that_follow_each_other_merge_to_the_last_one() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<Edit<DishDetails>> edits = new ArrayList<>();
      DishDetails last = PLAIN;
      for (int step = 0; step < 24; step++) {
        Menu.Option dip = dip(random.nextInt(2), random.nextInt(3) == 0 ? null : someOf(random));
        List<Menu.Option> options = random.nextInt(4) == 0 ? List.of() : List.of(dip);
        DishDetails next = dish(random.nextInt(2), someOf(random), random.nextBoolean(), options);
        edits.add(0, new Edit<>(random.nextInt(30) == 0 ? null : last, next));
        last = next;
        assertThat(MenuEditMerge.dish(edits)).as("seed %d, step %d", seed, step).isEqualTo(next);
      }
    }
  }

  private static List<String> someOf(Random random) {
    return Stream.of("milk", "eggs", "nuts").filter(word -> random.nextBoolean()).toList();
  }

  private static Menu.Option dip(long pence, @Nullable List<String> allergens) {
    MenuChoice aioli = new MenuChoice("aioli", "Aioli", pence, null, allergens, null);
    return new Menu.Option("dip", "Dip", 0, 1, List.of(aioli));
  }

  private static DishDetails with(Menu.Option option) {
    return dish(500, List.of(), false, List.of(option));
  }

  private static DishDetails dish(long pence, String... allergens) {
    return dish(pence, List.of(allergens), false, List.of());
  }

  private static DishDetails dish(
      long pence, List<String> allergens, boolean isStated, List<Menu.Option> options) {
    return new DishDetails(
        "Mains", "Pie", pence, List.of(), allergens, true, null, isStated, options);
  }
}
