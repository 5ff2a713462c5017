package grapevine.menus;

import java.util.List;

/**
 * How a file was read, and what it has that the menu will not have, besides the rows that are
 * {@link Left}.
 *
 * @param form whose export it is; null for a list made by hand
 * @param sheet the one of {@code sheets} that was read; null unless the file is a spreadsheet
 * @param moreUnused how many did not fit into {@code unused}
 */
public record Reading(
    String form,
    String sheet,
    List<String> sheets,
    List<Column> columns,
    List<Unused> unused,
    int moreUnused) {
  /**
   * A column of a table, or a field of a plain list in JSON.
   *
   * @param number from 1
   * @param example its first filled cell
   * @param use null if it was not used
   * @param guessed whether its name leaves the use in doubt
   */
  public record Column(
      int number, String letter, String name, String example, Use use, boolean guessed) {}

  /**
   * Something in the file that was passed over.
   *
   * @param row as a spreadsheet numbers it, or null
   */
  public record Unused(Kind kind, String name, Integer row) {}

  /** What was passed over. */
  public enum Kind {
    SHEET,
    COLUMN,
    EMPTY_COLUMN,
    /** A modifier set, or one of its choices. */
    OPTION,
    /** A part of JSON or of a web page. */
    PART,
    ROW,
    /** What a cell says, in a column that was used. */
    VALUE
  }
}
