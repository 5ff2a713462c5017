package grapevine.ordering.places;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.GeoPoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.LinearRing;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/**
 * Compares rings with JTS. The shapes lie on a coarse grid, so that many points fall exactly on
 * edges and corners. JTS sees only the grid, and knows nothing of degrees or the date line.
 */
@NullMarked
class RingTest {
  private static final GeometryFactory JTS = new GeometryFactory();
  private static final int GRID_MICRODEGREES = 1_237;

  /** Berlin, Albuquerque, the zero point, and Fiji on either side of the date line. */
  private static final List<GeoPoint> ORIGINS =
      List.of(
          new GeoPoint(52.52, 13.405),
          new GeoPoint(35.08, -106.65),
          new GeoPoint(0, 0),
          new GeoPoint(-16.8, 179.999),
          new GeoPoint(-16.8, -180));

  private enum Place {
    INSIDE,
    ON_EDGE,
    IN_HOLE,
    OUTSIDE
  }

  @Test
  void a_polygon_covers_the_same_of_100_000_points_as_in_jts() {
    Random random = new Random(1);
    Map<Place, Integer> seen = new EnumMap<>(Place.class);
    int shapes = 0;
    while (shapes < 500) {
      LinearRing outline = star(random, 9, 20);
      LinearRing hole = star(random, 2, 7);
      Polygon theirs = JTS.createPolygon(outline, new LinearRing[] {hole});
      if (!theirs.isValid()) {
        continue;
      }
      GeoPoint origin = ORIGINS.get(shapes++ % ORIGINS.size());
      List<Ring> ours = List.of(ringOf(outline, origin), ringOf(hole, origin));
      assertThat(Ring.crossing(ours)).as("%s", theirs).isEmpty();
      for (int i = 0; i < 200; i++) {
        Point point =
            JTS.createPoint(new Coordinate(random.nextInt(41) - 20, random.nextInt(41) - 20));
        assertThat(Ring.covers(ours, at(point.getCoordinate(), origin)))
            .as("%s in %s near %s", point, theirs, origin)
            .isEqualTo(theirs.covers(point));
        seen.merge(placeOf(point, theirs, hole), 1, Integer::sum);
      }
    }
    assertThat(seen)
        .hasSize(4)
        .allSatisfy((place, count) -> assertThat(count).isGreaterThan(1_000));
  }

  @Test
  void a_ring_crosses_itself_where_two_edges_cross_in_jts() {
    Random random = new Random(2);
    int crossed = 0;
    for (int shape = 0; shape < 2_000; shape++) {
      Coordinate[] corners = new Coordinate[5 + random.nextInt(2)];
      Arrays.setAll(corners, any -> new Coordinate(random.nextInt(9), random.nextInt(9)));
      corners[corners.length - 1] = corners[0];
      boolean crosses = false;
      for (int i = 1; i < corners.length; i++) {
        for (int j = 1; j < i; j++) {
          crosses |=
              !corners[i - 1].equals(corners[i])
                  && !corners[j - 1].equals(corners[j])
                  && JTS.createLineString(Arrays.copyOfRange(corners, i - 1, i + 1))
                      .crosses(JTS.createLineString(Arrays.copyOfRange(corners, j - 1, j + 1)));
        }
      }
      Ring ring = ringOf(JTS.createLinearRing(corners), ORIGINS.get(shape % ORIGINS.size()));
      assertThat(Ring.crossing(List.of(ring)).isPresent()).as("%s", ring).isEqualTo(crosses);
      crossed += crosses ? 1 : 0;
    }
    assertThat(crossed).isBetween(500, 1_500);
  }

  private static Place placeOf(Point point, Polygon polygon, LinearRing hole) {
    if (polygon.covers(point)) {
      return polygon.contains(point) ? Place.INSIDE : Place.ON_EDGE;
    }
    return JTS.createPolygon(hole).covers(point) ? Place.IN_HOLE : Place.OUTSIDE;
  }

  /** Corners around the origin, clockwise or not. */
  private static LinearRing star(Random random, int nearest, int furthest) {
    int count = 4 + random.nextInt(20);
    double step = (random.nextBoolean() ? 2 : -2) * Math.PI / count;
    List<Coordinate> corners = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int radius = random.nextInt(nearest, furthest + 1);
      corners.add(
          new Coordinate(
              Math.rint(radius * Math.cos(i * step)), Math.rint(radius * Math.sin(i * step))));
    }
    corners.add(corners.get(0));
    return JTS.createLinearRing(corners.toArray(Coordinate[]::new));
  }

  private static Ring ringOf(LinearRing ring, GeoPoint origin) {
    return Ring.of(Arrays.stream(ring.getCoordinates()).map(it -> at(it, origin)).toList(), origin);
  }

  private static GeoPoint at(Coordinate onGrid, GeoPoint origin) {
    double longitude = origin.longitude() + onGrid.x * GRID_MICRODEGREES / 1e6;
    return new GeoPoint(
        origin.latitude() + onGrid.y * GRID_MICRODEGREES / 1e6, Math.IEEEremainder(longitude, 360));
  }
}
