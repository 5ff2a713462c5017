package grapevine.menus;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses the name of a price column, such as "Price (£)", "Large price" or "12oz". */
final class PriceColumnName {
  private static final Set<String> PRICE =
      Set.of("price", "prices", "preis", "prix", "precio", "prezzo", "prijs", "cena");
  private static final Set<String> POUNDS = Set.of("£", "gbp", "pounds", "£gbp");
  private static final Set<String> PENCE = Set.of("pence", "pennies", "p");

  /** Words that change nothing about a price. */
  private static final Set<String> FILLERS =
      Set.of(
          "in",
          "inc",
          "incl",
          "including",
          "vat",
          "menu",
          "selling",
          "sale",
          "unit",
          "retail",
          "our",
          "each",
          "per",
          "portion",
          "item",
          "dish",
          "eat",
          "takeaway",
          "new",
          "current",
          "list",
          "amount",
          "value",
          "base",
          "gross");

  private static final Set<String> SIZES =
      Set.of(
          "small",
          "medium",
          "large",
          "regular",
          "standard",
          "mini",
          "half",
          "full",
          "whole",
          "single",
          "double",
          "triple",
          "pint",
          "glass",
          "bottle",
          "carafe",
          "can",
          "mug",
          "cup",
          "bowl",
          "slice",
          "kids",
          "child",
          "adult",
          "starter",
          "main",
          "sharing",
          "sm",
          "med",
          "lg",
          "reg",
          "s",
          "m",
          "l",
          "xl",
          "oz",
          "ml",
          "cl",
          "inch",
          "cm",
          "g",
          "kg",
          "litre",
          "pieces");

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
  static PriceColumn read(int column, ColumnName name) {
    PriceUnit unit = PriceUnit.UNKNOWN;
    boolean isPrice = false;
    List<String> size = new ArrayList<>();
    for (String word : parted(name.words())) {
      if (PRICE.contains(word) || Currencies.named(word) != null) {
        isPrice = true;
      } else if (POUNDS.contains(word)) {
        unit = PriceUnit.POUNDS;
      } else if (PENCE.contains(word)) {
        unit = PriceUnit.PENCE;
      } else if (SIZES.contains(word) || startsWithDigit(word)) {
        size.add(word);
      } else if (!FILLERS.contains(word)) {
        return null; // "Cost price", "Price on request", "Net sales (£)"
      }
    }
    isPrice |= unit != PriceUnit.UNKNOWN;
    return isPrice || !size.isEmpty()
        ? new PriceColumn(column, asWritten(size, name.written()), unit, isPrice)
        : null;
  }

  /** Whether a cell names a size, such as "LARGE" or "12 inch", and is no amount of money. */
  static boolean isSize(String cell) {
    PriceColumn read = read(0, ColumnName.of(MenuTextCleaner.plain(cell)));
    return read != null
        && !read.saysPrice()
        && !ParsedPrice.read(cell).isNumber()
        && !cell.matches("(?s).*\\d[.,]\\d\\d.*");
  }

  /** "UNITPRICE" and "pricegbp" have nothing that shows where their words end. */
  private static List<String> parted(List<String> words) {
    List<String> parted = new ArrayList<>();
    for (String word : words) {
      int at = word.equals("prices") ? -1 : word.indexOf("price");
      parted.addAll(
          at < 0
              ? List.of(word)
              : List.of(
                  word.substring(0, at),
                  "price",
                  word.substring(at + 5).replaceFirst("^in(?=pence|pounds|gbp)", "")));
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
        Pattern.compile("(?i)(?:(?<!\\p{L})|(?<=price))" + words + "[\"”″]?").matcher(written);
    return found.find() ? found.group() : String.join(" ", size);
  }

  private static boolean startsWithDigit(String word) {
    return !word.isEmpty() && Character.isDigit(word.charAt(0)) && word.length() <= 6;
  }
}
