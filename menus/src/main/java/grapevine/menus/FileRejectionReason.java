package grapevine.menus;

/** The reason why a whole menu file was rejected. */
public enum FileRejectionReason {
  /** Whole numbers only, and nothing says their unit. {@link PriceUnit} answers the question. */
  PRICES_AMBIGUOUS,
  /** Dishes, but no prices. */
  NO_PRICE_COLUMN,
  /** Either of two columns may hold the dishes' names. The owner must choose one. */
  NAME_COLUMN_UNCLEAR,
  /** A guessed column may hold no prices, or a second one may. The owner must choose one. */
  PRICE_COLUMN_UNCLEAR,
  /** Nothing that could be a dish, or a form that we do not know. */
  NOT_A_MENU,
  /**
   * The text is neither Unicode, Western European nor in the region's own encoding, so its letters
   * are unknown. Saved as UTF-8, it can be read.
   */
  ENCODING_UNKNOWN,
  /** More bytes, rows, text or choices than any menu has, packed or unpacked. */
  TOO_LARGE,
  TOO_MANY_DISHES,
  /** No dish has a price in the region's currency, and some have one in another currency. */
  OTHER_CURRENCY,
  /** No dish has a price that includes tax, and some have one that is marked as without. */
  PRICES_WITHOUT_TAX,
  /** The shop adds tax, no dish has a price before tax, and some have one with tax. */
  PRICES_WITH_TAX,
  /** The owner chose a sheet that the file does not have. */
  NO_SUCH_SHEET,
  /** The owner chose a column that the file does not have, or one column for two uses. */
  NO_SUCH_COLUMN
}
