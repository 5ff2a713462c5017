package grapevine.ordering.orders;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.Money;
import grapevine.ordering.orders.QuoteIssue.Code;
import grapevine.ordering.orders.Selection.Side;
import grapevine.ordering.restaurants.MealDeals;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import grapevine.ordering.restaurants.Variants;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Checks the choices of one basket line against the options of its dish, and adds up the prices of
 * the valid ones. Each instance of the check can be used only once.
 *
 * <p>In a meal deal, the id {@code 2/olives} is the choice {@code olives} for the part at index 2
 * of the line's choices. So each portion of a part has its own choices, and its own check.
 */
final class ChoiceCheck {
  private final Menu.Item item;
  private final String pointer;
  private final Translator translator;
  private final List<QuoteIssue> issues;
  private final List<Selection> valid = new ArrayList<>();

  /** With null in place of those that belong to another check, so that pointers hold. */
  private List<String> choiceIds;

  /** Null if no variant is chosen. */
  private String variantName;

  /** As the dish has them with the chosen variant. */
  private List<Menu.Option> options;

  /** Most lines have no choices, so this is made when it is needed. */
  private SelectionLabels labels;

  /** The name under which a meal deal offers the dish; null outside a deal. */
  private String partName;

  ChoiceCheck(Menu.Item item, String pointer, Translator translator, List<QuoteIssue> issues) {
    this.item = item;
    this.pointer = pointer;
    this.translator = translator;
    this.issues = issues;
  }

  /** Checks all choices but the parts' own. */
  void check(List<String> sent) {
    List<String> own = new ArrayList<>(sent);
    own.replaceAll(id -> id.indexOf('/') >= 0 && isOfPart(id, sent) ? null : id);
    checkOwn(own);
  }

  /** Checks the choices of the part at this index, which the deal offers under this name. */
  ChoiceCheck checkPart(Menu.Item dish, String name, List<String> sent, int index) {
    String prefix = MealDeals.prefix(index);
    List<String> own = new ArrayList<>(sent);
    own.replaceAll(id -> id.startsWith(prefix) ? id.substring(prefix.length()) : null);
    ChoiceCheck part = new ChoiceCheck(dish, pointer, translator, issues);
    part.partName = name;
    part.checkOwn(own);
    return part;
  }

  private boolean isOfPart(String id, List<String> sent) {
    return IntStream.range(0, sent.size())
        .anyMatch(i -> id.startsWith(MealDeals.prefix(i)) && isDish(sent.get(i)));
  }

  private void checkOwn(List<String> own) {
    choiceIds = own;
    variantName =
        Variants.of(item.options()).stream()
            .filter(it -> choiceIds.contains(it.id()))
            .map(MenuChoice::name)
            .findFirst()
            .orElse(null);
    options = Variants.optionsFor(item.options(), variantName);
    Map<String, Integer> unmatched = count();
    for (Menu.Option option : options) {
      checkOption(option, unmatched);
    }
    for (int i = 0; i < choiceIds.size(); i++) {
      if (unmatched.remove(choiceIds.get(i)) != null) {
        issues.add(
            new QuoteIssue(Code.CHOICE_UNKNOWN, pointer + "/" + i, whyNot(choiceIds.get(i))));
      }
    }
    valid.stream().filter(it -> it.choice().soldOut() != null).forEach(this::reportSoldOut);
  }

  void reportSoldOut(Selection selection) {
    String at = pointer + "/" + choiceIds.indexOf(selection.id());
    String name = selection.choice().name();
    String detail = translator.text("{{dish}} is sold out", Map.of("dish", name));
    issues.add(new QuoteIssue(Code.CHOICE_SOLD_OUT, at, detail));
  }

  Region region() {
    return translator.region();
  }

  /** In the order of the menu, not of the request. Within an option, the halves come last. */
  List<Selection> selections() {
    return List.copyOf(valid);
  }

  List<MenuChoice> chosen() {
    return valid.stream().map(Selection::choice).toList();
  }

  List<String> names() {
    return valid.stream().map(selection -> selection.choice().name()).toList();
  }

  String label(Selection selection) {
    return labels().of(selection);
  }

  SelectionLabels labels() {
    if (labels == null) {
      labels = new SelectionLabels(options, translator.region());
    }
    return labels;
  }

  /** Null if no variant is chosen. */
  String variantName() {
    return variantName;
  }

  long pence() {
    return Money.sum(valid.stream().mapToLong(Selection::pence).toArray());
  }

  private boolean isDish(String choiceId) {
    return find(choiceId, (option, choice) -> choice.dish() != null).isPresent();
  }

  private Optional<MenuChoice> find(String choiceId, BiPredicate<Menu.Option, MenuChoice> test) {
    return item.options().stream()
        .flatMap(
            option ->
                option.choices().stream()
                    .filter(choice -> choice.id().equals(choiceId) && test.test(option, choice)))
        .findFirst();
  }

  /** How often each id counts. A choice that cannot be repeated counts once, on one side. */
  private Map<String, Integer> count() {
    Map<String, Integer> counts = new HashMap<>();
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < choiceIds.size(); i++) {
      if (choiceIds.get(i) == null) {
        continue;
      }
      String id = Side.choiceId(choiceIds.get(i));
      if (seen.add(id) || find(id, Menu.Option::mayRepeat).isPresent()) {
        counts.merge(choiceIds.get(i), 1, Integer::sum);
      } else {
        String detail = translator.text("each choice can be selected only once");
        issues.add(new QuoteIssue(Code.CHOICE_REPEATED, pointer + "/" + i, detail));
      }
    }
    return counts;
  }

  private void checkOption(Menu.Option option, Map<String, Integer> unmatched) {
    List<Selection> found = new ArrayList<>();
    for (MenuChoice choice : option.choices()) {
      for (Side side : Side.allowedFor(choice)) {
        Integer times = unmatched.remove(side.idOf(choice));
        if (times != null && choice.dish() == null) {
          found.add(new Selection(option, choice, side, times));
        } else if (times != null) {
          found.addAll(Collections.nCopies(times, new Selection(option, choice, side, 1)));
        }
      }
    }
    found.sort(Comparator.comparing(Selection::side));
    valid.addAll(option.free() == null ? found : FreeChoices.among(found, option.free()));
    option.choices().forEach(choice -> checkLimit(choice, found));
    int count = found.stream().mapToInt(Selection::quantity).sum();
    if (count < option.min()) {
      String detail =
          translator.text(
              "{{option}}: choose at least {{min}}",
              Map.of("option", nameOf(option.name()), "min", option.min()));
      issues.add(new QuoteIssue(Code.CHOICES_TOO_FEW, pointer, detail));
    }
    if (count > option.max()) {
      String detail =
          translator.text(
              "{{option}}: choose at most {{max}}",
              Map.of("option", nameOf(option.name()), "max", option.max()));
      issues.add(new QuoteIssue(Code.CHOICES_TOO_MANY, pointer, detail));
    }
  }

  private void checkLimit(MenuChoice choice, List<Selection> found) {
    if (choice.max() != null && Selection.timesOf(choice, found) > choice.max()) {
      String detail =
          translator.text(
              "{{option}}: choose at most {{max}}",
              Map.of("option", nameOf(choice.name()), "max", choice.max()));
      issues.add(new QuoteIssue(Code.CHOICES_TOO_MANY, pointer, detail));
    }
  }

  private String whyNot(String sent) {
    MenuChoice known = find(Side.choiceId(sent), (option, choice) -> true).orElse(null);
    if (known == null) {
      return translator.text("not a choice of {{dish}}", Map.of("dish", item.name()));
    }
    return Side.allowedFor(known).stream().noneMatch(side -> side.idOf(known).equals(sent))
        ? translator.text("{{choice}} cannot go on one half", Map.of("choice", known.name()))
        : translator.text(
            "{{choice}} is not available with {{variant}}",
            Map.of("choice", known.name(), "variant", variantName));
  }

  private String nameOf(String name) {
    return partName == null
        ? name
        : translator.text("{{option}} for {{dish}}", Map.of("option", name, "dish", partName));
  }
}
