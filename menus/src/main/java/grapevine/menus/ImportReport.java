package grapevine.menus;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * Reports how a menu file was read, and which of its content was not imported. Skipped dish rows
 * are reported separately, as {@link SkippedRow}.
 *
 * @param form the program that exported the file; null for a hand-made list
 * @param sheet the one of {@code sheets} that was read; null unless the file is a spreadsheet
 * @param moreUnused the number of entries that did not fit into {@code unused}
 * @param notes sentences that tell the owner what the import did unasked
 */
public record ImportReport(
    String form,
    String sheet,
    List<String> sheets,
    List<Column> columns,
    List<UnusedContent> unused,
    int moreUnused,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notes) {
  /**
   * A column of a table, or a field of a plain list in JSON.
   *
   * @param number from 1
   * @param example its first filled cell
   * @param use null if it was not used
   * @param guessed whether its name leaves the use in doubt
   */
  public record Column(
      int number, String letter, String name, String example, ColumnRole use, boolean guessed) {}

  /**
   * A part of a menu file that the import ignored.
   *
   * @param row the spreadsheet row number, or null
   */
  public record UnusedContent(Kind kind, String name, Integer row) {}

  /** The kinds of content that a menu import can ignore. */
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
