package grapevine.client.dialogue;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A dish and its quantity, as people type them: {@code 3 2}, {@code toastie x2}, {@code 2x toastie}
 * or {@code two carrot cakes}.
 *
 * @param quantity in digits, and not checked against a limit; empty if none was typed
 */
@NullMarked
record TypedDish(ListSelection dish, String quantity) {
  private static final List<String> NUMBERS =
      List.of("one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten");
  private static final String NUMBER = "\\d{1,6}|an?|" + String.join("|", NUMBERS);
  private static final String TIMES = "[x*\u00d7]";
  private static final Pattern ALONE = pattern("(?:%2$s ?)?(%1$s)(?: ?%2$s)?");

  /** In this order, so that {@code 3 2} is dish 3, but {@code 3 x 2} is three of dish 2. */
  private static final List<Pattern> FORMS =
      List.of(
          pattern("(?<quantity>%1$s) ?%2$s (?<dish>.+)"),
          pattern("(?<dish>.+?) (?:%2$s ?)?(?<quantity>%1$s)%2$s?"),
          pattern("(?<quantity>%1$s) (?<dish>.+)"),
          pattern("(?<quantity>%1$s)%2$s(?<dish>.+)"));

  static TypedDish of(String typed, List<String> names) {
    // A name can have a number in it, as in "Four cheese pizza".
    TypedDish best = new TypedDish(ListSelection.of(typed, names), "");
    for (Pattern form : FORMS) {
      Matcher parts = form.matcher(typed);
      if (best.dish.index().isEmpty() && parts.matches()) {
        ListSelection dish = ListSelection.of(parts.group("dish").strip(), names);
        if (dish.index().isPresent() || best.dish.candidates().isEmpty()) {
          best = new TypedDish(dish, digits(parts.group("quantity")));
        }
      }
    }
    return best;
  }

  /** Turns a quantity such as {@code two} or {@code 2x} into digits. Other text stays as it is. */
  static String digits(String typed) {
    Matcher quantity = ALONE.matcher(typed);
    if (!quantity.matches()) {
      return typed;
    }
    String number = quantity.group(1).toLowerCase(Locale.ROOT);
    return Character.isDigit(number.charAt(0))
        ? number
        : String.valueOf(Math.max(1, NUMBERS.indexOf(number) + 1));
  }

  private static Pattern pattern(String form) {
    return Pattern.compile(form.formatted(NUMBER, TIMES), Pattern.CASE_INSENSITIVE);
  }
}
