package grapevine.menus;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses the name of a price column, such as "Price (€)", "Large price" or "12oz". */
final class PriceColumnName {
  /** Sizes, and fillers that change nothing about a price. */
  private static final MenuWords WORDS = MenuWords.besidePrice();

  /**
   * A column of prices in a menu table.
   *
   * @param size the size in the column's name, such as "Large", or null
   * @param unit the unit that the column's name gives to bare numbers
   * @param saysPrice false if the column's name is only a size
   */
  record PriceColumn(int column, String size, PriceUnit unit, boolean saysPrice) {}

  private PriceColumnName() {}

  /** Null when the name is not that of a column of prices. */
  static PriceColumn read(int column, ColumnName whole, Currencies currencies) {
    ColumnName name = whole.isWithoutTax() ? whole.withoutTaxMark() : whole;
    PriceUnit unit = PriceUnit.UNKNOWN;
    boolean isPrice = false;
    List<String> size = new ArrayList<>();
    for (String word : parted(name.words(), currencies)) {
      if (word.equals("price") || word.equals("prices") || currencies.named(word) != null) {
        isPrice = true;
      } else if (currencies.isOwn(word)) {
        unit = PriceUnit.POUNDS;
      } else if (currencies.isMinorUnit(word)) {
        unit = PriceUnit.PENCE;
      } else if (WORDS.means(word, "size") || startsWithDigit(word)) {
        size.add(word);
      } else if (!WORDS.means(word, "filler")
          && !(WORDS.means(word, "ofTax") && whole.isWithTax())) {
        return null; // "Cost price", "Price on request", "Net sales (€)"
      }
    }
    isPrice |= unit != PriceUnit.UNKNOWN;
    return isPrice || !size.isEmpty()
        ? new PriceColumn(column, asWritten(size, name.written()), unit, isPrice)
        : null;
  }

  /** Whether a cell names a size, such as "LARGE" or "12 inch", and is no amount of money. */
  static boolean isSize(String cell, Currencies currencies) {
    PriceColumn read = read(0, ColumnName.of(MenuTextCleaner.plain(cell)), currencies);
    return read != null
        && !read.saysPrice()
        && !ParsedPrice.read(cell, currencies).isNumber()
        && !cell.matches("(?s).*\\d[.,]\\d\\d.*");
  }

  /** "UNITPRICE" and "priceeur" have nothing that shows where their words end. */
  private static List<String> parted(List<String> words, Currencies currencies) {
    List<String> parted = new ArrayList<>();
    for (String word : words) {
      int at = word.equals("prices") ? -1 : word.indexOf("price");
      if (at < 0) {
        parted.add(word);
        continue;
      }
      String rest = word.substring(at + 5);
      String unit = rest.replaceFirst("^in", "");
      boolean isUnit = currencies.isOwn(unit) || currencies.isMinorUnit(unit);
      parted.addAll(List.of(word.substring(0, at), "price", isUnit ? unit : rest));
    }
    parted.removeIf(String::isEmpty);
    return parted;
  }

  /** From the first word of the size to its last, with the file's capitals and signs, as in 12". */
  private static String asWritten(List<String> size, String written) {
    if (size.isEmpty()) {
      return null;
    }
    String words = size.stream().map(Pattern::quote).collect(Collectors.joining("\\W{0,3}"));
    Matcher found =
        Pattern.compile("(?iu)(?:(?<!\\p{L})|(?<=price))" + words + "[\"”″]?").matcher(written);
    return found.find() ? found.group() : String.join(" ", size);
  }

  private static boolean startsWithDigit(String word) {
    return !word.isEmpty() && Character.isDigit(word.charAt(0)) && word.length() <= 6;
  }
}
