package grapevine.ordering.orders;

import grapevine.common.region.Region;
import grapevine.ordering.restaurants.MealDeals;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.Variants;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds a basket from today's menu that repeats an earlier order. An order stores its dishes'
 * choices by their labels, not by id. If a label fits two options of a dish, the choice is assigned
 * to the option that has no selection yet.
 */
public final class ReorderBuilder {
  private final Menu menu;
  private final Region region;

  public ReorderBuilder(Menu today, Region region) {
    menu = today;
    this.region = region;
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
    SelectionLabels labels =
        new SelectionLabels(Variants.optionsFor(item.options(), line.variant()), region);
    List<String> ids = new ArrayList<>();
    List<Selection> taken = new ArrayList<>();
    for (String name : names) {
      Optional<QuotedLine.Part> part =
          parts.stream().filter(it -> it.label().equals(name)).findFirst();
      part.ifPresent(parts::remove);
      Optional<Selection> found =
          take(labels, part.map(QuotedLine.Part::choice).orElse(name), taken);
      if (found.isEmpty()) {
        gone.accept(name);
        continue;
      }
      String prefix = MealDeals.prefix(ids.size());
      ids.addAll(Collections.nCopies(found.get().quantity(), found.get().id()));
      for (Selection own : ownChoices(found.get(), part, gone)) {
        ids.addAll(Collections.nCopies(own.quantity(), prefix + own.id()));
      }
    }
    return ids;
  }

  private List<Selection> ownChoices(
      Selection selection, Optional<QuotedLine.Part> part, Consumer<String> gone) {
    List<Menu.Option> options =
        MealDeals.partOf(menu, selection.choice())
            .map(it -> it.asked().options())
            .orElse(List.of());
    SelectionLabels labels = new SelectionLabels(options, region);
    List<Selection> own = new ArrayList<>();
    for (String label : part.map(QuotedLine.Part::choices).orElse(List.of())) {
      if (take(labels, label, own).isEmpty()) {
        gone.accept(label);
      }
    }
    return own;
  }

  /** Adds what the label means to the taken selections, if its option still has room for it. */
  private static Optional<Selection> take(
      SelectionLabels labels, String label, List<Selection> taken) {
    List<Selection> fitting =
        labels.meanings(label).stream()
            .filter(it -> count(it.option(), taken) + it.quantity() <= it.option().max())
            .filter(
                it ->
                    Selection.timesOf(it.choice(), taken) + it.quantity()
                        <= it.option().mostOf(it.choice()))
            .toList();
    Optional<Selection> best =
        fitting.stream()
            .filter(it -> count(it.option(), taken) < it.option().min())
            .findFirst()
            .or(() -> fitting.stream().findFirst());
    best.ifPresent(taken::add);
    return best;
  }

  private static int count(Menu.Option option, List<Selection> taken) {
    return taken.stream()
        .filter(it -> it.option().id().equals(option.id()))
        .mapToInt(Selection::quantity)
        .sum();
  }
}
