package grapevine.ordering.restaurants;

import grapevine.ordering.Bounds;
import grapevine.ordering.GeoPoint;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The zones that an owner has drawn. If there are any, they decide about every delivery whose
 * position is known, in place of postcodes and distances.
 *
 * @param centre where the restaurant is, so where maps open; null until the owner has said so
 * @param zones the first one that covers a position applies
 */
@NullMarked
public record DeliveryZones(@Nullable GeoPoint centre, List<DeliveryZone> zones) {
  public static final int ZONES_MAX = 100;

  /** Of all zones together. The edit that stores so many has about 1 MB. */
  public static final int CORNERS_MAX = 50_000;

  /** The search for crossing edges can take the square of this. */
  public static final int CORNERS_OF_ZONE_MAX = 10_000;

  public static final DeliveryZones NONE = new DeliveryZones(null, List.of());

  public DeliveryZones {
    zones = Bounds.list("zones", zones, ZONES_MAX);
  }

  public boolean hasAny() {
    return !zones.isEmpty();
  }

  public Optional<DeliveryZone> at(GeoPoint position) {
    return zones.stream().filter(zone -> zone.covers(position)).findFirst();
  }

  DeliveryZones withoutMinimum() {
    return hasAny()
        ? new DeliveryZones(centre, zones.stream().map(DeliveryZone::withoutMinimum).toList())
        : this;
  }
}
