package grapevine.client.text;

import grapevine.client.json.Bill;
import grapevine.client.json.Dish;
import grapevine.common.region.Region;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Formats the diets and allergens of a dish. An empty allergen list is shown as "none" only if the
 * restaurant has declared that there are none.
 */
final class DietText {
  private static final String ASK = "allergens: ask the restaurant";

  private DietText() {}

  static String ofDish(Dish dish, Region region) {
    boolean isStated = !dish.allergens().isEmpty() || dish.allergensStated();
    String always = isStated ? allergens(dish.allergens(), region) : ASK;
    if (dish.someVariantsContain().isEmpty()) {
      return joined(dish.diet(), always);
    }
    String some = "some variants contain " + String.join(", ", dish.someVariantsContain());
    boolean isNoneInAll = isStated && dish.allergens().isEmpty();
    return joined(dish.diet(), isNoneInAll ? "allergens: " + some : always + "; " + some);
  }

  /** A line of a basket or an order: the dish together with its choices. */
  static String ofLine(Bill.Line line, Region region) {
    Bill.KnownAllergens known = line.knownAllergens();
    if (known != null) {
      String ask = "; ask the restaurant about " + String.join(", ", known.notStatedFor());
      return joined(line.diet(), allergens(known.contains(), region) + ask);
    }
    return joined(
        line.diet(), line.allergens() != null ? allergens(line.allergens(), region) : ASK);
  }

  /** What a choice changes; empty if it changes nothing, or states nothing, as most sizes do. */
  static String ofChoice(Dish dish, Dish.Choice choice, Region region) {
    if (choice.fullPrice() != null) {
      // A variant states its diets and allergens in full.
      return joined(
          choice.diet() == null ? List.of() : choice.diet(),
          choice.allergens() == null ? ASK : allergens(choice.allergens(), region));
    }
    if (choice.diet() == null && choice.allergens() == null) {
      return "";
    }
    List<String> notes = choice.diet() != null ? changedDiets(dish, choice) : List.of();
    if (choice.allergens() == null) {
      return joined(notes, ASK);
    }
    return joined(notes, choice.allergens().isEmpty() ? "" : allergens(choice.allergens(), region));
  }

  /** A warning that what a dish states need not hold with its choices; else empty. */
  static String ofChoices(Dish dish) {
    boolean statesAny =
        !dish.diet().isEmpty() || !dish.allergens().isEmpty() || dish.allergensStated();
    for (Dish.Option option : dish.options()) {
      for (Dish.Choice choice : option.choices()) {
        if (statesAny && (choice.diet() == null || choice.allergens() == null)) {
          return "These diets and allergens cover the dish only; the basket shows them with your choices.";
        }
      }
    }
    return "";
  }

  /** Empty if the dish keeps its diets. No choice gives a dish a diet that it does not have. */
  private static List<String> changedDiets(Dish dish, Dish.Choice choice) {
    Set<String> suited = implied(choice.diet());
    List<String> stated = dish.diet();
    if (suited.containsAll(stated)) {
      return List.of();
    }
    List<String> notes = new ArrayList<>(choice.diet());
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

  private static String allergens(List<String> words, Region region) {
    // Where the list is short, a bare "none" would seem to cover allergens that nobody was asked
    // about.
    List<String> asked = region.conventions().allergensInNone();
    String none =
        asked.equals(Region.byDefault().conventions().allergens())
            ? "none"
            : "none of " + String.join(", ", asked);
    return "allergens: " + (words.isEmpty() ? none : String.join(", ", words));
  }

  private static String joined(List<String> diets, String allergens) {
    String text = String.join(", ", diets);
    return text.isEmpty() || allergens.isEmpty() ? text + allergens : text + "; " + allergens;
  }
}
