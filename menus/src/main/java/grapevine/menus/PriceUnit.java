package grapevine.menus;

/**
 * The unit of whole numbers in a price column: pounds or pence. If the file does not specify it,
 * the owner must: 145 may be a Chelsea bun in pence or a banquet in pounds.
 */
public enum PriceUnit {
  UNKNOWN,
  POUNDS,
  PENCE
}
