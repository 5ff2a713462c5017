package grapevine.ordering;

import java.util.List;

/**
 * Reads many watched things from one state. An order is sent only if the front end does not have
 * its version, and only once, in however many lists it stands.
 */
public record ReadWatched(List<Asked> asked, long atMillis)
    implements Query.OfWork<Answer.FoundWatched> {
  /** The feature level from which on replica managers answer this. */
  public static final int LEVEL = 6;

  public ReadWatched {
    asked = List.copyOf(asked);
  }

  /**
   * @param known the versions of the orders that the front end has
   */
  public record Asked(Watched thing, List<Long> known) {
    public Asked {
      known = List.copyOf(known);
    }
  }
}
