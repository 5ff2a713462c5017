package grapevine.frontend.api.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.frontend.fake.OpenRestaurant;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.menus.ImportedDish;
import grapevine.menus.MenuFileReader;
import grapevine.menus.PriceUnit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Diets and allergens are claims: nothing shows one that the restaurant did not state. */
class StatedClaimsTest {
  private static final String ALL_DIETS = "'diet':['vegetarian','vegan','halal','kosher']";
  private static final List<String> NAMES = List.of("Pie", "Stew", "Wrap");
  private static final List<String> TOPPINGS = List.of("Gravy", "Pickle");
  private static final Claim NOTHING = new Claim(null, null);

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  /** What was stated, or is shown; null for nothing. */
  private record Claim(String diet, List<String> allergens) {
    static Claim any(Random dice) {
      return new Claim(
          pick(dice, null, "vegan", "halal"),
          pick(dice, null, List.of(), List.of("soya"), List.of("nuts")));
    }

    static Claim of(JsonNode food) {
      boolean isStated =
          food.path("allergens").isArray() && food.path("allergensStated").asBoolean(true);
      List<String> diets = words(food.path("diet"));
      return new Claim(
          diets.isEmpty() ? null : String.join("+", diets),
          isStated ? words(food.path("allergens")) : null);
    }

    /** What holds for both together. */
    Claim and(Claim part) {
      return new Claim(
          Objects.equals(diet, part.diet) ? diet : null,
          allergens == null || part.allergens == null
              ? null
              : Stream.concat(allergens.stream(), part.allergens.stream())
                  .distinct()
                  .sorted()
                  .toList());
    }

    String fields() {
      return (diet == null ? "" : ",'diet':['" + diet + "']")
          + (allergens == null ? "" : ",'allergens':" + Json.mapper().valueToTree(allergens));
    }
  }

  @Test
  void the_sizes_of_a_pork_sausage_say_nothing() {
    OpenRestaurant grill = new OpenRestaurant(frontEnd, "Grill");
    grill.imports(
        """
        Token,Item Name,Variation Name,Description,Categories,Price
        A,Pork sausage,Small,,Grill,2.10
        B,Pork sausage,Large,,Grill,3.10
        """);
    JsonNode sizes = grill.dishes().get(0).at("/options/0/choices");
    assertThat(sizes)
        .hasSize(2)
        .allMatch(size -> size.path("diet").isEmpty() && !size.has("allergens"));
    assertThat(Claim.of(grill.line("pork-sausage", List.of("size-large")))).isEqualTo(NOTHING);
  }

  @ParameterizedTest
  @CsvSource({
    "Size, Large, true",
    "Choose your size, 12 inch, true",
    "Pizza size, Large (14 inch), true",
    "Portion, XL, true",
    "Size, Chicken, false",
    "Size, Large with cheese, false",
    "Size, Ham, false",
    "Chips, Large, false",
    "Drink size, Large, false"
  })
  void only_a_plain_size_has_the_claims_of_its_dish(String option, String choice, boolean isSize) {
    OpenRestaurant place = new OpenRestaurant(frontEnd, "Oven");
    JsonNode dish =
        place.adds(
            "{'category':'Mains','name':'Pizza','pricePence':900,'diet':['vegan'],'allergens':['gluten'],"
                + "'options':[{'name':'%s','min':1,'max':1,'choices':[{'id':'it','name':'%s'}]}]}"
                    .formatted(option, choice));
    assertThat(Claim.of(place.line(dish.path("id").asText(), List.of("it"))))
        .isEqualTo(isSize ? new Claim("vegan", List.of("gluten")) : NOTHING);
  }

  @Test
  void sizes_that_an_earlier_release_stored_or_exported_lose_their_diets() {
    OpenRestaurant grill = new OpenRestaurant(frontEnd, "Grill");
    String dish =
        "'options':[{'id':'size','name':'Size','min':1,'max':1,'choices':[{'name':'Large',"
            + ALL_DIETS
            + ",'allergens':[]}]},"
            + "{'name':'Extras','min':0,'max':1,'choices':[{'name':'Salt',"
            + ALL_DIETS
            + ",'allergens':[]}]}]";
    // An edit is stored as it is sent, so this leaves the rows of that release.
    String id =
        grill
            .adds("{'category':'Grill','name':'Sausage','pricePence':200," + dish + "}")
            .path("id")
            .asText();
    grill.imports(
        ("{'dishes':[{'id':'ham','section':'Grill','name':'Ham','pricePence':200," + dish + "}]}")
            .replace('\'', '"'));
    List<JsonNode> faces = new ArrayList<>(grill.dishes());
    faces.add(grill.dish(id));
    grill.exported().path("dishes").forEach(faces::add);
    assertThat(faces).hasSize(5);
    for (JsonNode shown : faces) {
      assertThat(Claim.of(shown.at("/options/0/choices/0"))).isEqualTo(NOTHING);
      assertThat(shown.at("/options/1/choices/0/diet")).as("what the owner stated").hasSize(4);
    }
  }

  /** Each sample of the importers, against what its preview says that the file states. */
  @Test
  void an_import_of_any_form_adds_no_claim_to_those_of_its_file() throws IOException {
    int choices = 0;
    try (Stream<Path> samples =
        Files.list(Path.of("../menus/src/test/resources/grapevine/menus"))) {
      for (Path sample : samples.filter(Files::isRegularFile).sorted().toList()) {
        List<ImportedDish> read =
            MenuFileReader.read(Files.readAllBytes(sample), Region.byDefault(), PriceUnit.UNKNOWN)
                .dishes();
        if (read == null || read.isEmpty()) {
          continue;
        }
        JsonNode stated = Json.mapper().valueToTree(Map.of("dishes", read));
        OpenRestaurant place = new OpenRestaurant(frontEnd, "Sample");
        place.imports(stated.toString());
        assertThat(claims(place.exported()))
            .as("%s", sample)
            .containsExactlyInAnyOrderElementsOf(claims(stated));
        choices += stated.findValues("choices").size();
      }
    }
    assertThat(choices).isPositive();
  }

  private static List<String> claims(JsonNode file) {
    return file.path("dishes")
        .valueStream()
        .flatMap(dish -> Stream.concat(Stream.of(dish), choicesOf(dish).stream()))
        .map(
            food ->
                food.path("name").asText()
                    + sorted(food.path("diet"))
                    + (food.path("allergens").isArray() ? sorted(food.path("allergens")) : "?"))
        .toList();
  }

  @Test
  @Tag("slow")
  void after_any_imports_and_edits_every_face_shows_exactly_what_was_stated() {
    for (int seed = 0; seed < 8; seed++) {
      Random dice = new Random(seed);
      OpenRestaurant place = new OpenRestaurant(frontEnd, "Place " + seed);
      Map<String, Claim> stated = new HashMap<>();
      for (int step = 0; step < 12; step++) {
        change(place, stated, pick(dice, NAMES.toArray(String[]::new)), dice);
        String where = "seed " + seed + ", step " + step;
        List<JsonNode> shown = place.dishes();
        shown.forEach(dish -> requireStated(dish, stated, where));
        place.exported().path("dishes").forEach(dish -> requireStated(dish, stated, where));
        JsonNode dish = shown.get(dice.nextInt(shown.size()));
        requireStated(place.dish(dish.path("id").asText()), stated, where);
        requireLine(place, dish, stated, dice, where);
        assertThat(place.isFoundBy("vegan"))
            .as(where)
            .isEqualTo(
                NAMES.stream()
                    .anyMatch(name -> "vegan".equals(stated.getOrDefault(name, NOTHING).diet)));
      }
    }
  }

  /** Makes one change, and notes what it states: by "dish", and by "dish/topping". */
  private static void change(
      OpenRestaurant place, Map<String, Claim> stated, String name, Random dice) {
    String id = name.toLowerCase(Locale.ROOT);
    Claim claim = Claim.any(dice);
    Claim before = stated.getOrDefault(name, NOTHING);
    Claim after =
        new Claim(
            claim.diet == null ? before.diet : claim.diet,
            claim.allergens == null ? before.allergens : claim.allergens);
    switch (stated.containsKey(name) ? dice.nextInt(5) : 0) {
      case 0 -> {
        String allergens =
            claim.allergens == null ? "" : claim.allergens.stream().findFirst().orElse("none");
        String row =
            "Mains,"
                + name
                + ",%s,4.50,"
                + Objects.toString(claim.diet, "")
                + ","
                + allergens
                + "\n";
        String rows =
            dice.nextBoolean()
                ? row.formatted("")
                : row.formatted("Small") + row.formatted("Large");
        place.imports("Section,Dish,Size,Price,Diet,Allergens\n" + rows);
        stated.put(name, after);
      }
      case 1 -> {
        String none = claim.allergens == null ? "" : ",'allergensStated':true";
        place.edits(id, "{'pricePence':500" + claim.fields() + none + "}");
        stated.put(name, after);
      }
      case 2, 3 -> {
        List<String> toppings = new ArrayList<>();
        for (String topping : TOPPINGS) {
          stated.put(name + "/" + topping, Claim.any(dice));
          toppings.add(
              "{'name':'" + topping + "'" + stated.get(name + "/" + topping).fields() + "}");
        }
        String ofOldCommand = dice.nextBoolean() ? "," + ALL_DIETS + ",'allergens':[]" : "";
        place.edits(
            id,
            "{'options':[{'name':'Size','min':1,'max':1,'choices':[{'name':'Large'"
                + ofOldCommand
                + "}]},{'name':'Extras','choices':"
                + toppings
                + "}]}");
      }
      default ->
          assertThat(place.replaces(place.exported().toString()).path("changed").asInt()).isZero();
    }
  }

  private static void requireStated(JsonNode dish, Map<String, Claim> stated, String where) {
    String name = dish.path("name").asText();
    assertThat(Claim.of(dish)).as("%s: %s", where, dish).isEqualTo(stated.get(name));
    for (JsonNode choice : choicesOf(dish)) {
      // Customers see the claims of a dish on each of its sizes that is a variant.
      boolean isInFull = choice.has("fullPrice") && !dish.has("category");
      assertThat(Claim.of(choice))
          .as("%s: %s", where, dish)
          .isEqualTo(
              stated.getOrDefault(
                  isInFull ? name : name + "/" + choice.path("name").asText(), NOTHING));
    }
  }

  private static void requireLine(
      OpenRestaurant place, JsonNode dish, Map<String, Claim> stated, Random dice, String where) {
    String name = dish.path("name").asText();
    Claim expected = stated.get(name);
    List<String> chosen = new ArrayList<>();
    for (JsonNode choice : choicesOf(dish)) {
      String what = choice.path("name").asText();
      if (TOPPINGS.contains(what) && dice.nextBoolean()) {
        chosen.add(choice.path("id").asText());
        expected = expected.and(stated.get(name + "/" + what));
      } else if (what.equals("Large")) {
        chosen.add(choice.path("id").asText());
      }
    }
    assertThat(Claim.of(place.line(dish.path("id").asText(), chosen)))
        .as("%s: %s of %s", where, chosen, dish)
        .isEqualTo(expected);
  }

  private static List<JsonNode> choicesOf(JsonNode dish) {
    List<JsonNode> choices = new ArrayList<>();
    dish.path("options").forEach(option -> option.path("choices").forEach(choices::add));
    return choices;
  }

  private static List<String> words(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }

  private static String sorted(JsonNode list) {
    return words(list).stream().sorted().toList().toString();
  }

  @SafeVarargs
  private static <T> T pick(Random dice, T... all) {
    return all[dice.nextInt(all.length)];
  }
}
