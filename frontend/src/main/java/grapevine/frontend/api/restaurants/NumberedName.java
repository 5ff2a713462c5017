package grapevine.frontend.api.restaurants;

import grapevine.menus.ImportedDish;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A dish's name that starts with a number, such as "18. Chicken Curry". "6 Wings" starts with one
 * too, so only a whole menu tells whether the numbers are those of its dishes.
 *
 * @param isMarked whether a sign sets the number apart, as in "18. Curry" and "#18 Curry"
 */
@NullMarked
record NumberedName(String number, String name, boolean isMarked) {
  private static final Pattern NUMBERED =
      Pattern.compile(
          "(?i)(#|n[or]\\.? ?|n[°º] ?)?([a-z]?[0-9]{1,3}[a-z]?)([.):、] +|[.)、](?=\\p{L})| [-–] (?![0-9])| )(.*\\p{L}.*)");

  /** What follows a number that belongs to the name: "7 Up", "3 in 1", "12 inch". */
  private static final Pattern COUNTED =
      Pattern.compile(
          "(?iU)(up|in [0-9]|for [0-9]|x|inch|zoll|cm|oz|g|ml|cl|l|pcs?|pieces?|stück|stuks|pièces|piezas)\\b.*");

  private static final int FEWEST_MARKED = 2;
  private static final int FEWEST_UNMARKED = 5;

  static Optional<NumberedName> in(String written) {
    Matcher parts = NUMBERED.matcher(written);
    if (!parts.matches()) {
      return Optional.empty();
    }
    boolean isMarked = parts.group(1) != null || !parts.group(3).isBlank();
    return !isMarked && COUNTED.matcher(parts.group(4)).matches()
        ? Optional.empty()
        : Optional.of(new NumberedName(parts.group(2), parts.group(4), isMarked));
  }

  /**
   * The dishes with their numbers split off, as far as that is safe: most names have a marked
   * number, or all have numbers that count up. Dishes must still differ in number and in name.
   */
  static List<ImportedDish> split(List<ImportedDish> dishes) {
    List<NumberedName> numbered = dishes.stream().flatMap(dish -> of(dish).stream()).toList();
    boolean splitsAll = numbered.size() == dishes.size() && countUp(numbered);
    List<NumberedName> safe = numbered.stream().filter(it -> splitsAll || it.isMarked).toList();
    List<ImportedDish> split =
        dishes.stream()
            .map(
                dish ->
                    of(dish)
                        .filter(it -> splitsAll || it.isMarked)
                        .map(
                            it ->
                                dish.named(it.name).withKitchenWords(it.number, dish.kitchenName()))
                        .orElse(dish))
            .toList();
    boolean isSafe =
        safe.size() >= FEWEST_MARKED
            && 2 * safe.size() > dishes.size()
            && safe.stream().map(it -> it.number.toLowerCase(Locale.ROOT)).distinct().count()
                == safe.size()
            && differentNames(split) == differentNames(dishes)
            // A meal deal finds its dishes by their names.
            && !DealParts.areIn(dishes);
    return isSafe ? split : dishes;
  }

  /** Empty for a dish of an export, which must come back unchanged, or with another number. */
  private static Optional<NumberedName> of(ImportedDish dish) {
    return in(dish.name())
        .filter(
            it ->
                dish.id() == null
                    && (dish.number() == null || dish.number().equalsIgnoreCase(it.number)));
  }

  /** "2 Samosas, 3 Bhajis, 6 Wings, 12 Ribs" rises too, but seldom by one. */
  private static boolean countUp(List<NumberedName> names) {
    List<Integer> numbers =
        names.stream().map(it -> Integer.valueOf(it.number.replaceAll("\\D", ""))).toList();
    long steps =
        IntStream.range(1, numbers.size())
            .filter(i -> numbers.get(i) == numbers.get(i - 1) + 1)
            .count();
    return numbers.size() >= FEWEST_UNMARKED && 3 * steps >= 2L * numbers.size();
  }

  private static long differentNames(List<ImportedDish> dishes) {
    return dishes.stream()
        .map(dish -> List.of(Objects.toString(dish.section(), ""), MenuMerge.key(dish.name())))
        .distinct()
        .count();
  }
}
