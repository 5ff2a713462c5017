package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats a menu by categories, with the dishes numbered from 1. */
public final class MenuText {
  /** As far as the names of dishes, which stand behind their numbers. */
  private static final int DISH_MARGIN = 5;

  private MenuText() {}

  /** The dishes in the order of their numbers. */
  public static List<JsonNode> items(JsonNode menu) {
    List<JsonNode> items = new ArrayList<>();
    menu.path("categories").forEach(category -> category.path("items").forEach(items::add));
    return items;
  }

  /** {@code withIds} adds the ids of dishes and choices, for use in commands. */
  public static List<String> lines(Screen screen, JsonNode menu, boolean withIds) {
    List<String> lines = new ArrayList<>();
    int number = 0;
    for (JsonNode category : menu.path("categories")) {
      lines.add("");
      lines.add(screen.bold(Printable.of(category, "name")));
      for (JsonNode item : category.path("items")) {
        lines.addAll(itemLines(screen, item, ++number, withIds));
        lines.addAll(notes(screen, item));
        if (withIds) {
          lines.addAll(optionLines(screen, item));
        }
      }
    }
    if (menu.path("demo").asBoolean()) {
      lines.add("");
      lines.addAll(screen.wrap("This is a sample menu: dishes and allergens are invented."));
    }
    return lines;
  }

  private static List<String> itemLines(Screen screen, JsonNode item, int number, boolean withIds) {
    StringBuilder label = new StringBuilder(Printable.of(item, "name"));
    List<String> marks = new ArrayList<>();
    if (!withIds && item.path("options").size() > 0) {
      marks.add("options");
    }
    boolean inStock = item.path("inStock").asBoolean(true);
    if (inStock && item.path("portionsLeft").isInt()) {
      marks.add(item.path("portionsLeft").asInt() + " left");
    }
    if (!marks.isEmpty()) {
      label.append(" (").append(String.join(", ", marks)).append(')');
    }
    String price = inStock ? screen.money(item.path("pricePence").asLong()) : "sold out";
    String start = "%3d  ".formatted(number);
    return withIds
        ? screen.bill(start, Printable.of(item, "id"), label.toString(), price)
        : List.of(screen.bill(start + label, price));
  }

  /** What people want to know of a dish before they order it, below its line. */
  static List<String> notes(Screen screen, JsonNode item) {
    List<String> lines = new ArrayList<>();
    lines.addAll(screen.indented(DISH_MARGIN, Printable.of(item, "description")));
    lines.addAll(screen.indented(DISH_MARGIN, DietText.ofDish(item)));
    lines.addAll(screen.indented(DISH_MARGIN, DietText.ofChoices(item)));
    String backAt = Printable.of(item, "backAt");
    if (!backAt.isEmpty()) {
      lines.addAll(
          screen.indented(DISH_MARGIN, "Back " + LondonTime.of(backAt, Instant.now()) + "."));
    }
    return lines;
  }

  static List<String> optionLines(Screen screen, JsonNode item) {
    List<String> lines = new ArrayList<>();
    for (JsonNode option : item.path("options")) {
      lines.add("       " + Printable.of(option, "name") + " (" + howMany(option) + "):");
      for (JsonNode choice : option.path("choices")) {
        boolean isHad = choice.path("onMenu").asBoolean(true);
        String name = Printable.of(choice, "name") + (isHad ? "" : " (off the menu)");
        lines.addAll(
            screen.bill("         ", Printable.of(choice, "id"), name, extra(screen, choice)));
        lines.addAll(choiceNotes(screen, 11, item, choice));
      }
    }
    return lines;
  }

  /** What a choice changes about its dish, apart from the price. */
  public static List<String> choiceNotes(
      Screen screen, int margin, JsonNode item, JsonNode choice) {
    return screen.indented(margin, DietText.ofChoice(item, choice));
  }

  public static String howMany(JsonNode option) {
    int min = option.path("min").asInt();
    int max = option.path("max").asInt();
    if (min == max) {
      return "choose " + min;
    }
    return min == 0 ? "up to " + max : "choose " + min + " to " + max;
  }

  public static String extra(Screen screen, JsonNode choice) {
    long pence = choice.path("pricePence").asLong();
    return pence == 0 ? "" : "+" + screen.money(pence);
  }
}
