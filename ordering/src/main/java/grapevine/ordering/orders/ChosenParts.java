package grapevine.ordering.orders;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Money;
import grapevine.ordering.restaurants.DietaryInfo;
import grapevine.ordering.restaurants.DishRules;
import grapevine.ordering.restaurants.MealDeals;
import grapevine.ordering.restaurants.Menu;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The other dishes that the choices of one basket line stand for. Most lines have none. */
final class ChosenParts {
  private final Menu.Item item;
  private final List<Menu.Choice> chosen;
  private final List<Menu.Choice> choices = new ArrayList<>();
  private final List<MealDeals.Part> parts = new ArrayList<>();
  private final List<QuotedLine.Part> quoted = new ArrayList<>();

  /** Whether the parts are the whole deal, so that the deal needs no claims of its own. */
  private boolean isOnlyParts;

  /**
   * @param item {@link MealDeals#resolved}, and priced for the service
   */
  ChosenParts(Menu menu, Menu.Item item, List<Menu.Choice> chosen, FulfilmentType service) {
    this.item = item;
    this.chosen = chosen;
    for (Menu.Choice choice : chosen) {
      if (choice.dish() != null) {
        choices.add(choice);
        parts.add(MealDeals.partOf(menu, choice).orElseThrow());
      }
    }
    if (!parts.isEmpty()) {
      price(service);
    }
  }

  List<QuotedLine.Part> quoted() {
    return quoted;
  }

  void forEach(BiConsumer<Menu.Choice, Menu.Entry> action) {
    for (int i = 0; i < parts.size(); i++) {
      action.accept(choices.get(i), parts.get(i).entry());
    }
  }

  boolean hasAdultsOnly() {
    return isAdultsOnly(item) || quoted.stream().anyMatch(part -> part.adultsOnly() != null);
  }

  List<String> diet() {
    return isOnlyParts && item.diet().isEmpty() && item.allergens().isEmpty()
        ? DietaryInfo.suited(parts.get(0).diet(), chosen)
        : DietaryInfo.diet(item, chosen);
  }

  /** A part whose allergens are incomplete still adds those that are known. */
  DietaryInfo.Allergens allergens() {
    DietaryInfo.Allergens own = DietaryInfo.allergens(item, chosen);
    if (parts.isEmpty()) {
      return own;
    }
    Set<String> contains = new TreeSet<>(own.contains());
    parts.forEach(part -> contains.addAll(part.allergens().contains()));
    List<String> notStatedFor = new ArrayList<>(own.notStatedFor());
    if (isOnlyParts && !Boolean.TRUE.equals(item.allergensStated())) {
      notStatedFor.remove(item.name());
    }
    return new DietaryInfo.Allergens(
        List.copyOf(contains), List.copyOf(new LinkedHashSet<>(notStatedFor)));
  }

  /** A burger with an optional drink is no deal, so the drink gets only its surcharge. */
  private void price(FulfilmentType service) {
    boolean isDeal = MealDeals.isDeal(item.options());
    long pence = isDeal ? item.pricePence() : 0;
    long[] sellingPence = new long[parts.size()];
    for (int i = 0; i < parts.size(); i++) {
      pence = Money.sum(pence, choices.get(i).pricePence());
      sellingPence[i] = parts.get(i).pence(service);
    }
    long[] shares = PriceBreakdownCalculator.splitDeal(pence, sellingPence);
    for (int i = 0; i < parts.size(); i++) {
      Menu.Item dish = parts.get(i).item();
      Boolean adultsOnly = (isAdultsOnly(dish) && !isAdultsOnly(item)) ? true : null;
      quoted.add(
          new QuotedLine.Part(
              dish.id(), dish.name(), choices.get(i).name(), shares[i], adultsOnly, null));
    }
    isOnlyParts =
        isDeal
            && Money.sum(shares) == pence
            && item.options().stream().allMatch(it -> it.min() == 0 || it.namesDishes());
  }

  private static boolean isAdultsOnly(Menu.Item dish) {
    return DishRules.orNone(dish.rules()).adultsOnly() != null;
  }
}
