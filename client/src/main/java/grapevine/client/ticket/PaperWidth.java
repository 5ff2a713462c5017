package grapevine.client.ticket;

/** The supported paper widths of thermal printers. */
public enum PaperWidth {
  MM_58(32),

  /** Some printers have 48 columns on it. 42 fit both kinds. */
  MM_80(42);

  final int columns;

  PaperWidth(int columns) {
    this.columns = columns;
  }
}
