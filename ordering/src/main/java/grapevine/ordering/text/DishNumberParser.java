package grapevine.ordering.text;

import grapevine.ordering.Bounds;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads a dish's number, such as "18", "18a" or "S1", as people type it and menus print it. */
@NullMarked
public final class DishNumberParser {
  /** "No" counts only before a stop, a space or a digit, so that "NOR1" stays as it is. */
  private static final Pattern AROUND =
      Pattern.compile("(?iu)^\\(?(#|n°|(no|nr|n[uú]m|number)(?=[.: #\\d]))?[.: #]*|[.:)、。 ]+$");

  private static final Pattern NUMBER =
      Pattern.compile("[\\p{L}\\p{M}\\d]+([./-][\\p{L}\\p{M}\\d]+)*");

  /** "18 a" is one number, but "18 19" is not. */
  private static final Pattern GAP = Pattern.compile("(?<=\\d) (?=\\p{L})|(?<=\\p{L}) (?=\\d)");

  private DishNumberParser() {}

  /** Empty if the text is no number. Letters keep their case, which does not tell numbers apart. */
  public static Optional<String> parse(String typed) {
    StringBuilder text = new StringBuilder();
    TextCleaner.narrow(typed)
        .codePoints()
        .map(c -> Character.isDigit(c) ? '0' + Character.digit(c, 10) : c)
        .forEach(text::appendCodePoint);
    return Optional.of(GAP.matcher(AROUND.matcher(text).replaceAll("")).replaceAll(""))
        .filter(number -> TextCleaner.length(number) <= Bounds.DISH_NUMBER_CHARS)
        .filter(number -> NUMBER.matcher(number).matches());
  }
}
