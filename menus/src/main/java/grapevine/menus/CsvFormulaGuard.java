package grapevine.menus;

/**
 * Prevents spreadsheet programs from running a CSV cell as a formula, by prefixing an apostrophe,
 * as OWASP recommends and WooCommerce's export does. Text that already looks escaped gets a second
 * apostrophe, so that {@link #undone} always returns the original text.
 */
final class CsvFormulaGuard {
  private static final String STARTS = "=+-@\t\r\n＝＋－＠";

  private CsvFormulaGuard() {}

  static String guarded(String cell) {
    return isDangerousBehindApostrophes(cell) ? "'" + cell : cell;
  }

  static String undone(String cell) {
    return cell.startsWith("'") && isDangerousBehindApostrophes(cell) ? cell.substring(1) : cell;
  }

  private static boolean isDangerousBehindApostrophes(String cell) {
    int i = 0;
    while (i < cell.length() && cell.charAt(i) == '\'') {
      i++;
    }
    return i < cell.length() && STARTS.indexOf(cell.charAt(i)) >= 0;
  }
}
