package grapevine.menus;

import grapevine.common.region.Translator;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Other services have three groups of toppings: for the whole pizza, the left half and the right
 * half. They become one option with prices for a half, if that changes nothing that is sold.
 */
@NullMarked
final class HalfGroups {
  /** The part of a pizza that a group's name speaks of. */
  enum Side {
    WHOLE("whole|entire|ganze?|hele|entière|entera"),
    LEFT("left|links|linke|linker(helft)?|gauche|izquierda"),
    RIGHT("right|rechts|rechte|rechter(helft)?|droite|derecha");

    private static final String PART = "(half|side|pizza|hälfte|helft|moitié|mitad)";

    private final Pattern words;

    Side(String word) {
      words = Pattern.compile("(?iU)\\b(%s )?(%s)( %1$s)?\\b".formatted(PART, word));
    }

    static @Nullable Side in(String groupName) {
      for (Side side : values()) {
        if (side.words.matcher(groupName).find()) {
          return side;
        }
      }
      return null;
    }
  }

  private HalfGroups() {}

  static List<ImportedOption> merged(List<ImportedOption> options, Translator translator) {
    Map<String, Map<Side, ImportedOption>> byName = new LinkedHashMap<>();
    for (ImportedOption option : options) {
      Side side = Side.in(option.name());
      if (side != null) {
        byName
            .computeIfAbsent(
                MenuTextCleaner.key(nameWithout(side, option)), any -> new EnumMap<>(Side.class))
            .putIfAbsent(side, option);
      }
    }
    List<ImportedOption> merged = new ArrayList<>(options);
    for (Map<Side, ImportedOption> sides : byName.values()) {
      ImportedOption whole = sides.get(Side.WHOLE);
      ImportedOption left = sides.get(Side.LEFT);
      ImportedOption right = sides.get(Side.RIGHT);
      if (whole != null && left != null && right != null && agree(whole, left, right)) {
        merged.set(merged.indexOf(whole), withHalves(whole, left, translator));
        merged.remove(left);
        merged.remove(right);
      }
    }
    return merged;
  }

  /** A limit for each side cannot become one limit for all. */
  private static boolean agree(ImportedOption whole, ImportedOption left, ImportedOption right) {
    return List.of(whole, left, right).stream()
            .allMatch(
                it ->
                    it.min() == 0
                        && it.hasNoLimit()
                        && Objects.equals(it.repeatable(), whole.repeatable())
                        && it.free() == null
                        && it.choices().stream()
                            .allMatch(choice -> choice.part() == null && choice.max() == null))
        && prices(left).equals(prices(right))
        && whole.choicesByKey().keySet().containsAll(left.choicesByKey().keySet());
  }

  private static Map<String, Integer> prices(ImportedOption option) {
    Map<String, Integer> prices = new LinkedHashMap<>();
    option.choicesByKey().forEach((key, choice) -> prices.put(key, choice.pricePence()));
    return prices;
  }

  private static ImportedOption withHalves(
      ImportedOption whole, ImportedOption half, Translator translator) {
    Map<String, Integer> halfPrices = prices(half);
    List<ImportedChoice> choices = new ArrayList<>();
    whole
        .choicesByKey()
        .forEach(
            (key, choice) -> {
              Integer pence = halfPrices.get(key);
              choices.add(
                  pence == null
                      ? choice
                      : choice.with(
                          choice.rulesOrNone().with(new ImportedChoice.HalfPrice(pence, null))));
            });
    String name = nameWithout(Side.WHOLE, whole);
    return ImportedOptionFactory.of(
        name.isEmpty() ? translator.text("Toppings") : name,
        0,
        0,
        whole.repeatable() != null,
        choices,
        translator);
  }

  private static String nameWithout(Side side, ImportedOption option) {
    return ImportedOptionFactory.tidied(side.words.matcher(option.name()).replaceFirst(""));
  }
}
