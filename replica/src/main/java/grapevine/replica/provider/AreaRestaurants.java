package grapevine.replica.provider;

import grapevine.ordering.places.Tile;
import java.util.List;

/**
 * The restaurants that OpenStreetMap lists around one map tile.
 *
 * @param isTruncated whether there may be more restaurants than were requested; the missing ones
 *     are not necessarily the furthest
 */
public record AreaRestaurants(
    Tile tile, List<OsmRestaurant> restaurants, boolean isTruncated, long fetchedAtMillis) {

  public AreaRestaurants {
    restaurants = List.copyOf(restaurants);
  }
}
