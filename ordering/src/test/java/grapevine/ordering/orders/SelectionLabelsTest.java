package grapevine.ordering.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.orders.Selection.Side;
import grapevine.ordering.restaurants.ChoiceRules;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SelectionLabelsTest {
  private static final Region REGION = Region.byDefault();
  private static final ChoiceRules HALVES =
      new ChoiceRules(null, List.of(), new ChoiceRules.HalfPrice(50, Map.of()));

  private static final List<String> GROUPS =
      List.of("Toppings", "toppings", "Crust", "Left half", "Right half", "Without", "Extras");
  private static final List<String> CHOICES =
      List.of("Ham", "ham", "Egg", "Ham, Egg", "Ham + Egg", "2 × Egg", "Regular", "Yes", "Olives");

  @Test
  void a_choice_that_cannot_be_misread_is_only_its_name() {
    List<Menu.Option> options = List.of(group("a", "Crust", "Thin"), group("b", "Extras", "Egg"));

    assertThat(line(options, "b0", "a0")).isEqualTo("Thin, Egg");
  }

  @Test
  void equal_names_from_different_groups_are_never_added_up() {
    List<Menu.Option> options =
        List.of(group("a", "Crust", "Regular", "Thin"), group("b", "Baking", "REGULAR"));

    assertThat(line(options, "a0", "b0")).isEqualTo("Crust: Regular, Baking: REGULAR");
    assertThat(line(options, "a1")).isEqualTo("Crust: Thin");
  }

  @Test
  void the_cook_is_told_the_group_if_two_groups_have_one_kitchen_name() {
    Menu.Option side = group("a", "Side", "Boiled egg").map(it -> it.withKitchenName("蛋"));
    Menu.Option extra = group("b", "Extras", "Fried egg").map(it -> it.withKitchenName("蛋"));
    Selection egg = new Selection(side, side.choices().get(0), Selection.Side.WHOLE, 1);

    assertThat(new SelectionLabels(List.of(side), REGION).forKitchen(egg, "蛋", null))
        .isEqualTo("蛋");
    assertThat(new SelectionLabels(List.of(side, extra), REGION).forKitchen(egg, "蛋", null))
        .isEqualTo("Side: 蛋");
  }

  @Test
  void a_group_that_changes_the_meaning_of_its_choices_is_named() {
    List<Menu.Option> options =
        List.of(
            group("a", "LEFT HALF", "Ham"),
            group("b", "Zonder", "Ui"),
            group("c", "Cut it?", "Yes", "No"));

    assertThat(line(options, "a0", "b0", "c1"))
        .isEqualTo("LEFT HALF: Ham, Zonder: Ui, Cut it?: No");
  }

  @Test
  void regular_does_not_stand_alone() {
    assertThat(line(List.of(group("a", "Crust", "Thin", "REGULAR")), "a1"))
        .isEqualTo("Crust: REGULAR");
  }

  @Test
  void a_label_has_the_quantity_and_the_side_and_the_halves_come_last() {
    List<Menu.Option> options = List.of(group("a", "Toppings", "Ham", "Egg", "Cheese"));

    assertThat(line(options, "a0@right", "a1@left", "a2", "a2", "a1@left"))
        .isEqualTo("2 × Cheese, 2 × Egg (left half), Ham (right half)");
  }

  @Test
  void different_orders_never_read_the_same_and_each_label_leads_back_to_its_selection() {
    Random random = new Random(83);
    for (int menu = 0; menu < 50; menu++) {
      List<Menu.Option> options = randomOptions(random);
      SelectionLabels labels = new SelectionLabels(options, REGION);
      Map<String, List<String>> orders = new HashMap<>();
      for (int order = 0; order < 60; order++) {
        List<String> ids = randomIds(options, random);
        String line = line(options, ids.toArray(String[]::new));

        assertThat(orders.computeIfAbsent(line, any -> ids))
            .as("%s of %s", line, options)
            .isEqualTo(ids);
        for (Selection selection : checked(options, ids).selections()) {
          assertThat(labels.meanings(labels.of(selection))).contains(selection);
        }
      }
    }
  }

  private static List<Menu.Option> randomOptions(Random random) {
    List<Menu.Option> options = new ArrayList<>();
    for (int i = random.nextInt(3); i >= 0; i--) {
      String[] names =
          random
              .ints(1 + random.nextInt(3), 0, CHOICES.size())
              .mapToObj(CHOICES::get)
              .toArray(String[]::new);
      options.add(group("g" + i + "-", GROUPS.get(random.nextInt(GROUPS.size())), names));
    }
    return options;
  }

  /** Sorted, so that equal orders have equal lists. */
  private static List<String> randomIds(List<Menu.Option> options, Random random) {
    List<MenuChoice> choices = options.stream().flatMap(it -> it.choices().stream()).toList();
    List<String> ids = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      Side side = List.of(Side.WHOLE, Side.WHOLE, Side.LEFT, Side.RIGHT).get(random.nextInt(4));
      ids.add(side.idOf(choices.get(random.nextInt(choices.size()))));
    }
    Collections.sort(ids);
    return ids;
  }

  private static String line(List<Menu.Option> options, String... ids) {
    ChoiceCheck check = checked(options, List.of(ids));
    return String.join(", ", check.selections().stream().map(check::label).toList());
  }

  private static ChoiceCheck checked(List<Menu.Option> options, List<String> ids) {
    Menu.Item pizza =
        new Menu.Item(
            "pizza", "Pizza", 900, List.of(), List.of(), true, null, options, null, null, null);
    List<QuoteIssue> issues = new ArrayList<>();
    ChoiceCheck check = new ChoiceCheck(pizza, "", Translator.english(REGION), issues);
    check.check(ids);
    assertThat(issues).isEmpty();
    return check;
  }

  /** The choices have the group's id and their index. All can be repeated, and go on a half. */
  private static Menu.Option group(String id, String name, String... choices) {
    List<MenuChoice> all =
        IntStream.range(0, choices.length)
            .mapToObj(i -> new MenuChoice(id + i, choices[i], 100).withRules(HALVES))
            .toList();
    return new Menu.Option(id, name, 0, 30, all, null, true, null);
  }
}
