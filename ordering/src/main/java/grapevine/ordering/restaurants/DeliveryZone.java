package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.places.Ring;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A circle or a shape on the map, with its own delivery fee and minimum order.
 *
 * @param circle null for a shape
 * @param polygons the parts of a shape, each with its outline and then its holes; empty for a
 *     circle
 */
@NullMarked
public record DeliveryZone(
    String name,
    long feePence,
    long minimumOrderPence,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Circle circle,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<List<Ring>> polygons) {

  public DeliveryZone {
    Bounds.required("name", name, Bounds.NAME_CHARS);
    Bounds.pence("feePence", feePence);
    Bounds.pence("minimumOrderPence", minimumOrderPence);
    polygons = Bounds.list("polygons", polygons, DeliveryZones.CORNERS_MAX);
    if ((circle == null) == polygons.isEmpty() || polygons.stream().anyMatch(List::isEmpty)) {
      throw new IllegalArgumentException("a zone must have either a circle or polygons");
    }
  }

  public record Circle(GeoPoint centre, int radiusMetres) {
    public Circle {
      Bounds.present("centre", centre);
      Bounds.number("radiusMetres", radiusMetres, 1, Bounds.DELIVERY_METRES);
    }
  }

  /** A point on the edge is inside. */
  public boolean covers(GeoPoint point) {
    return circle != null
        ? circle.centre.metresTo(point) <= circle.radiusMetres
        : polygons.stream().anyMatch(polygon -> Ring.covers(polygon, point));
  }

  DeliveryZone withoutMinimum() {
    return new DeliveryZone(name, feePence, 0, circle, polygons);
  }
}
