package grapevine.client.command;

import grapevine.ordering.orders.BasketLine;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses {@code ID[:QTY[:CHOICE,...]]}. The quantity is the first part that is all digits, so an id
 * may contain colons. The front end checks whether the quantity is allowed.
 */
final class ItemArgument {
  private static final Pattern FORM =
      Pattern.compile("(?<id>.+?)(:(?<quantity>-?\\d{1,9})(:(?<choices>[^:]*))?)?");

  private ItemArgument() {}

  static BasketLine parse(String text) {
    Matcher form = FORM.matcher(text);
    if (text.isBlank() || text.startsWith(":") || text.endsWith(":") || !form.matches()) {
      throw new UsageException("--item '" + text + "' must look like ID[:QTY[:CHOICE,CHOICE...]]");
    }
    String quantity = form.group("quantity");
    String choices = form.group("choices");
    return new BasketLine(
        form.group("id"),
        quantity == null ? 1 : Integer.parseInt(quantity),
        choices == null ? List.of() : List.of(choices.split(",")));
  }
}
