package grapevine.menus;

import static grapevine.menus.TestImports.json;
import static grapevine.menus.TestImports.read;
import static grapevine.menus.TestImports.unused;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.region.Region;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Diets and allergens are imported only if the file declares them, and never inferred. */
class DietAndAllergenReaderTest {
  /** Texts for a column of diets, and the diets that each states. */
  private static final List<List<String>> DIETS =
      List.of(
          List.of(""),
          List.of(""),
          List.of("Vegan", "vegan"),
          List.of("vegetarian", "vegetarian"),
          List.of("Halal, Vegan", "halal", "vegan"),
          List.of("Kosher", "kosher"),
          List.of("vegan on request"),
          List.of("not suitable for vegetarians and vegans"),
          List.of("Vegetarian/vegan option"),
          List.of("non-halal"),
          List.of("can be made vegetarian, vegan"),
          List.of("GF"));

  private static final List<String> ALLERGENS =
      List.of("", "", "none", "milk", "fish, eggs", "ask us", "n/a", "-", ",", "may contain nuts");
  private static final List<String> TEMPTING =
      List.of("Vegan", "Vegetarian", "Halal", "none", "V", "Small");

  /** What a file says of one size of a dish. */
  private record Stated(String size, List<String> diet, String allergens) {}

  /** A form of file. In its texts, the upper-case words stand for what is stated. */
  private record Form(String start, String size, String between, String end) {}

  private static final List<Form> FORMS =
      List.of(
          table(
              "Section|Dish|Size|Price|Diet|Allergens|Contains alcohol|Vegan (on request)",
              "WORD|WORD pie|SIZE|4.50|DIET|ALLERGENS|none|yes"),
          table(
              "Item Name|Variation Name|Categories|Price|Dietary|Allergens",
              "WORD pie|SIZE|WORD|4.50|DIET|ALLERGENS"),
          table(
              "Handle|Name|Category|Option 1 value|Price|Diet|Allergens",
              "p|WORD pie|WORD|SIZE|4.50|DIET|ALLERGENS"),
          table(
              "Handle|Title|Type|Variant Price|Tags|Allergens",
              "SIZE|SIZE|WORD|4.50|DIET|ALLERGENS"),
          table(
              "Type|Name|Regular price|Categories|Tags|Allergens (free from)",
              "simple|SIZE|4.50|WORD|DIET|none"),
          table(
              "Name|Price|Price Type|Description|Diet|Allergens",
              "SIZE|4.50|Fixed|WORD|DIET|ALLERGENS"),
          table("name|price_tax_incl|description|diet|allergens", "SIZE|450|WORD|DIET|ALLERGENS"),
          table(
              "Section|Dish|Price (£)|Diet|Allergens|Option|Choice|Adds (£)",
              "WORD|SIZE|4.50|DIET|ALLERGENS|Size|WORD|0"),
          new Form("", "SIZE|4.50|none", "\n", ""),
          new Form(
              "{'dishes': [",
              "{'name': 'SIZE', 'pricePence': 450, 'diet': ['DIET'], 'allergens': ['ALLERGENS'], 'options': [{'name': 'Size', 'choices': [{'name': 'WORD'}]}]}",
              ",",
              "]}"),
          new Form(
              "{'WORD': [",
              "{'name': 'SIZE', 'price': 4.5, 'diet': 'DIET', 'allergens': ['ALLERGENS']}",
              ",",
              "]}"),
          new Form(
              "[{'name': 'WORD pie', 'allergens': [], 'sizes': [",
              "{'name': 'SIZE', 'price': 4.5, 'diet': 'DIET', 'allergens': 'ALLERGENS'}",
              ",",
              "]}]"),
          new Form(
              "{'categories': [{'name': 'WORD', 'groups': [{'name': 'Size', 'options': [{'name': 'WORD'}]}], 'items': [",
              "{'name': 'SIZE', 'price': 4.5, 'tags': ['DIET'], 'extras': {'menu_item_allergens_values': ['ALLERGENS']}}",
              ",",
              "]}]}"),
          new Form(
              "{'categories': [{'id': 1, 'name': 'WORD', 'item_ids': ['Small', 'Large', 'Pot']}], 'modifiers': [{'id': 'm', 'item_ids': ['Small']}], 'items': [",
              "{'id': 'SIZE', 'name': 'SIZE', 'price_info': {'price': 450}, 'diets': ['DIET'], 'allergies': ['ALLERGENS'], 'modifier_ids': ['m']}",
              ",",
              "]}"),
          new Form(
              "<script type='application/ld+json'>{'@type': 'MenuSection', 'name': 'WORD', 'hasMenuItem': [",
              "{'name': 'SIZE', 'suitableForDiet': 'DIET', 'allergens': 'ALLERGENS', 'offers': [{'name': 'WORD', 'price': 4}, {'name': 'Big', 'price': 5}]}",
              ",",
              "]}</script>"));

  private static Form table(String names, String row) {
    return new Form(names.replace('|', '\t') + "\n", row.replace('|', '\t'), "\n", "");
  }

  @Test
  void no_importer_gives_a_diet_or_no_allergens_that_the_file_did_not_state() {
    for (Form form : FORMS) {
      int claims = 0;
      for (int seed = 0; seed < 100; seed++) {
        Random random = new Random(seed * 7919L);
        List<Stated> sizes =
            Stream.of("Small", "Large", "Pot")
                .limit(1 + random.nextInt(3))
                .map(size -> new Stated(size, one(DIETS, random), one(ALLERGENS, random)))
                .toList();
        String file = written(form, sizes, one(TEMPTING, random));

        MenuImportResult menu = json(file);

        assertThat(menu.dishes()).as(file).isNotEmpty();
        for (ImportedDish dish : menu.dishes()) {
          check(dish, sizes, form, file);
          claims += dish.diet().size();
        }
      }
      assertThat(claims > 0)
          .as("stated diets are read in %s", form)
          .isEqualTo(form.size.contains("DIET"));
    }
  }

  private static String written(Form form, List<Stated> sizes, String word) {
    return sizes.stream()
        .map(
            size ->
                form.size
                    .replace("SIZE", size.size)
                    .replace("DIET", size.diet.get(0))
                    .replace("ALLERGENS", size.allergens))
        .collect(Collectors.joining(form.between, form.start, form.end))
        .replace("WORD", word);
  }

  /** In some forms each size is a dish of its name. In the others, one dish has them all. */
  private static void check(ImportedDish dish, List<Stated> sizes, Form form, String file) {
    for (Stated size : sizes) {
      if (dish.name().endsWith(" pie") || dish.name().equals(size.size)) {
        assertThat(size.diet.subList(1, size.diet.size())).as(file).containsAll(dish.diet());
        if (dish.allergens() != null) {
          assertThat(form.size).as(file).contains("ALLERGENS");
          assertThat(Allergens.read(size.allergens, Region.byDefault()))
              .as(file)
              .isNotNull()
              .isSubsetOf(
                  variant(dish, size).map(ImportedChoice::allergens).orElse(dish.allergens()))
              .containsAll(dish.allergens());
        }
        variant(dish, size).ifPresent(variant -> check(variant, size, file));
      }
    }
    List<ImportedChoice> others =
        dish.options().stream()
            .flatMap(option -> option.choices().stream())
            .filter(
                choice ->
                    sizes.stream()
                        .noneMatch(size -> variant(dish, size).equals(Optional.of(choice))))
            .toList();
    assertThat(Json.text(others)).as(file).doesNotContain("\"diet\"", "\"allergens\"");
  }

  private static void check(ImportedChoice variant, Stated size, String file) {
    assertThat(Objects.requireNonNullElse(variant.diet(), List.<String>of()))
        .as(file)
        .isEqualTo(size.diet.subList(1, size.diet.size()));
    assertThat(variant.allergens())
        .as(file)
        .isEqualTo(Allergens.read(size.allergens, Region.byDefault()));
  }

  private static Optional<ImportedChoice> variant(ImportedDish dish, Stated size) {
    return dish.options().stream()
        .filter(option -> option.kind() == ImportedOption.Kind.VARIANTS)
        .flatMap(option -> option.choices().stream())
        .filter(choice -> dish.name().endsWith(" pie") && choice.name().equals(size.size))
        .findFirst();
  }

  private static <T> T one(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "V|[vegetarian]",
        "vg|[vegan]",
        "Ve|[vegan]",
        "(V)|[vegetarian]",
        "V GF|[vegetarian]",
        "V/VG|[vegetarian, vegan]",
        "GF, VG|[vegan]",
        "Vegan (V)|[vegan]",
        "V, VG on request|[vegetarian]",
        "VGO|[]",
        "V*|[]",
        "not V|[]",
        "Vegan, on request|[]"
      })
  void in_a_column_for_diets_v_is_vegetarian_and_vg_is_vegan(String cell, String diets) {
    assertThat(diets("Dish;Price;Dietary\nPie;4.50;" + cell)).containsExactly(diets);
  }

  @Test
  void letters_follow_the_files_own_key_and_mean_nothing_among_tags() {
    assertThat(diets("Dish;Price;Diet\nPie;4.50;V\nFlan;4;VG\nV = vegan, VG = vegetarian"))
        .containsExactly("[vegan]", "[vegetarian]");
    assertThat(diets("Dish;Price;Diet\nPie;4.50;V\nFlan;4;VG\nVegetarian (V) Vegan (VG)"))
        .containsExactly("[vegetarian]", "[vegan]");
    assertThat(diets("Dish;Price;Tags\nPie;4.50;V")).containsExactly("[]");
  }

  @Test
  void beside_ticks_an_x_is_a_no() {
    assertThat(diets("Dish;Price;IsVegan\nPea;4.50;✓\nHam;4;x")).containsExactly("[vegan]", "[]");
  }

  @Test
  void allergens_are_stated_in_full_or_not_at_all() {
    assertThat(read("Dish,Price,Allergens\nPie,4.50,milk, nuts").dishes().get(0).allergens())
        .containsExactly("milk", "nuts");
    assertThat(
            read("Dish,Price,Allergens,May contain\nPie,4.50,none,nuts")
                .dishes()
                .get(0)
                .allergens())
        .isNull();
    assertThat(read("Dish,Price,Milk,Eggs,Fish\nPie,4.50,✓,x,x").dishes().get(0).allergens())
        .isNull();
  }

  private static List<String> diets(String file) {
    return read(file).dishes().stream().map(dish -> dish.diet().toString()).toList();
  }

  @Test
  void shellfish_counts_as_every_allergen_that_it_may_mean() {
    MenuImportResult menu =
        json(gloriaFood("{'name': 'Milk'}, {'name': 'Shellfish'}, {'name': 'Peanuts'}"));

    assertThat(menu.dishes().get(0).allergens())
        .containsExactly("milk", "crustaceans", "molluscs", "peanuts");
    assertThat(Allergens.read("Shellfish", Region.of("US", "America/New_York")))
        .containsExactly("crustaceans");
    assertThat(Allergens.read("seafood", Region.byDefault()))
        .containsExactly("fish", "crustaceans", "molluscs");
  }

  @Test
  void no_allergen_is_said_to_be_absent_because_an_entry_was_not_understood() {
    for (MenuImportResult menu :
        List.of(
            json(gloriaFood("{'name': 'Milk'}, {'id': 7}")),
            json("[{'name': 'Pie', 'price': 9.5, 'allergens': ['milk', {'code': 'B'}]}]"),
            read("Dish,Price,Milk,Crustations,Eggs,Fish\nPie,9.50,x,x,,"),
            read("Dish,Price,Milk,Eggs,Fish,Spicy,Crustations\nPie,9.50,x,,,,x"))) {
      assertThat(menu.dishes().get(0).allergens()).isNull();
      assertThat(unused(menu)).anyMatch(text -> text.contains("is not one of the 14 allergens"));
    }
    assertThat(
            read("Dish,Price,Milk,Eggs,Fish,Spicy,Crustations\nPie,9.50,x,,,x,")
                .dishes()
                .get(0)
                .allergens())
        .containsExactly("milk");
  }

  private static String gloriaFood(String allergens) {
    return "{'categories': [{'groups': [], 'items': [{'name': 'Pie', 'price': 9.5, 'extras': {'menu_item_allergens_values': [%s]}}]}]}"
        .formatted(allergens);
  }
}
