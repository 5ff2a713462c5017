package grapevine.frontend.api.restaurants;

import grapevine.ordering.Bounds;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodePlace;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.text.TypedText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The body of a request that opens a restaurant or changes its profile. Fields that are left out
 * keep their value, and empty texts remove it. A new restaurant needs a name and a place: its
 * postcode, or latitude and longitude.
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
    Integer preparationMinutes) {
  private static final Pattern OUTCODE = Pattern.compile("[A-Z]{1,2}[0-9][A-Z0-9]?");
  private static final int FIRST_RADIUS_METRES = 3_000;
  private static final int FIRST_PREPARATION_MINUTES = 20;

  /** The postcode that has to be looked up. Empty if the place is given, or stays as it is. */
  Optional<Postcode> wanted(Optional<RestaurantProfile> now) {
    Optional<Postcode> sent = sentPostcode();
    boolean isPlaceGiven = latitude != null || longitude != null;
    boolean isSame = now.isPresent() && sent.equals(Optional.ofNullable(now.get().postcode()));
    return isPlaceGiven || isSame ? Optional.empty() : sent;
  }

  private Optional<Postcode> sentPostcode() {
    if (postcode == null || postcode.isBlank()) {
      return Optional.empty();
    }
    Optional<Postcode> parsed = Postcode.parse(postcode);
    EditRefused.unless(
        parsed.isPresent(), "/postcode", "This is not a UK postcode. Write it like DH1 3LE.");
    return parsed;
  }

  /**
   * @param found where {@link #wanted} is
   */
  public RestaurantProfile onto(Optional<RestaurantProfile> now, Optional<PostcodePlace> found) {
    Double at =
        place(latitude, found.map(PostcodePlace::latitude), now, RestaurantProfile::latitude);
    Double along =
        place(longitude, found.map(PostcodePlace::longitude), now, RestaurantProfile::longitude);
    EditRefused.unless(
        at != null && along != null && Math.abs(at) <= 90 && Math.abs(along) <= 180,
        "/postcode",
        "Say where the restaurant is: give its postcode, or latitude and longitude.");
    boolean isDelivery = or(delivery, now.map(RestaurantProfile::delivery), true);
    boolean isCollection = or(collection, now.map(RestaurantProfile::collection), true);
    EditRefused.unless(
        isDelivery || isCollection, "/delivery", "Offer delivery, collection, or both.");
    String called = text("/name", name, now.map(RestaurantProfile::name), Bounds.NAME_CHARS);
    EditRefused.unless(called != null, "/name", "Give the restaurant's name.");
    return new RestaurantProfile(
        called,
        knownCuisines(now),
        text(
            "/description",
            description,
            now.map(RestaurantProfile::description),
            Bounds.TEXT_CHARS),
        text("/address", address, now.map(RestaurantProfile::address), Bounds.NOTE_CHARS),
        text("/phone", phone, now.map(RestaurantProfile::phone), Bounds.NAME_CHARS),
        postcode == null
            ? now.map(RestaurantProfile::postcode).orElse(null)
            : sentPostcode().orElse(null),
        at,
        along,
        isDelivery,
        isCollection,
        number(
            "/radiusMetres",
            or(radiusMetres, now.map(RestaurantProfile::radiusMetres), FIRST_RADIUS_METRES),
            Bounds.DELIVERY_METRES),
        knownOutcodes(now),
        number(
            "/preparationMinutes",
            or(
                preparationMinutes,
                now.map(RestaurantProfile::preparationMinutes),
                FIRST_PREPARATION_MINUTES),
            Bounds.PREPARATION_MINUTES));
  }

  private static Double place(
      Double sent,
      Optional<Double> found,
      Optional<RestaurantProfile> now,
      Function<RestaurantProfile, Double> before) {
    return sent != null ? sent : found.or(() -> now.map(before)).orElse(null);
  }

  private static <T> T or(T sent, Optional<T> now, T first) {
    return sent != null ? sent : now.orElse(first);
  }

  private static String text(String pointer, String sent, Optional<String> now, int max) {
    if (sent == null) {
      return now.orElse(null);
    }
    String text = sent.strip();
    EditRefused.unless(
        TypedText.length(text) <= max, pointer, "This can have at most " + max + " characters.");
    return text.isEmpty() ? null : text;
  }

  private static int number(String pointer, int value, int max) {
    EditRefused.unless(value >= 0 && value <= max, pointer, "This must be from 0 to " + max + ".");
    return value;
  }

  private List<String> knownCuisines(Optional<RestaurantProfile> now) {
    if (cuisines == null) {
      return now.map(RestaurantProfile::cuisines).orElse(List.of());
    }
    EditRefused.unless(
        cuisines.size() <= Bounds.CUISINES
            && cuisines.stream()
                .allMatch(each -> each != null && TypedText.length(each) <= Bounds.NAME_CHARS),
        "/cuisines",
        "Give at most " + Bounds.CUISINES + " cuisines.");
    return cuisines.stream().map(String::strip).filter(each -> !each.isEmpty()).distinct().toList();
  }

  private List<String> knownOutcodes(Optional<RestaurantProfile> now) {
    if (outcodes == null) {
      return now.map(RestaurantProfile::outcodes).orElse(List.of());
    }
    EditRefused.unless(
        outcodes.size() <= Bounds.OUTCODES,
        "/outcodes",
        "Give at most " + Bounds.OUTCODES + " districts.");
    for (int i = 0; i < outcodes.size(); i++) {
      EditRefused.unless(
          outcodes.get(i) != null && OUTCODE.matcher(plain(outcodes.get(i))).matches(),
          "/outcodes/" + i,
          "A district is the first half of a postcode, like DH1.");
    }
    return outcodes.stream().map(ProfileRequest::plain).distinct().sorted().toList();
  }

  private static String plain(String outcode) {
    return outcode.strip().toUpperCase(Locale.ROOT);
  }
}
