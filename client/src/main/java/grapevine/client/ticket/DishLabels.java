package grapevine.client.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.text.OrderText;
import grapevine.client.text.Printable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Names dishes on paper so that no two look alike. A dish whose name the printer cannot spell, or
 * spells like another, gets its number on the menu: "[dish 3] ????". So does a choice, among those
 * of its dish. What the menu did not have gets the next number, and a number never changes.
 */
final class DishLabels {
  /** Of dishes, and of the choices of one: far more than a menu has. */
  private static final int KNOWN_MAX = 10_000;

  private record Dish(int number, String name, String heading, List<String> choices) {}

  private final Map<String, Dish> dishes = new HashMap<>();

  /** Takes the dishes of a menu, in its order. */
  void learnMenu(Iterable<JsonNode> menu) {
    for (JsonNode item : menu) {
      Dish dish = learn(Printable.of(item, "id"), item, "category");
      for (JsonNode option : item.path("options")) {
        option.path("choices").forEach(choice -> learn(dish, Printable.of(choice, "name")));
      }
    }
  }

  /** Takes the dishes of an order. Call it before their labels are asked for. */
  void learnOrder(JsonNode order) {
    for (JsonNode line : order.path("lines")) {
      Dish dish = learn(id(line), line, "heading");
      choices(line).forEach(choice -> learn(dish, choice));
    }
  }

  /** The dish of an order's line, with its choices. */
  String of(JsonNode line) {
    Dish dish = learn(id(line), line, "heading");
    List<String> choices =
        choices(line).stream().map(choice -> mark(dish, choice) + choice).toList();
    String label = mark(dish, line) + OrderText.dish(line);
    return choices.isEmpty() ? label : label + " (" + String.join(", ", choices) + ")";
  }

  /** Whether the label of this line has a number in it. */
  boolean isNumbered(JsonNode line) {
    Dish dish = learn(id(line), line, "heading");
    return !mark(dish, line).isEmpty()
        || choices(line).stream().anyMatch(choice -> !mark(dish, choice).isEmpty());
  }

  private Dish learn(String id, JsonNode named, String headingField) {
    Dish known = dishes.getOrDefault(id, new Dish(dishes.size() + 1, "", "", new ArrayList<>()));
    String heading =
        named.has(headingField) ? spelt(Printable.of(named, headingField)) : known.heading;
    Dish dish = new Dish(known.number, spelt(Printable.of(named, "name")), heading, known.choices);
    if (dishes.size() < KNOWN_MAX) {
      dishes.put(id, dish);
    }
    return dish;
  }

  private static void learn(Dish dish, String choice) {
    if (!dish.choices.contains(choice) && dish.choices.size() < KNOWN_MAX) {
      dish.choices.add(choice);
    }
  }

  private String mark(Dish dish, JsonNode line) {
    String name = spelt(Printable.of(line, "name"));
    boolean hasTwin =
        dishes.values().stream()
            .filter(other -> other.number != dish.number && other.name.equals(name))
            .anyMatch(other -> !line.has("heading") || other.heading.equals(dish.heading));
    return hasTwin || Letters.isLost(OrderText.dish(line)) ? "[dish " + dish.number + "] " : "";
  }

  private static String mark(Dish dish, String choice) {
    boolean hasTwin =
        dish.choices.stream()
            .anyMatch(other -> !other.equals(choice) && spelt(other).equals(spelt(choice)));
    return hasTwin || Letters.isLost(choice)
        ? "[choice " + (dish.choices.indexOf(choice) + 1) + "] "
        : "";
  }

  /** What a cook reads of it, who overlooks capitals and spaces. */
  private static String spelt(String text) {
    return Letters.printable(text).toLowerCase(Locale.ROOT).replace(" ", "");
  }

  private static String id(JsonNode line) {
    return Printable.of(line, "itemId");
  }

  private static List<String> choices(JsonNode line) {
    List<String> choices = new ArrayList<>();
    line.path("choices").forEach(choice -> choices.add(Printable.clean(choice.asText())));
    return choices;
  }
}
