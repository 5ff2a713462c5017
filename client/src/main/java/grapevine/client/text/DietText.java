package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Says for which diets food is, and which allergens it has. An empty list of allergens only means
 * that there are none if the restaurant has said so.
 */
final class DietText {
  private static final String ASK = "allergens: ask the restaurant";

  private DietText() {}

  static String ofDish(JsonNode dish) {
    boolean isStated =
        !dish.path("allergens").isEmpty() || dish.path("allergensStated").asBoolean(false);
    return joined(words(dish, "diet"), isStated ? allergens(dish) : ASK);
  }

  /** A line of a basket or an order: the dish together with its choices. */
  static String ofLine(JsonNode line) {
    return joined(words(line, "diet"), line.path("allergens").isArray() ? allergens(line) : ASK);
  }

  /** What a choice changes; empty if it changes nothing, or states nothing, as most sizes do. */
  static String ofChoice(JsonNode dish, JsonNode choice) {
    if (statesNothing(choice)) {
      return "";
    }
    List<String> notes = choice.path("diet").isArray() ? changedDiets(dish, choice) : List.of();
    if (!choice.path("allergens").isArray()) {
      return joined(notes, ASK);
    }
    return joined(notes, choice.path("allergens").isEmpty() ? "" : allergens(choice));
  }

  /** A warning that what a dish states need not hold with its choices; else empty. */
  static String ofChoices(JsonNode dish) {
    boolean statesAny =
        !dish.path("diet").isEmpty()
            || !dish.path("allergens").isEmpty()
            || dish.path("allergensStated").asBoolean(false);
    for (JsonNode option : dish.path("options")) {
      for (JsonNode choice : option.path("choices")) {
        if (statesAny && !(choice.path("diet").isArray() && choice.path("allergens").isArray())) {
          return "This is for the dish alone; the basket says what holds with your choices.";
        }
      }
    }
    return "";
  }

  private static boolean statesNothing(JsonNode choice) {
    return !choice.path("diet").isArray() && !choice.path("allergens").isArray();
  }

  /** Empty if the dish keeps its diets. No choice gives a dish a diet that it does not have. */
  private static List<String> changedDiets(JsonNode dish, JsonNode choice) {
    Set<String> suited = implied(words(choice, "diet"));
    List<String> stated = words(dish, "diet");
    if (suited.containsAll(stated)) {
      return List.of();
    }
    List<String> notes = new ArrayList<>(words(choice, "diet"));
    notes.retainAll(implied(stated));
    stated.stream().filter(diet -> !suited.contains(diet)).map("not "::concat).forEach(notes::add);
    return notes;
  }

  private static Set<String> implied(List<String> diets) {
    Set<String> all = new HashSet<>(diets);
    if (all.contains("vegan")) {
      all.add("vegetarian");
    }
    return all;
  }

  private static String allergens(JsonNode food) {
    List<String> words = words(food, "allergens");
    return "allergens: " + (words.isEmpty() ? "none" : String.join(", ", words));
  }

  private static String joined(List<String> diets, String allergens) {
    String text = String.join(", ", diets);
    return text.isEmpty() || allergens.isEmpty() ? text + allergens : text + "; " + allergens;
  }

  private static List<String> words(JsonNode food, String field) {
    List<String> words = new ArrayList<>();
    food.path(field).forEach(word -> words.add(Printable.clean(word.asText())));
    return words;
  }
}
