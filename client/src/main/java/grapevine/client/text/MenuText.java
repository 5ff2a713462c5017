package grapevine.client.text;

import grapevine.client.json.Dish;
import grapevine.client.json.Menu;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Formats a menu by categories, with the dishes numbered from 1. */
public final class MenuText {
  /** As far as the names of dishes, which stand behind their numbers. */
  private static final int DISH_MARGIN = 5;

  private MenuText() {}

  /** {@code withIds} adds the ids of dishes and choices, for use in commands. */
  public static List<String> lines(Screen screen, Menu menu, boolean withIds) {
    List<String> lines = new ArrayList<>();
    int number = 0;
    for (Menu.Category category : menu.categories()) {
      lines.add("");
      lines.add(screen.bold(category.name()));
      lines.addAll(screen.indented(DISH_MARGIN, limits(category.availability())));
      for (Dish item : category.items()) {
        lines.addAll(itemLines(screen, item, ++number, withIds));
        lines.addAll(notes(screen, item));
        Long ahead = menu.orderedAhead().get(item.id());
        if (ahead != null) {
          lines.addAll(screen.indented(DISH_MARGIN, "To accept for later days: " + ahead + "."));
        }
        if (withIds) {
          lines.addAll(optionLines(screen, item));
        }
      }
    }
    for (String note : footnotes(menu)) {
      lines.add("");
      lines.addAll(screen.wrap(note));
    }
    return lines;
  }

  /**
   * The dishes from one index up to, but without, another. It saves lines for a low window: none is
   * empty, and the warning about choices stands only once.
   */
  public static List<String> part(Screen screen, Menu menu, int from, int to) {
    List<String> lines = new ArrayList<>();
    Set<String> warnings = new LinkedHashSet<>();
    int first = 0;
    for (Menu.Category category : menu.categories()) {
      int start = Math.max(from, first);
      int end = Math.min(to, first + category.items().size());
      if (start < end) {
        lines.add(screen.bold(category.name()));
        lines.addAll(screen.indented(DISH_MARGIN, limits(category.availability())));
      }
      for (int i = start; i < end; i++) {
        Dish item = category.items().get(i - first);
        lines.addAll(itemLines(screen, item, i + 1, false));
        lines.addAll(notes(screen, item, ""));
        warnings.add(DietText.ofChoices(item));
      }
      first += category.items().size();
    }
    warnings.addAll(footnotes(menu));
    warnings.forEach(text -> lines.addAll(screen.indented(0, text)));
    return lines;
  }

  private static List<String> footnotes(Menu menu) {
    List<String> notes = new ArrayList<>();
    if (menu.taxAdded()) {
      notes.add("Prices do not include tax. It is added to your order.");
    }
    if (menu.demo()) {
      notes.add("This is a sample menu: dishes and allergens are invented.");
    }
    return notes;
  }

  private static List<String> itemLines(Screen screen, Dish item, int number, boolean withIds) {
    StringBuilder label = new StringBuilder(item.name());
    List<String> marks = new ArrayList<>();
    if (!withIds && !item.options().isEmpty()) {
      marks.add("options");
    }
    if (item.outsideHours()) {
      marks.add("not served now");
    }
    boolean inStock = item.isInStock();
    if (inStock && item.portionsLeft() != null) {
      marks.add(item.portionsLeft() + " left");
    }
    if (!marks.isEmpty()) {
      label.append(" (").append(String.join(", ", marks)).append(')');
    }
    String from = item.hasDearerVariants() ? "from " : "";
    String price = inStock ? from + screen.money(item.pricePence()) : "sold out";
    String start = "%3d  ".formatted(number);
    return withIds
        ? screen.bill(start, item.id(), label.toString(), price)
        : List.of(screen.bill(start + label, price));
  }

  /** What people want to know of a dish before they order it, below its line. */
  static List<String> notes(Screen screen, Dish item) {
    return notes(screen, item, DietText.ofChoices(item));
  }

  private static List<String> notes(Screen screen, Dish item, String aboutChoices) {
    List<String> lines = new ArrayList<>();
    lines.addAll(screen.indented(DISH_MARGIN, item.description()));
    lines.addAll(screen.indented(DISH_MARGIN, DietText.ofDish(item, screen.formats().region())));
    lines.addAll(screen.indented(DISH_MARGIN, aboutChoices));
    lines.addAll(screen.indented(DISH_MARGIN, rules(screen, item)));
    String backAt = item.backAt();
    if (!backAt.isEmpty()) {
      lines.addAll(screen.indented(DISH_MARGIN, "Back " + screen.formats().time(backAt) + "."));
    }
    return lines;
  }

  private static String rules(Screen screen, Dish item) {
    Dish.Rules rules = item.rules();
    if (rules == null) {
      return "";
    }
    String collection =
        rules.collectionPricePence() == null
            ? ""
            : " For collection: %s%s."
                .formatted(
                    item.hasDearerVariants() ? "from " : "",
                    screen.money(rules.collectionPricePence()));
    return (limits(rules.availability()) + collection + (rules.adultsOnly() ? " Adults only." : ""))
        .strip();
  }

  private static String limits(Dish.Availability limits) {
    if (limits == null) {
      return "";
    }
    String hours = limits.line().isEmpty() ? "" : "Served " + limits.line() + ".";
    if (limits.services().isEmpty()) {
      return hours;
    }
    boolean isDelivered = limits.services().contains("DELIVERY");
    return (hours + (isDelivered ? " Delivery only." : " Collection only.")).strip();
  }

  static List<String> optionLines(Screen screen, Dish item) {
    List<String> lines = new ArrayList<>();
    for (Dish.Option option : item.options()) {
      lines.add("       " + option.name() + " (" + howMany(option) + "):");
      howToChoose(option).ifPresent(text -> lines.addAll(screen.indented(9, text)));
      for (Dish.Choice choice : option.choices()) {
        boolean isHad = choice.isOnMenu();
        String name = choice.name() + (isHad ? "" : " (off the menu)");
        lines.addAll(screen.bill("         ", choice.id(), name, extra(screen, choice)));
        choice
            .pricesByVariant()
            .forEach(
                (variant, pence) ->
                    lines.addAll(
                        screen.indented(11, "+" + screen.money(pence) + " with " + variant)));
        if (!choice.rules().notWith().isEmpty()) {
          lines.addAll(
              screen.indented(11, "not with " + String.join(", ", choice.rules().notWith())));
        }
        lines.addAll(choiceNotes(screen, 11, item, choice));
      }
    }
    return lines;
  }

  /** What a choice changes about its dish, apart from the price. */
  public static List<String> choiceNotes(Screen screen, int margin, Dish item, Dish.Choice choice) {
    return screen.indented(margin, DietText.ofChoice(item, choice, screen.formats().region()));
  }

  /** Empty unless the option has free choices, or allows quantities or halves. */
  public static Optional<String> howToChoose(Dish.Option option) {
    boolean hasHalves = option.choices().stream().anyMatch(it -> it.rules().halfPrice() != null);
    String text =
        (option.free() == 0 ? "" : "Free choices: " + option.free() + " (the most expensive). ")
            + (option.repeatable() ? "Repeat a choice to get more of it. " : "")
            + option.choices().stream()
                .filter(it -> it.max() != null)
                .map(it -> it.name() + ": at most " + it.max() + ". ")
                .collect(Collectors.joining())
            + (hasHalves ? "For one half, add @left or @right to a choice." : "");
    return text.isEmpty() ? Optional.empty() : Optional.of(text.strip());
  }

  public static String howMany(Dish.Option option) {
    int min = option.min();
    int max = option.max();
    if (min == max) {
      return "choose " + min;
    }
    return min == 0 ? "up to " + max : "choose " + min + " to " + max;
  }

  /** A variant's full price, or what another choice adds to the dish with those chosen so far. */
  public static String price(Screen screen, Dish.Choice choice, List<Dish.Choice> chosen) {
    if (choice.soldOut() != null) {
      return "sold out";
    }
    if (choice.fullPrice() != null) {
      return screen.money(choice.fullPrice().pricePence());
    }
    long pence = choice.priceWith(chosen);
    return pence == 0 ? "" : "+" + screen.money(pence);
  }

  public static String extra(Screen screen, Dish.Choice choice) {
    return price(screen, choice, List.of());
  }
}
