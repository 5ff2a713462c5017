package grapevine.menus;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;

/**
 * A row that did not become a dish.
 *
 * @param row as a spreadsheet numbers it; null for JSON and web pages
 * @param name null when the file has none
 * @param currency that of the price, if it is unclear because it is not in pounds; else null
 */
public record Left(
    Integer row, String name, Reason reason, @JsonInclude(Include.NON_NULL) String currency) {

  /** The first that fits is given. */
  public enum Reason {
    /** The file marks it as something else, such as a gift card, or it is a closing note. */
    NOT_A_DISH,
    NAME_MISSING,
    PRICE_MISSING,
    /** Two amounts, one that can be read in two ways, or one in another currency. */
    PRICE_UNCLEAR
  }
}
