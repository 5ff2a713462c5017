package grapevine.client.ticket;

/**
 * The supported paper widths of thermal printers.
 */
public enum Paper {
  MM_58(32),

  /** Some printers have 48 columns on it. 42 fit both kinds. */
  MM_80(42);

  final int columns;

  Paper(int columns) {
    this.columns = columns;
  }
}
