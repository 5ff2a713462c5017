package grapevine.menus;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A price with its size before it, such as "L $13.75". Only a known size counts, because "from
 * $8.25" and "2 for $5" have the same form.
 *
 * @param amount as written
 */
@NullMarked
record SizedPrice(String size, String amount) {
  private static final Pattern BETWEEN_PRICES =
      Pattern.compile("[/|;\\n]|, |(?<=[0-9][.,][0-9]{2}) (?=\\p{L})");
  private static final Pattern AFTER_SIZE = Pattern.compile(" ?[:=] ?| [-–] | ");
  private static final int CELL_CHARS_MAX = 120;

  /** Empty unless the whole cell consists of such prices. */
  static List<SizedPrice> allIn(String cell, Currencies currencies) {
    if (cell.length() > CELL_CHARS_MAX || ParsedPrice.read(cell, currencies).value() != null) {
      return List.of();
    }
    List<SizedPrice> all = new ArrayList<>();
    for (String part : BETWEEN_PRICES.split(cell, -1)) {
      String text = MenuTextCleaner.plain(part);
      if (text != null) {
        SizedPrice price = read(text, currencies);
        if (price == null) {
          return List.of();
        }
        all.add(price);
      }
    }
    return all;
  }

  /** "Large +2.00" is a supplement, and no price. */
  private static @Nullable SizedPrice read(String text, Currencies currencies) {
    for (Matcher gap = AFTER_SIZE.matcher(text); gap.find(); ) {
      SizedPrice price = new SizedPrice(text.substring(0, gap.start()), text.substring(gap.end()));
      if (!PriceColumnName.isSize(price.size, currencies)) {
        continue;
      }
      ParsedPrice amount = ParsedPrice.read(price.amount, currencies);
      if (amount.isMoney() && amount.currency() == null && !text.contains("+")) {
        return price;
      }
    }
    return null;
  }
}
