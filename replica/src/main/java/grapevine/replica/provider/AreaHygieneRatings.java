package grapevine.replica.provider;

import grapevine.ordering.places.Tile;
import java.util.List;

/**
 * The hygiene ratings of restaurants and takeaways within a mile of a tile's centre.
 *
 * @param isTruncated whether there are more than were requested, further away
 */
public record AreaHygieneRatings(
    Tile tile, List<HygieneInspection> inspections, boolean isTruncated, long fetchedAtMillis) {
  public AreaHygieneRatings {
    inspections = List.copyOf(inspections);
  }
}
