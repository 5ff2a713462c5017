package grapevine.client.ticket;

/** The rolls of thermal printers. */
public enum Paper {
  MM_58(32),

  /** Some printers have 48 columns on it. 42 fit both kinds. */
  MM_80(42);

  final int columns;

  Paper(int columns) {
    this.columns = columns;
  }
}
