package grapevine.ordering.deliveries;

import grapevine.ordering.Bounds;
import grapevine.ordering.places.OfferCell;
import grapevine.ordering.places.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Where a courier works: at the restaurants within some metres of a place, as the crow flies. */
public record OfferArea(Position centre, int metres) {

  public static final int METRES_MIN = 100;
  public static final int METRES_MAX = 30_000;
  public static final int METRES_USUAL = 5_000;

  /** Moving east on the globe falls a little short of the area's most easterly point. */
  private static final int MARGIN_METRES = 50;

  /** A time in milliseconds has fewer bits, for the next five centuries. */
  private static final int TIME_BITS = 44;

  public OfferArea {
    Bounds.present("centre", centre);
    Bounds.number("metres", metres, METRES_MIN, METRES_MAX);
  }

  /** All cells that can have offers of this area. */
  public List<OfferCell> cells() {
    List<OfferCell> cells = new ArrayList<>(List.of(OfferCell.UNKNOWN));
    for (int north = edge(180).north(); north <= edge(0).north(); north++) {
      for (int east = edge(270).east(); east <= edge(90).east(); east++) {
        cells.add(new OfferCell(north, east));
      }
    }
    return cells;
  }

  /** The distance of a place from the centre. Empty if the place is outside. */
  public OptionalInt metresTo(Position place) {
    int distance = centre.isSurelyBeyond(metres, place) ? metres + 1 : centre.metresTo(place);
    return distance <= metres ? OptionalInt.of(distance) : OptionalInt.empty();
  }

  /** Sorts offers: the nearest first, and of equally near ones that which has waited longest. */
  public static long rank(int distanceMetres, long offeredAtMillis) {
    return ((long) distanceMetres << TIME_BITS) + offeredAtMillis;
  }

  private OfferCell edge(int bearingDegrees) {
    return OfferCell.of(centre.movedBy(metres + MARGIN_METRES, bearingDegrees));
  }
}
