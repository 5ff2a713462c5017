package grapevine.menus;

import grapevine.menus.ImportReport.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Joins the groups that a file lists for each size of a dish, such as "Toppings (Small)" and
 * "Toppings (Large)", into one option that is priced by size. A choice or a group that some sizes
 * lack is kept for the others.
 */
@NullMarked
final class SizeGroups {
  /** A word, or all that stands in one pair of brackets. */
  private static final Pattern WORD = Pattern.compile("\\([^()]*+\\)|[^\\s(]++");

  private final Set<String> sizes = new LinkedHashSet<>();

  /** For each option of the dish: the file's group for each size that has one. */
  private final List<Map<String, ImportedOption>> options = new ArrayList<>();

  private final IdentityHashMap<ImportedOption, Set<String>> choiceKeys = new IdentityHashMap<>();
  private final ImportCollector findings;

  SizeGroups(ImportCollector findings) {
    this.findings = findings;
  }

  /** Groups are often named after another word for their size, so their names need not match. */
  void add(String size, List<ImportedOption> groups) {
    sizes.add(size);
    for (ImportedOption group : groups) {
      choiceKeys.put(group, group.choicesByKey().keySet());
      List<String> words = words(group.name());
      options.stream()
          .filter(bySize -> !bySize.containsKey(size) && fits(first(bySize), group))
          .max(Comparator.comparingLong(bySize -> shared(words, words(first(bySize).name()))))
          .orElseGet(this::newOption)
          .put(size, group);
    }
  }

  List<ImportedOption> merged(@Nullable String dish) {
    return options.stream().map(bySize -> merged(bySize, dish)).toList();
  }

  private Map<String, ImportedOption> newOption() {
    Map<String, ImportedOption> bySize = new LinkedHashMap<>();
    options.add(bySize);
    ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, options.size());
    return bySize;
  }

  private boolean fits(ImportedOption one, ImportedOption other) {
    return one.min() == other.min()
        && limit(one) == limit(other)
        && Objects.equals(one.repeatable(), other.repeatable())
        && HalfGroups.Side.in(one.name()) == HalfGroups.Side.in(other.name())
        && hasHalves(one) == hasHalves(other)
        && !Collections.disjoint(choiceKeys.get(one), choiceKeys.get(other));
  }

  private ImportedOption merged(Map<String, ImportedOption> bySize, @Nullable String dish) {
    Map<String, Map<String, ImportedChoice>> byChoice = new LinkedHashMap<>();
    bySize.forEach(
        (size, group) ->
            group
                .choicesByKey()
                .forEach(
                    (key, choice) ->
                        byChoice
                            .computeIfAbsent(key, any -> new LinkedHashMap<>())
                            .put(size, choice)));
    findings.countPrices((long) byChoice.size() * sizes.size());
    ImportedOption group = first(bySize);
    return ImportedOptionFactory.of(
        name(bySize.values()),
        group.min(),
        limit(group),
        group.repeatable() != null,
        byChoice.values().stream().map(choices -> choice(choices, dish)).toList(),
        findings.translator);
  }

  private ImportedChoice choice(Map<String, ImportedChoice> bySize, @Nullable String dish) {
    ImportedChoice first = first(bySize);
    Collection<ImportedChoice> all = bySize.values();
    long halves = all.stream().filter(SizeGroups::hasHalf).count();
    if (halves > 0 && halves < all.size()) {
      findings.unused(
          Kind.OPTION,
          findings.text("{{choice}} on one half of {{dish}}", first.name(), dish),
          null);
    }
    Function<ImportedChoice, Integer> halfPence = it -> it.rules().halfPrice().pricePence();
    ImportedChoice.Rules rules =
        new ImportedChoice.Rules(
            all.stream().allMatch(it -> it.rulesOrNone().preselected() != null),
            sizes.stream().filter(size -> !bySize.containsKey(size)).toList(),
            halves < all.size()
                ? null
                : new ImportedChoice.HalfPrice(halfPence.apply(first), prices(bySize, halfPence)));
    return new ImportedChoice(
            first.name(),
            first.pricePence(),
            null,
            null,
            null,
            null,
            prices(bySize, ImportedChoice::pricePence),
            null)
        .with(rules)
        .withKitchenName(kitchenName(all))
        .soldOutIf(all.stream().anyMatch(it -> it.soldOut() != null));
  }

  /** A choice has one kitchen name. "Ham S" on the ticket of a large pizza would mislead. */
  private @Nullable String kitchenName(Collection<ImportedChoice> ofSizes) {
    List<String> names =
        ofSizes.stream()
            .map(ImportedChoice::kitchenName)
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    if (names.size() > 1) {
      findings.unused(
          Kind.VALUE,
          findings.text("Kitchen names that differ by size: {{names}}", String.join(", ", names)),
          null);
    }
    return names.size() == 1 ? names.get(0) : null;
  }

  /** Null if all sizes have the same price. */
  private static @Nullable Map<String, Integer> prices(
      Map<String, ImportedChoice> bySize, Function<ImportedChoice, Integer> pence) {
    Map<String, Integer> prices = new LinkedHashMap<>();
    bySize.forEach((size, choice) -> prices.put(size, pence.apply(choice)));
    return Set.copyOf(prices.values()).size() > 1 ? prices : null;
  }

  /** What the names have in common: "Toppings" for "Toppings (Small)" and "Toppings - 14 inch". */
  private static String name(Collection<ImportedOption> groups) {
    String first = groups.iterator().next().name();
    if (groups.stream().allMatch(group -> group.name().equals(first))) {
      return first;
    }
    String common =
        words(first).stream()
            .filter(
                word -> groups.stream().allMatch(it -> shared(List.of(word), words(it.name())) > 0))
            .collect(Collectors.joining(" "));
    String tidy = ImportedOptionFactory.tidied(common.replaceAll("(?i) (for|inch|cm)\\b", ""));
    return tidy.isEmpty() ? first : tidy;
  }

  private static List<String> words(String name) {
    return WORD.matcher(MenuTextCleaner.shown(name)).results().map(MatchResult::group).toList();
  }

  private static long shared(List<String> words, List<String> others) {
    return words.stream().filter(word -> others.stream().anyMatch(word::equalsIgnoreCase)).count();
  }

  /** 0 if there is none. */
  private static int limit(ImportedOption option) {
    return option.hasNoLimit() ? 0 : option.max();
  }

  private static boolean hasHalves(ImportedOption option) {
    return option.choices().stream().anyMatch(SizeGroups::hasHalf);
  }

  private static boolean hasHalf(ImportedChoice choice) {
    return choice.rulesOrNone().halfPrice() != null;
  }

  private static <T> T first(Map<String, T> bySize) {
    return bySize.values().iterator().next();
  }
}
