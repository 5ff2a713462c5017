package grapevine.ordering.answer;

import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import java.util.Optional;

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
  public ListCursor decode(String text) throws Refused {
    if (text == null) {
      return ListCursor.START;
    }
    Optional<ListCursor> cursor =
        text.isEmpty() || text.charAt(0) != letter
            ? Optional.empty()
            : ListCursor.decode(text.substring(1));
    return cursor.orElseThrow(Refused::new);
  }

  /** The text is not a cursor of this list. */
  public static final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    Refused() {
      super(null, null, false, false);
    }
  }
}
