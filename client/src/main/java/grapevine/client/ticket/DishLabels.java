package grapevine.client.ticket;

import grapevine.client.json.Bill;
import grapevine.client.json.Dish;
import grapevine.client.text.OrderText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Gives each dish a label that is unique on a printed ticket. If the printer cannot print a dish's
 * name, or prints two names identically, the label includes the dish's position on the menu: "[dish
 * 3] ????". A dish's choices get numbered labels too, if their names cannot be printed or told
 * apart. A dish that was not on the menu gets the next free number, and a label's number never
 * changes.
 */
final class DishLabels {
  /** Of dishes, and of the choices of one: far more than a menu has. */
  private static final int KNOWN_MAX = 10_000;

  private record NumberedDish(int number, String name, String heading, List<String> choices) {}

  private final Map<String, NumberedDish> dishes = new HashMap<>();
  private final Supplier<CodePage> page;

  DishLabels(Supplier<CodePage> page) {
    this.page = page;
  }

  /** Takes the dishes of a menu, in its order. */
  void learnMenu(List<Dish> menu) {
    for (Dish item : menu) {
      NumberedDish dish = learn(item.id(), item.name(), item.category());
      for (Dish.Option option : item.options()) {
        option.choices().forEach(choice -> learn(dish, choice.name()));
      }
    }
  }

  /** Takes the dishes of an order. Call it before their labels are asked for. */
  void learnLines(List<Bill.Line> lines) {
    for (Bill.Line line : lines) {
      NumberedDish dish = learn(line);
      line.choices().forEach(choice -> learn(dish, choice));
    }
  }

  /** The dish of an order's line, with its choices. */
  String of(Bill.Line line) {
    List<String> choices = choices(line);
    return choices.isEmpty() ? name(line) : name(line) + " (" + String.join(", ", choices) + ")";
  }

  String name(Bill.Line line) {
    return mark(learn(line), line) + OrderText.dish(line);
  }

  List<String> choices(Bill.Line line) {
    NumberedDish dish = learn(line);
    return line.choices().stream().map(choice -> mark(dish, choice) + choice).toList();
  }

  /** Whether the label of this line has a number in it. */
  boolean isNumbered(Bill.Line line) {
    NumberedDish dish = learn(line);
    return !mark(dish, line).isEmpty()
        || line.choices().stream().anyMatch(choice -> !mark(dish, choice).isEmpty());
  }

  private NumberedDish learn(Bill.Line line) {
    return learn(line.itemId(), line.name(), line.heading());
  }

  private NumberedDish learn(String id, String name, String newHeading) {
    NumberedDish known =
        dishes.getOrDefault(id, new NumberedDish(dishes.size() + 1, "", "", new ArrayList<>()));
    String heading = newHeading.isEmpty() ? known.heading : spelt(newHeading);
    NumberedDish dish = new NumberedDish(known.number, spelt(name), heading, known.choices);
    if (dishes.size() < KNOWN_MAX) {
      dishes.put(id, dish);
    }
    return dish;
  }

  private static void learn(NumberedDish dish, String choice) {
    if (!dish.choices.contains(choice) && dish.choices.size() < KNOWN_MAX) {
      dish.choices.add(choice);
    }
  }

  private String mark(NumberedDish dish, Bill.Line line) {
    String name = spelt(line.name());
    boolean hasTwin =
        dishes.values().stream()
            .filter(other -> other.number != dish.number && other.name.equals(name))
            .anyMatch(other -> line.heading().isEmpty() || other.heading.equals(dish.heading));
    return hasTwin || page.get().isLost(OrderText.dish(line)) ? "[dish " + dish.number + "] " : "";
  }

  private String mark(NumberedDish dish, String choice) {
    boolean hasTwin =
        dish.choices.stream()
            .anyMatch(other -> !other.equals(choice) && spelt(other).equals(spelt(choice)));
    return hasTwin || page.get().isLost(choice)
        ? "[choice " + (dish.choices.indexOf(choice) + 1) + "] "
        : "";
  }

  /** What a cook reads of it, who overlooks capitals and spaces. */
  private String spelt(String text) {
    return page.get().printable(text).toLowerCase(Locale.ROOT).replace(" ", "");
  }
}
