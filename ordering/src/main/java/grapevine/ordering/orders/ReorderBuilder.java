package grapevine.ordering.orders;

import grapevine.ordering.restaurants.MealDeals;
import grapevine.ordering.restaurants.Menu;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds a basket from today's menu that repeats an earlier order. An order stores its dishes'
 * choices by name only, not by id. If two options of a dish have a choice with the same name, the
 * choice is assigned to the option that has no selection yet.
 */
public final class ReorderBuilder {
  private final Menu menu;

  public ReorderBuilder(Menu today) {
    menu = today;
  }

  public ReorderBasket basket(Order order) {
    List<BasketLine> lines = new ArrayList<>();
    List<ReorderBasket.Missing> missing = new ArrayList<>();
    for (QuotedLine line : order.lines()) {
      Menu.Item item = menu.find(line.itemId()).map(Menu.Entry::item).orElse(null);
      if (item == null) {
        missing.add(new ReorderBasket.Missing(line.itemId(), line.name(), null));
      } else {
        // The customer wanted all of them, even if some had run out.
        int quantity = line.ordered() == null ? line.quantity() : line.ordered();
        lines.add(new BasketLine(item.id(), quantity, choices(item, line, missing), line.note()));
      }
    }
    String postcode = order.postcode() == null ? null : order.postcode().text();
    QuoteRequest request =
        new QuoteRequest(order.restaurantId(), order.service(), postcode, lines, null, 0);
    return new ReorderBasket(order.id(), request, missing);
  }

  /** A meal deal also gets back the parts that a failed ID check has removed. */
  private List<String> choices(
      Menu.Item item, QuotedLine line, List<ReorderBasket.Missing> missing) {
    Consumer<String> gone =
        name -> missing.add(new ReorderBasket.Missing(item.id(), item.name(), name));
    List<QuotedLine.Part> parts = new ArrayList<>(line.parts());
    List<String> names = new ArrayList<>(line.choices());
    parts.stream().filter(part -> part.removed() != null).forEach(part -> names.add(part.label()));
    List<String> ids = new ArrayList<>();
    for (String name : names) {
      Optional<QuotedLine.Part> part =
          parts.stream().filter(it -> it.label().equals(name)).findFirst();
      part.ifPresent(parts::remove);
      Optional<Menu.Choice> choice =
          choice(item, part.map(QuotedLine.Part::choice).orElse(name), ids);
      if (choice.isEmpty()) {
        gone.accept(name);
        continue;
      }
      String prefix = ChoiceCheck.prefix(ids.size());
      ids.add(choice.get().id());
      Optional<Menu.Item> dish = MealDeals.partOf(menu, choice.get()).map(MealDeals.Part::asked);
      List<String> own = new ArrayList<>();
      for (String inner : part.map(QuotedLine.Part::choices).orElse(List.of())) {
        dish.flatMap(it -> choice(it, inner, own))
            .ifPresentOrElse(it -> own.add(it.id()), () -> gone.accept(inner));
      }
      own.forEach(id -> ids.add(prefix + id));
    }
    return ids;
  }

  private static Optional<Menu.Choice> choice(Menu.Item item, String name, List<String> taken) {
    Optional<Menu.Choice> spare = Optional.empty();
    for (Menu.Option option : item.options()) {
      long count =
          option.choices().stream()
              .mapToLong(each -> Collections.frequency(taken, each.id()))
              .sum();
      for (Menu.Choice choice : option.choices()) {
        boolean isFree = choice.dish() != null || !taken.contains(choice.id());
        if (choice.name().equals(name) && isFree && count < option.max()) {
          if (count < option.min()) {
            return Optional.of(choice);
          }
          spare = spare.isEmpty() ? Optional.of(choice) : spare;
        }
      }
    }
    return spare;
  }
}
