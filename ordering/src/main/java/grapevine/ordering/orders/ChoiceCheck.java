package grapevine.ordering.orders;

import grapevine.ordering.Money;
import grapevine.ordering.orders.QuoteIssue.Code;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.Variants;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the choices of one basket line against the options of its dish, and adds up the prices of
 * the valid ones. Each instance of the check can be used only once.
 */
final class ChoiceCheck {
  private final Menu.Item item;
  private final String pointer;
  private final List<QuoteIssue> issues;
  private final List<Menu.Choice> valid = new ArrayList<>();
  private Optional<Menu.Choice> variant = Optional.empty();
  private long pence;

  ChoiceCheck(Menu.Item item, String pointer, List<QuoteIssue> issues) {
    this.item = item;
    this.pointer = pointer;
    this.issues = issues;
  }

  void check(List<String> choiceIds) {
    Set<String> chosen = new TreeSet<>();
    for (int i = 0; i < choiceIds.size(); i++) {
      if (!chosen.add(choiceIds.get(i)) && !isDish(choiceIds.get(i))) {
        issues.add(
            new QuoteIssue(
                Code.CHOICE_REPEATED, pointer + "/" + i, "each choice can be selected only once"));
      }
    }
    variant =
        Variants.of(item.options()).stream().filter(it -> chosen.contains(it.id())).findFirst();
    Set<String> unmatched = new TreeSet<>(chosen);
    for (Menu.Option option : item.options()) {
      checkOption(option, choiceIds, chosen, unmatched);
    }
    for (int i = 0; i < choiceIds.size(); i++) {
      if (unmatched.remove(choiceIds.get(i))) {
        String detail = "not a choice of " + item.name();
        issues.add(new QuoteIssue(Code.CHOICE_UNKNOWN, pointer + "/" + i, detail));
      }
    }
    for (Menu.Choice choice : valid) {
      if (choice.soldOut() != null) {
        String at = pointer + "/" + choiceIds.indexOf(choice.id());
        issues.add(new QuoteIssue(Code.CHOICE_SOLD_OUT, at, choice.name() + " is sold out"));
      }
    }
  }

  /** In the order of the menu, not of the request. */
  List<String> names() {
    return valid.stream().map(Menu.Choice::name).toList();
  }

  /** Each with the price that it has with the chosen variant. */
  List<Menu.Choice> chosen() {
    return List.copyOf(valid);
  }

  /** Null if no variant is chosen. */
  String variantName() {
    return variant.map(Menu.Choice::name).orElse(null);
  }

  long pence() {
    return pence;
  }

  /** "Any two pizzas" can be the same pizza twice. */
  private boolean isDish(String choiceId) {
    return item.options().stream()
        .flatMap(option -> option.choices().stream())
        .anyMatch(choice -> choice.dish() != null && choice.id().equals(choiceId));
  }

  private void checkOption(
      Menu.Option option, List<String> choiceIds, Set<String> chosen, Set<String> unmatched) {
    int count = 0;
    for (Menu.Choice choice : option.choices()) {
      if (chosen.contains(choice.id())) {
        int times = choice.dish() == null ? 1 : Collections.frequency(choiceIds, choice.id());
        count += times;
        unmatched.remove(choice.id());
        boolean isPricedByVariant = variant.isPresent() && !option.hasVariants();
        long price = isPricedByVariant ? choice.priceWith(variantName()) : choice.pricePence();
        valid.addAll(Collections.nCopies(times, choice.withPrice(price)));
        pence = Money.sum(pence, Money.times(price, times));
      }
    }
    if (count < option.min()) {
      String detail = option.name() + ": choose at least " + option.min();
      issues.add(new QuoteIssue(Code.CHOICES_TOO_FEW, pointer, detail));
    }
    if (count > option.max()) {
      String detail = option.name() + ": choose at most " + option.max();
      issues.add(new QuoteIssue(Code.CHOICES_TOO_MANY, pointer, detail));
    }
  }
}
