package grapevine.ordering.orders;

import grapevine.ordering.restaurants.Menu;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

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
        lines.add(
            new BasketLine(
                item.id(), quantity, choices(item, line.choices(), missing), line.note()));
      }
    }
    String postcode = order.postcode() == null ? null : order.postcode().text();
    QuoteRequest request =
        new QuoteRequest(order.restaurantId(), order.service(), postcode, lines, null, 0);
    return new ReorderBasket(order.id(), request, missing);
  }

  private static List<String> choices(
      Menu.Item item, List<String> names, List<ReorderBasket.Missing> missing) {
    List<String> ids = new ArrayList<>();
    for (String name : names) {
      Optional<String> id = choice(item, name, ids);
      id.ifPresentOrElse(
          ids::add, () -> missing.add(new ReorderBasket.Missing(item.id(), item.name(), name)));
    }
    return ids;
  }

  private static Optional<String> choice(Menu.Item item, String name, List<String> taken) {
    Optional<String> spare = Optional.empty();
    for (Menu.Option option : item.options()) {
      long count =
          option.choices().stream()
              .mapToLong(each -> Collections.frequency(taken, each.id()))
              .sum();
      for (Menu.Choice choice : option.choices()) {
        boolean isFree = choice.dish() != null || !taken.contains(choice.id());
        if (choice.name().equals(name) && isFree && count < option.max()) {
          if (count < option.min()) {
            return Optional.of(choice.id());
          }
          spare = spare.isEmpty() ? Optional.of(choice.id()) : spare;
        }
      }
    }
    return spare;
  }
}
