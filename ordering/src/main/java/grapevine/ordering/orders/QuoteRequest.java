package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import grapevine.common.region.Region;
import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.places.AddressLookup;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.text.VoucherCodeParser;
import java.util.List;

/**
 * A request for the price of a basket. If the postcode is invalid, the quote reports that as an
 * issue. The postcode may be null for COLLECTION. A missing tip counts as 0.
 *
 * @param wantedAt when the customer wants the food, in RFC 3339; null, and then not written, for as
 *     soon as possible
 * @param position where a delivery goes; null, and then not written, if that is not known
 * @param lookup the geocoder's answer for the address; null, and then not written, if there is none
 * @param zone the zone that staff have chosen for a caller; else null, and not written
 */
public record QuoteRequest(
    String restaurantId,
    FulfilmentType service,
    String postcode,
    List<BasketLine> lines,
    String voucher,
    long tipPence,
    @JsonInclude(JsonInclude.Include.NON_NULL) String wantedAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) GeoPoint position,
    @JsonInclude(JsonInclude.Include.NON_NULL) AddressLookup.Result lookup,
    @JsonInclude(JsonInclude.Include.NON_NULL) NamedZone zone) {

  public QuoteRequest {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    if (service == null) {
      throw new IllegalArgumentException("service is required: DELIVERY or COLLECTION");
    }
    Bounds.optional("postcode", postcode, Bounds.ID_CHARS);
    lines = Bounds.list("lines", lines, Bounds.LINES);
    voucher = VoucherCodeParser.clean(Bounds.optional("voucher", voucher, Bounds.ID_CHARS));
    Bounds.pence("tipPence", tipPence);
    Bounds.time("wantedAt", wantedAt);
    GeoPoint.requireOnEarth("position", position);
  }

  /** Without a lookup. */
  public QuoteRequest(
      String restaurantId,
      FulfilmentType service,
      String postcode,
      List<BasketLine> lines,
      String voucher,
      long tipPence,
      String wantedAt,
      GeoPoint position) {
    this(restaurantId, service, postcode, lines, voucher, tipPence, wantedAt, position, null, null);
  }

  /** Without a position. */
  public QuoteRequest(
      String restaurantId,
      FulfilmentType service,
      String postcode,
      List<BasketLine> lines,
      String voucher,
      long tipPence,
      String wantedAt) {
    this(restaurantId, service, postcode, lines, voucher, tipPence, wantedAt, null);
  }

  /** For as soon as possible. */
  public QuoteRequest(
      String restaurantId,
      FulfilmentType service,
      String postcode,
      List<BasketLine> lines,
      String voucher,
      long tipPence) {
    this(restaurantId, service, postcode, lines, voucher, tipPence, null);
  }

  @JsonCreator
  static QuoteRequest ofJson(
      @JsonProperty("restaurantId") String restaurantId,
      @JsonProperty("service") FulfilmentType service,
      @JsonProperty("postcode") String postcode,
      @JsonProperty("lines") List<BasketLine> lines,
      @JsonProperty("voucher") String voucher,
      @JsonProperty("tipPence") Long tipPence,
      @JsonProperty("wantedAt") String wantedAt,
      @JsonProperty("position") GeoPoint position,
      @JsonProperty("lookup") AddressLookup.Result lookup,
      @JsonProperty("zone") NamedZone zone) {
    long tip = tipPence == null ? 0 : tipPence;
    return new QuoteRequest(
        restaurantId, service, postcode, lines, voucher, tip, wantedAt, position, lookup, zone);
  }

  /** With the postcode in canonical spelling, which is how an order stores it. */
  public QuoteRequest spelledFor(Region region) {
    String spelled = Postcode.parse(postcode, region).map(Postcode::text).orElse(postcode);
    return new QuoteRequest(
        restaurantId, service, spelled, lines, voucher, tipPence, wantedAt, position, lookup, zone);
  }

  public QuoteRequest withVoucher(String code) {
    return new QuoteRequest(
        restaurantId, service, postcode, lines, code, tipPence, wantedAt, position, lookup, zone);
  }

  /**
   * @param answer null for none
   */
  public QuoteRequest withLookup(AddressLookup.Result answer) {
    return new QuoteRequest(
        restaurantId,
        service,
        postcode,
        lines,
        voucher,
        tipPence,
        wantedAt,
        position,
        answer,
        zone);
  }

  /** Null for as soon as possible. */
  public Long wantedAtMillis() {
    return wantedAt == null ? null : Rfc3339.toMillis(wantedAt);
  }
}
