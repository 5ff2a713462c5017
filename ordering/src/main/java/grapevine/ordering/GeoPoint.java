package grapevine.ordering;

import java.util.List;

/**
 * A place on Earth in degrees (WGS 84). Uses {@link StrictMath} only: plain {@code Math} may differ
 * in the last bit between machines, and replicas must agree on every distance.
 */
public record GeoPoint(double latitude, double longitude) {
  private static final double EARTH_RADIUS_METRES = 6_371_000;

  /** Throws unless this is a place on Earth. Null passes. */
  public static void requireOnEarth(String field, GeoPoint point) {
    if (point != null && !point.onEarth()) {
      throw new IllegalArgumentException(
          field + " must have a latitude from -90 to 90, and a longitude from -180 to 180");
    }
  }

  public boolean onEarth() {
    return Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180;
  }

  /**
   * The middle of a few positions that are close to each other. Their order can change the last
   * bit.
   */
  public static GeoPoint middle(List<GeoPoint> positions) {
    double latitude = 0;
    double longitude = 0;
    for (GeoPoint position : positions) {
      latitude += position.latitude;
      longitude += position.longitude;
    }
    return new GeoPoint(latitude / positions.size(), longitude / positions.size());
  }

  /** Great-circle distance by the haversine formula, in whole metres. */
  public int metresTo(GeoPoint other) {
    double halfLatitude = StrictMath.toRadians(other.latitude - latitude) / 2;
    double halfLongitude = StrictMath.toRadians(other.longitude - longitude) / 2;
    double sinLatitude = StrictMath.sin(halfLatitude);
    double sinLongitude = StrictMath.sin(halfLongitude);
    double cosines =
        StrictMath.cos(StrictMath.toRadians(latitude))
            * StrictMath.cos(StrictMath.toRadians(other.latitude));
    double h = sinLatitude * sinLatitude + cosines * sinLongitude * sinLongitude;
    return (int) StrictMath.rint(2 * EARTH_RADIUS_METRES * StrictMath.asin(StrictMath.sqrt(h)));
  }

  /** A cheap lower bound, to skip most of the country before computing a distance. */
  public boolean isSurelyBeyond(int metres, GeoPoint other) {
    double northMetres =
        StrictMath.toRadians(Math.abs(other.latitude - latitude)) * EARTH_RADIUS_METRES;
    return northMetres > metres + 1;
  }

  /** Accurate to about a metre over the few kilometres for which it is used. */
  public GeoPoint movedBy(int metres, int bearingDegrees) {
    double bearing = StrictMath.toRadians(bearingDegrees);
    double north = metres * StrictMath.cos(bearing) / EARTH_RADIUS_METRES;
    double east =
        metres
            * StrictMath.sin(bearing)
            / (EARTH_RADIUS_METRES * StrictMath.cos(StrictMath.toRadians(latitude)));
    return new GeoPoint(
        latitude + StrictMath.toDegrees(north), longitude + StrictMath.toDegrees(east));
  }
}
