package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.places.AddressLookup;
import java.util.Objects;

/**
 * The name and address for a delivery. The postcode is stored in the order itself, and {@code
 * line2} may be null. For a collection order, this record names the person who collects.
 *
 * <p>The last three fields need feature level 11, and are not written if they are null.
 *
 * @param position the pin at the customer's door
 * @param metresFromAddress only if the pin is far from where the geocoder has found the address
 * @param unlocated only if nothing has checked the address against the restaurant's zones
 */
public record DeliverTo(
    String name,
    String line1,
    String line2,
    String phone,
    @JsonInclude(JsonInclude.Include.NON_NULL) GeoPoint position,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer metresFromAddress,
    @JsonInclude(JsonInclude.Include.NON_NULL) Unlocated unlocated) {

  public enum Unlocated {
    NO_PIN,
    /** The geocoder had found the house, perhaps outside all zones or in a dearer one. */
    PIN_REMOVED
  }

  /** In place of {@code line1}, because every release requires one in a stored order. */
  public static final String NO_ADDRESS = "Collection";

  public DeliverTo {
    check(name, line1, line2, phone);
  }

  /** Without a pin. */
  public DeliverTo(String name, String line1, String line2, String phone) {
    this(name, line1, line2, phone, null, null, null);
  }

  static void check(String name, String line1, String line2, String phone) {
    Bounds.required("deliverTo.name", name, Bounds.NAME_CHARS);
    Bounds.required("deliverTo.line1", line1, Bounds.NAME_CHARS);
    Bounds.optional("deliverTo.line2", line2, Bounds.NAME_CHARS);
    Bounds.optional("deliverTo.phone", phone, Bounds.NAME_CHARS);
  }

  /** Who collects an order. */
  public static DeliverTo collectedBy(String name, String phone) {
    return new DeliverTo(name, NO_ADDRESS, null, phone);
  }

  /** The same recipient with another pin, and other warnings for the kitchen. */
  DeliverTo at(GeoPoint pin, Integer metres, Unlocated why) {
    return new DeliverTo(name, line1, line2, phone, pin, metres, why);
  }

  /** With what the geocoder's answer for its address says about its pin. */
  public DeliverTo comparedWith(AddressLookup.Result found) {
    if (position != null) {
      return at(position, found.metresIfFar(position).orElse(null), null);
    }
    return found.outcome() == AddressLookup.Outcome.HOUSE
        ? at(null, null, Unlocated.PIN_REMOVED)
        : this;
  }

  /** Says whether the kitchen must check the address against its zones. */
  public DeliverTo needingCheck(boolean isNeeded) {
    Unlocated why = Objects.requireNonNullElse(unlocated, Unlocated.NO_PIN);
    return at(position, metresFromAddress, isNeeded ? why : null);
  }

  /** The feature level that its pin and its warnings need. */
  public int level() {
    return position == null && unlocated == null ? FeatureLevel.FIRST : FeatureLevel.ELEVENTH;
  }
}
