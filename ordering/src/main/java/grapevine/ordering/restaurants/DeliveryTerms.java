package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.places.Postcode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A restaurant's minimum order, delivery radius, and delivery fee by basket value and place.
 * Delivery fee bands are sorted by basket value and delivery zones by distance, lowest first. An
 * unknown distance is null and falls in no zone, so customers never pay a surcharge for a distance
 * that was not measured.
 *
 * @param zones empty, and not written, if the distance does not matter
 * @param districts empty, and not written, if the postcode district does not matter
 * @param map never written, because it can be large; {@link RestaurantQuery.GetDeliveryZones} asks
 *     for it
 */
public record DeliveryTerms(
    long minimumOrderPence,
    List<Band> bands,
    int radiusMetres,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Zone> zones,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DistrictFee> districts,
    @JsonIgnore DeliveryZones map) {
  public DeliveryTerms {
    bands = List.copyOf(bands);
    zones = Bounds.list("zones", zones, Bounds.FEE_BANDS);
    districts = Bounds.list("districts", districts, Bounds.DISTRICT_FEES);
    map = map == null ? DeliveryZones.NONE : map;
  }

  /** Terms that do not depend on the postcode district. */
  public DeliveryTerms(
      long minimumOrderPence, List<Band> bands, int radiusMetres, List<Zone> zones) {
    this(minimumOrderPence, bands, radiusMetres, zones, List.of(), null);
  }

  /** The delivery fee for baskets of at least this value. */
  public record Band(long minimumAmountPence, long feePence) {}

  /** The delivery surcharge and the minimum order that apply from this distance on. */
  public record Zone(int fromMetres, long extraFeePence, long minimumOrderPence) {}

  /** The delivery fee and the minimum order for some postcode districts, such as PA1 and PA2. */
  public record DistrictFee(List<String> outcodes, long feePence, long minimumOrderPence) {
    public DistrictFee {
      outcodes = Bounds.texts("outcodes", outcodes, Bounds.OUTCODES, Bounds.ID_CHARS);
      Bounds.pence("feePence", feePence);
      Bounds.pence("minimumOrderPence", minimumOrderPence);
    }
  }

  /**
   * The terms for one place. The fee of the closest area replaces the first band and the zones. The
   * bands for larger baskets can only lower that fee.
   *
   * @param place as in {@link Postcode#fit}
   */
  public DeliveryTerms in(String place) {
    DistrictFee closest = null;
    int best = 0;
    for (DistrictFee district : districts) {
      for (String area : district.outcodes()) {
        int fit = Postcode.fit(place, area);
        if (fit > best) {
          closest = district;
          best = fit;
        }
      }
    }
    return closest == null ? this : with(closest.feePence(), closest.minimumOrderPence());
  }

  /** The terms in a zone of the map, whose fee applies like that of an area. */
  public DeliveryTerms in(DeliveryZone zone) {
    return with(zone.feePence(), zone.minimumOrderPence());
  }

  private DeliveryTerms with(long feePence, long minimumPence) {
    List<Band> capped = new ArrayList<>();
    for (Band band : bands) {
      long fee = capped.isEmpty() ? feePence : Math.min(feePence, band.feePence());
      capped.add(new Band(band.minimumAmountPence(), fee));
    }
    return new DeliveryTerms(minimumPence, capped, radiusMetres, List.of());
  }

  /** The delivery fee of the smallest order that is accepted at this distance. */
  long smallestOrderFeePence(Integer metres) {
    return feeFor(minimumAt(metres), metres);
  }

  /**
   * A basket below all bands pays the fee of the first one. That does not mean that it can be
   * ordered.
   */
  public long feeFor(long subtotalPence, Integer metres) {
    long fee = bands.get(0).feePence();
    for (Band band : bands) {
      if (subtotalPence >= band.minimumAmountPence()) {
        fee = band.feePence();
      }
    }
    return fee + zone(metres).map(Zone::extraFeePence).orElse(0L);
  }

  /** The fee without the reduction that a large basket gets. */
  public long fullFeeFor(long subtotalPence, Integer metres) {
    return Math.max(feeFor(0, metres), feeFor(subtotalPence, metres));
  }

  public long minimumAt(Integer metres) {
    return zone(metres).map(Zone::minimumOrderPence).orElse(minimumOrderPence);
  }

  private Optional<Zone> zone(Integer metres) {
    Optional<Zone> in = Optional.empty();
    for (Zone zone : zones) {
      if (metres != null && metres >= zone.fromMetres()) {
        in = Optional.of(zone);
      }
    }
    return in;
  }

  public DeliveryTerms withRadius(int metres) {
    return new DeliveryTerms(minimumOrderPence, bands, metres, zones, districts, map);
  }

  public DeliveryTerms withMap(DeliveryZones drawn) {
    return new DeliveryTerms(minimumOrderPence, bands, radiusMetres, zones, districts, drawn);
  }

  DeliveryTerms withoutMinimum() {
    List<Zone> free =
        zones.stream().map(zone -> new Zone(zone.fromMetres(), zone.extraFeePence(), 0)).toList();
    List<DistrictFee> anyOrder =
        districts.stream().map(it -> new DistrictFee(it.outcodes(), it.feePence(), 0)).toList();
    return new DeliveryTerms(0, bands, radiusMetres, free, anyOrder, map.withoutMinimum());
  }
}
