package grapevine.ordering.state;


/** The kinds of lists, each with its own cursors. The first letter of a cursor shows its kind. */
public enum PageCursor {
  NOTICES('n'),
  THREAD('t'),
  INBOX('i'),
  REVIEWS('r');

  private final char letter;

  PageCursor(char letter) {
    this.letter = letter;
  }

  /** The cursor with which the list continues after this row. */
  public String after(OperationRow row) {
    return letter + ListCursor.at(row).encode();
  }

  /**
   * @param text null for the first page
   */
  public ListCursor decode(String text) {
    if (text == null) {
      return ListCursor.START;
    }
    if (text.isEmpty() || text.charAt(0) != letter) {
      throw new ListCursor.Refused();
    }
    return ListCursor.decode(text.substring(1));
  }
}
