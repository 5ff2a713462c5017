package grapevine.ordering.cluster;

import grapevine.ordering.Bounds;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * The outside services for maps that an operator has turned on. An empty address means off.
 *
 * @param tileUrl from which browsers load the map, with {z}, {x} and {y} in it
 * @param tileCredit the text that the tile server requires on the map
 * @param geocoderUrl a Photon server, to which replica managers send addresses
 */
@NullMarked
public record MapServices(String tileUrl, String tileCredit, String geocoderUrl) {
  public static final MapServices OFF = new MapServices("", "", "");

  public MapServices {
    tileUrl = text("tileUrl", tileUrl);
    tileCredit = text("tileCredit", tileCredit);
    geocoderUrl = text("geocoderUrl", geocoderUrl);
  }

  private static String text(String field, String text) {
    Bounds.optional(field, text, Bounds.NOTE_CHARS);
    return Objects.requireNonNullElse(text, "").strip();
  }
}
