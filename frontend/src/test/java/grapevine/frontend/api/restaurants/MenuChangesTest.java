package grapevine.frontend.api.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.OpenRestaurant;
import grapevine.frontend.fake.RunningFrontEnd;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An import or an edit changes only what it names, the order of the menu included. */
class MenuChangesTest {
  private static final String HEAD = "Section,Dish,Price\n";
  private static final String COURSES =
      HEAD + "Starters,Soup,4.50\nMains,Pie,9.50\nMains,Stew,9.00\nSides,Chips,3.00\n";
  private static final List<String> HEADINGS = List.of("Starters", "Mains", "Sides", "Drinks");
  private static final String OPTIONS =
      "{'options':[{'name':'Crust','min':1,'max':1,'choices':[{'name':'Puff','allergens':['milk']}]},"
          + "{'name':'Size','min':1,'max':1,'choices':[{'id':'big','name':'Large','allergens':['eggs']},{'name':'Small'}]}]}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private OpenRestaurant place;

  @BeforeEach
  void open() {
    place = new OpenRestaurant(frontEnd, "Three courses");
    place.imports(COURSES);
  }

  @Test
  void a_file_that_changes_only_the_order_gives_the_menu_its_order() {
    String sorted =
        HEAD + "Mains,Stew,9.00\nMains,Pie,9.50\nStarters,Soup,4.50\nSides,Chips,3.00\n";
    assertThat(place.imports(sorted).path("changed").asInt()).isEqualTo(2);
    assertThat(place.outline()).hasToString("{Mains=[Stew, Pie], Starters=[Soup], Sides=[Chips]}");
    assertThat(place.imports(sorted).path("unchanged").asInt()).isEqualTo(4);
    place.replaces(COURSES);
    assertThat(place.outline()).hasToString("{Starters=[Soup], Mains=[Pie, Stew], Sides=[Chips]}");
  }

  @Test
  void a_heading_is_one_however_it_is_spelled() {
    place.imports(HEAD + "Dips & Extras,Mayo,0.50\n");
    place.imports(HEAD + "DIPS AND  EXTRAS,Gravy,0.50\nSIDES,Rice,2.00\n");
    JsonNode added = place.adds("{'category':'dips & extras:','name':'Salt','pricePence':5}");
    assertThat(added.path("category").asText()).isEqualTo("Dips & Extras");
    assertThat(place.outline()).containsOnlyKeys("Starters", "Mains", "Sides", "Dips & Extras");
    assertThat(place.outline().get("Dips & Extras")).containsExactly("Mayo", "Gravy", "Salt");
  }

  @Test
  void a_list_of_prices_changes_only_prices() {
    JsonNode options = place.edits("pie", OPTIONS).path("options");
    assertThat(place.imports("Dish,Price\nPie,9.90\n").path("changed").asInt()).isEqualTo(1);
    assertThat(place.outline()).hasToString("{Starters=[Soup], Mains=[Pie, Stew], Sides=[Chips]}");
    assertThat(place.dish("pie").path("pricePence").asInt()).isEqualTo(990);
    assertThat(place.dish("pie").path("options")).isEqualTo(options);
  }

  @Test
  void sizes_in_a_file_keep_their_ids_their_allergens_and_the_other_options() {
    place.edits("pie", OPTIONS);
    String sized = "Section,Dish,Size,Price\nMains,%1$s,Small,9.50\nMains,%1$s,Large,11.50\n";
    place.imports(sized.formatted("Pie"));
    JsonNode options = place.dish("pie").path("options");
    assertThat(options.findValuesAsText("id"))
        .containsExactly("crust", "crust-puff", "size", "size-small", "big");
    assertThat(options.at("/1/choices/1/allergens")).hasToString("[\"eggs\"]");
    place.imports(sized.formatted("Stew") + "Mains,Pie,,9.50\n");
    assertThat(place.dish("pie").path("options").findValuesAsText("id"))
        .containsExactly("crust", "crust-puff");
  }

  @Test
  void a_second_edit_keeps_the_options_of_the_first() {
    JsonNode options = place.edits("pie", OPTIONS).path("options");
    assertThat(place.edits("pie", "{'pricePence':1000}").path("options"))
        .hasSize(2)
        .isEqualTo(options);
  }

  @Test
  void a_heading_that_is_renamed_keeps_its_place() {
    place.edits("soup", "{'category':'Small plates'}");
    assertThat(place.outline().keySet()).containsExactly("Small plates", "Mains", "Sides");
  }

  @Test
  @Tag("slow")
  void any_import_or_edit_leaves_the_rest_as_it_was_and_where_it_was() {
    for (int seed = 0; seed < 8; seed++) {
      Random dice = new Random(seed);
      place = new OpenRestaurant(frontEnd, "Place " + seed);
      place.imports(COURSES);
      for (int step = 0; step < 12; step++) {
        Map<String, List<String>> before = place.outline();
        List<JsonNode> dishes = place.dishes();
        String where = "seed " + seed + ", step " + step + ", " + before;
        Set<String> named =
            dice.nextBoolean()
                ? importSome(before, dice, where)
                : editOne(before, dishes, dice, where);
        Map<String, List<String>> after = place.outline();
        assertThat(place.dishes())
            .as(where)
            .containsAll(
                dishes.stream()
                    .filter(dish -> !named.contains(dish.path("name").asText()))
                    .toList());
        before.forEach(
            (heading, names) ->
                requireOrder(after.getOrDefault(heading, List.of()), without(names, named), where));
        requireOrder(after.keySet(), without(before.keySet(), named), where);
      }
    }
  }

  /** Returns the dishes and headings that the file names. */
  private Set<String> importSome(Map<String, List<String>> before, Random dice, String where) {
    List<String> headings = some(HEADINGS, dice);
    Map<String, List<String>> file = new LinkedHashMap<>();
    StringBuilder text = new StringBuilder(HEAD);
    for (String heading : headings) {
      List<String> names = new ArrayList<>(before.getOrDefault(heading, List.of()));
      names.add("Dish " + dice.nextInt(1_000_000));
      file.put(heading, some(names, dice));
      file.get(heading)
          .forEach(
              name -> text.append(heading + "," + name + "," + (1 + dice.nextInt(2)) + ".50\n"));
    }
    place.imports(text.toString());
    Map<String, List<String>> after = place.outline();
    requireOrder(after.keySet(), headings, where);
    file.forEach((heading, names) -> requireOrder(after.get(heading), names, where));
    if (headings.size() == 1) {
      requireOrder(after.keySet(), before.keySet(), where);
    }
    assertThat(place.imports(text.toString()).path("changed").asInt()).as(where).isZero();
    Set<String> named = new HashSet<>(headings);
    file.values().forEach(named::addAll);
    return named;
  }

  /** Returns the dish, and its heading if it was the last one there. */
  private Set<String> editOne(
      Map<String, List<String>> before, List<JsonNode> dishes, Random dice, String where) {
    JsonNode dish = dishes.get(dice.nextInt(dishes.size()));
    String id = dish.path("id").asText();
    String name = dish.path("name").asText();
    ObjectNode expected = place.dish(id).deepCopy();
    switch (dice.nextInt(3)) {
      case 0 -> {
        expected.set("options", place.edits(id, OPTIONS).path("options"));
        assertThat(place.outline()).as(where).containsExactlyEntriesOf(before);
      }
      case 1 -> {
        place.edits(id, "{'pricePence':777}");
        expected.put("pricePence", 777);
        assertThat(place.outline()).as(where).containsExactlyEntriesOf(before);
      }
      default -> {
        String heading = some(List.copyOf(before.keySet()), dice).get(0);
        place.edits(id, "{'category':'" + heading.toUpperCase(Locale.ROOT) + "'}");
        boolean isAlone = before.get(heading).equals(List.of(name));
        expected.put("category", isAlone ? heading.toUpperCase(Locale.ROOT) : heading);
        assertThat(place.dish(id)).as(where).isEqualTo(expected);
        expected.put(
            "category",
            place.edits(id, "{'category':'" + heading + "'}").path("category").asText());
      }
    }
    assertThat(place.dish(id)).as(where).isEqualTo(expected);
    Set<String> named = new HashSet<>(Set.of(name));
    before.forEach(
        (heading, names) -> {
          if (names.equals(List.of(name))) {
            named.add(heading);
          }
        });
    return named;
  }

  private static void requireOrder(
      Collection<String> shown, Collection<String> wanted, String where) {
    assertThat(shown.stream().filter(wanted::contains)).as(where).containsExactlyElementsOf(wanted);
  }

  private static List<String> without(Collection<String> all, Set<String> named) {
    return all.stream().filter(each -> !named.contains(each)).toList();
  }

  private static List<String> some(List<String> all, Random dice) {
    List<String> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, dice);
    return shuffled.subList(0, 1 + dice.nextInt(all.size()));
  }
}
