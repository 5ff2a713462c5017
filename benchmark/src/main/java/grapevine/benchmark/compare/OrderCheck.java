package grapevine.benchmark.compare;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** How many of a system's counted orders were missing when {@code compare.sh} read them back. */
@NullMarked
record OrderCheck(String system, long confirmed, long missing) {
  static final String WORD = "checked ";

  /** Reads a line with the word "checked" and the fields above, separated by spaces. */
  static OrderCheck parse(String line) {
    String[] fields = line.split(" +", -1);
    return new OrderCheck(fields[1], Long.parseLong(fields[2]), Long.parseLong(fields[3]));
  }

  String text() {
    return missing == 0
        ? String.format(Locale.ROOT, "%s has all its %,d counted orders.", system, confirmed)
        : String.format(
            Locale.ROOT,
            "INVALID: %s lacks %,d of its %,d counted orders.",
            system,
            missing,
            confirmed);
  }
}
