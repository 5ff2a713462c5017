package grapevine.ordering.takings;

import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Viewer;

/**
 * Reads a restaurant's takings for a range of days, for its owner and for operators.
 *
 * @param from the first {@link BusinessDay}, such as 2026-12-24
 * @param atMillis now, because only past days are remembered
 */
public record GetTakings(String restaurantId, Viewer viewer, String from, int days, long atMillis)
    implements Query<GetTakings.FoundTakings> {

  /** More would keep a reader from other queries for too long. */
  public static final int DAYS_MAX = 31;

  public GetTakings {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.present("viewer", viewer);
    Bounds.required("from", from, Bounds.NAME_CHARS);
    Bounds.number("days", days, 1, DAYS_MAX);
  }

  public record FoundTakings(Takings takings) implements Answer {}
}
