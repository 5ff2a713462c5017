package grapevine.frontend.api.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Country;
import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import grapevine.common.region.PostcodeFormat;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.frontend.api.places.PostcodeField;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.text.EmailParser;
import grapevine.ordering.text.ParsedDistricts;
import grapevine.ordering.text.PostcodeParser;
import grapevine.ordering.text.TextCleaner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The body of a request that creates a restaurant or edits its profile. Fields that the request
 * omits keep their value, and an empty string clears a field. A new restaurant needs a name and a
 * location: a postcode, or latitude and longitude. Where postcodes are optional, its delivery areas
 * are enough.
 */
public record ProfileRequest(
    String name,
    List<String> cuisines,
    String description,
    String address,
    String phone,
    String postcode,
    Double latitude,
    Double longitude,
    Boolean delivery,
    Boolean collection,
    Integer radiusMetres,
    List<String> outcodes,
    Integer preparationMinutes,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<String> fallbackOutcodes,
    @JsonInclude(JsonInclude.Include.NON_NULL) String email,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean customerPhoneOptional,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer travelMinutes) {
  static final Phrase NO_DISTANCES =
      Phrase.of(
          "No distance can be measured in this country, because the positions of its postcodes are not known.");

  private static final int FIRST_RADIUS_METRES = 3_000;
  private static final int FIRST_PREPARATION_MINUTES = 20;

  /** The postcode that has to be looked up. Empty if the place is given, or stays as it is. */
  Optional<Postcode> wanted(Optional<RestaurantProfile> now, Region region) {
    Optional<Postcode> sent = sentPostcode(region);
    boolean isPlaceGiven = latitude != null || longitude != null;
    boolean isPlaced = now.map(RestaurantProfile::position).isPresent();
    boolean isSame = isPlaced && sent.equals(now.map(RestaurantProfile::postcode));
    return isPlaceGiven || isSame ? Optional.empty() : sent;
  }

  /** Whether the owner asks to deliver by distance, or does so already. */
  boolean wantsRadius(Optional<RestaurantProfile> now, Region region) {
    return knownOutcodes(now, Optional.empty(), region).isEmpty()
        && (radiusMetres != null || now.filter(it -> it.outcodes().isEmpty()).isPresent());
  }

  private Optional<Postcode> sentPostcode(Region region) {
    if (postcode == null || postcode.isBlank()) {
      return Optional.empty();
    }
    Optional<Postcode> parsed = Postcode.parse(postcode, region);
    if (parsed.isEmpty()) {
      PostcodeFormat format = region.conventions().postcode();
      throw ProblemCode.EDIT_INVALID.refusedAt(
          "/postcode",
          language ->
              region.conventions().hasNamedAreas() || !language.equals(Language.english())
                  ? PostcodeField.form(new Translator(region, language))
                  : "This is not "
                      + format.called()
                      + ". Enter a postcode such as "
                      + format.example()
                      + ".");
    }
    return parsed;
  }

  /**
   * @param found where {@link #wanted} is; empty if that is not known
   */
  public RestaurantProfile onto(
      Optional<RestaurantProfile> now, Optional<GeoPoint> found, Region region) {
    Optional<Postcode> where =
        postcode == null ? now.map(RestaurantProfile::postcode) : sentPostcode(region);
    // The position of a former postcode is wrong for the new one.
    boolean hasMoved =
        where.isPresent()
            && now.map(RestaurantProfile::postcode)
                .filter(old -> !old.equals(where.get()))
                .isPresent();
    Optional<GeoPoint> known =
        found.or(() -> now.filter(any -> !hasMoved).map(RestaurantProfile::position));
    Double at = latitude != null ? latitude : known.map(GeoPoint::latitude).orElse(null);
    Double along = longitude != null ? longitude : known.map(GeoPoint::longitude).orElse(null);
    Country country = region.conventions();
    boolean isUnplaced =
        at == null && along == null && (where.isPresent() || country.hasNamedAreas());
    // A distance needs the customer's position as well.
    boolean isByDistrict = isUnplaced || !country.hasPositions();
    RestaurantEditErrors.unless(
        isUnplaced || (at != null && along != null && Math.abs(at) <= 90 && Math.abs(along) <= 180),
        "/postcode",
        "Enter the restaurant's postcode, or its latitude and longitude.");
    boolean isDelivery = or(delivery, now.map(RestaurantProfile::delivery), true);
    boolean isCollection = or(collection, now.map(RestaurantProfile::collection), true);
    RestaurantEditErrors.unless(
        isDelivery || isCollection, "/delivery", "Offer delivery, collection, or both.");
    String called =
        RestaurantEditErrors.text(
            "/name", name, now.map(RestaurantProfile::name), Bounds.NAME_CHARS);
    RestaurantEditErrors.unless(called != null, "/name", "Enter the restaurant's name.");
    return new RestaurantProfile(
        called,
        knownCuisines(now),
        RestaurantEditErrors.text(
            "/description",
            description,
            now.map(RestaurantProfile::description),
            Bounds.TEXT_CHARS),
        RestaurantEditErrors.text(
            "/address", address, now.map(RestaurantProfile::address), Bounds.NOTE_CHARS),
        RestaurantEditErrors.text(
            "/phone", phone, now.map(RestaurantProfile::phone), Bounds.NAME_CHARS),
        where.orElse(null),
        at,
        along,
        isDelivery,
        isCollection,
        number(
            "/radiusMetres",
            or(radiusMetres, now.map(RestaurantProfile::radiusMetres), FIRST_RADIUS_METRES),
            Bounds.DELIVERY_METRES),
        isByDistrict
            ? outcodesWithoutPosition(now, where, region)
            : knownOutcodes(now, where, region),
        number(
            "/preparationMinutes",
            or(
                preparationMinutes,
                now.map(RestaurantProfile::preparationMinutes),
                FIRST_PREPARATION_MINUTES),
            Bounds.PREPARATION_MINUTES),
        districts(
            "/fallbackOutcodes",
            fallbackOutcodes,
            now.map(RestaurantProfile::fallbackOutcodes),
            region),
        knownEmail(now),
        or(customerPhoneOptional, now.map(RestaurantProfile::customerPhoneOptional), false),
        knownTravelMinutes(now));
  }

  /** 0 takes the statement back. */
  private Integer knownTravelMinutes(Optional<RestaurantProfile> now) {
    int minutes =
        number(
            "/travelMinutes",
            or(travelMinutes, now.map(RestaurantProfile::travelMinutes), 0),
            Bounds.PREPARATION_MINUTES);
    return minutes == 0 ? null : minutes;
  }

  private static <T> T or(T sent, Optional<T> now, T first) {
    return sent != null ? sent : now.orElse(first);
  }

  private static int number(String pointer, int value, int max) {
    RestaurantEditErrors.unless(
        value >= 0 && value <= max,
        pointer,
        "This value must be from 0 to {{max}}.",
        Map.of("max", max));
    return value;
  }

  private String knownEmail(Optional<RestaurantProfile> now) {
    if (email == null) {
      return now.map(RestaurantProfile::email).orElse(null);
    }
    try {
      return email.isBlank() ? null : EmailParser.parse(email);
    } catch (IllegalArgumentException e) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/email", e.getMessage());
    }
  }

  private List<String> knownCuisines(Optional<RestaurantProfile> now) {
    if (cuisines == null) {
      return now.map(RestaurantProfile::cuisines).orElse(List.of());
    }
    RestaurantEditErrors.unless(
        cuisines.size() <= Bounds.CUISINES
            && cuisines.stream()
                .allMatch(each -> each != null && TextCleaner.length(each) <= Bounds.NAME_CHARS),
        "/cuisines",
        "Enter at most {{max}} cuisines.",
        Map.of("max", Bounds.CUISINES));
    return cuisines.stream().map(String::strip).filter(each -> !each.isEmpty()).distinct().toList();
  }

  private List<String> outcodesWithoutPosition(
      Optional<RestaurantProfile> now, Optional<Postcode> own, Region region) {
    List<String> listed = knownOutcodes(now, own, region);
    if (!listed.isEmpty()) {
      return listed;
    }
    RestaurantEditErrors.unless(
        own.isPresent(),
        "/outcodes",
        "List the areas that you deliver to, or enter the restaurant's own.");
    RestaurantEditErrors.unless(
        radiusMetres == null,
        "/radiusMetres",
        (region.conventions().hasPositions()
                ? Phrase.of(
                    "The position of {{area}} is not known, so no distance can be measured. List the districts that you deliver to.",
                    Map.of("area", own.get()))
                : NO_DISTANCES.then(Phrase.of("List the areas that you deliver to.")))
            ::in);
    return List.of(own.get().outcode());
  }

  private List<String> knownOutcodes(
      Optional<RestaurantProfile> now, Optional<Postcode> own, Region region) {
    Optional<List<String>> saved = now.map(RestaurantProfile::outcodes);
    List<String> areas = districts("/outcodes", outcodes, saved, region);
    requireZeros("/outcodes", areas, saved.orElse(List.of()), own, region);
    return areas;
  }

  /** Asks about a new area such as 2139 for 02139. Saved areas must not hold up another edit. */
  static void requireZeros(
      String pointer,
      List<String> areas,
      List<String> saved,
      Optional<Postcode> own,
      Region region) {
    for (String area : areas) {
      RestaurantEditErrors.unless(
          own.isEmpty()
              || saved.contains(area)
              || !PostcodeParser.mayLackZero(area, own.get().text(), region),
          pointer,
          "Did you mean {{postcode}}? Spreadsheets drop a leading zero. For all postcodes that begin with {{area}}, write {{range}}.",
          Map.of("postcode", "0" + area, "area", area, "range", area + "0-" + area + "9"));
    }
  }

  /** Each text may name several districts. */
  static List<String> districts(
      String pointer, List<String> sent, Optional<List<String>> now, Region region) {
    if (sent == null) {
      return now.orElse(List.of());
    }
    Country country = region.conventions();
    Set<String> districts = new TreeSet<>();
    for (int i = 0; i < sent.size(); i++) {
      RestaurantEditErrors.unless(
          sent.get(i) != null,
          pointer + "/" + i,
          country.hasDistricts()
              ? "A district is the first half of a postcode, like "
                  + PostcodeField.oneArea(country)
                  + "."
              : "An area must be a text.");
      ParsedDistricts read = ParsedDistricts.of(sent.get(i), region);
      if (read.unread() != null) {
        throw ProblemCode.EDIT_INVALID.refusedAt(
            pointer + "/" + i,
            language ->
                PostcodeField.areaComplaint(read.unread(), new Translator(region, language)));
      }
      districts.addAll(read.districts());
      RestaurantEditErrors.unless(
          districts.size() <= Bounds.OUTCODES,
          pointer,
          country.hasDistricts()
              ? "Enter at most {{max}} districts."
              : "Enter at most {{max}} areas. The beginning of a postcode covers all that begin with it.",
          Map.of("max", Bounds.OUTCODES));
    }
    return List.copyOf(districts);
  }
}
