package grapevine.ordering.erasure;

import java.util.List;

/**
 * One page of a personal data export. An item can appear twice in an export, because a row can be
 * found in two ways.
 *
 * @param next null on the last page
 */
public record PersonalDataPage(List<Item> items, Cursor next) {
  public PersonalDataPage {
    items = List.copyOf(items);
  }

  /** The parts of an export. All but the account are lists. */
  public enum Part {
    ACCOUNT("account"),
    NAMES("names"),
    ORDERS("orders"),
    DELIVERIES("deliveries"),
    MESSAGES("messages"),
    NOTICES("notices"),
    REVIEWS("reviews"),
    REVIEW_ANSWERS("reviewAnswers"),
    FAVOURITES("favourites"),
    EMAILS("emails"),
    DEVICES("devices"),
    ADDRESSES("addresses"),
    MAILS("mails"),
    CONSENTS("consents");

    private final String field;

    Part(String field) {
      this.field = field;
    }

    /** Its name in the API. */
    public String field() {
      return field;
    }
  }

  /**
   * @param id unique in its part
   * @param json as the client gets it
   */
  public record Item(Part part, String id, String json) {}

  /**
   * The position at which the next page of an export starts.
   *
   * @param list the number of a {@link RowPager}
   * @param after a cursor in that list; null for its start
   * @param orderId the order in whose messages the page has ended; else null
   * @param afterMessage a cursor in those messages
   */
  public record Cursor(int list, String after, String orderId, String afterMessage) {
    static final Cursor START = new Cursor(0, null, null, null);
  }
}
