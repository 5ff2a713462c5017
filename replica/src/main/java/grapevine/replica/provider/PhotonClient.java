package grapevine.replica.provider;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.places.AddressLookup;
import grapevine.ordering.places.AddressLookup.Outcome;
import grapevine.replica.provider.ProviderTransport.Answer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.StreamSupport;
import okhttp3.HttpUrl;
import okhttp3.Request;
import org.jspecify.annotations.NullMarked;

/**
 * <a href="https://github.com/komoot/photon">Photon</a>: {@code GET /api?q=}. Its search is fuzzy,
 * and returns something for almost any text. No pin is better than a wrong one, so a result counts
 * only if it agrees with the country, the postcode and the house number. A lookup blocks.
 */
@NullMarked
public record PhotonClient(ProviderClient line) {
  private static final int RESULTS = 5;
  private static final int FIELD_CHARS = 100;

  public ProviderResult<AddressLookup.Result> locate(HttpUrl base, AddressLookup address) {
    HttpUrl url =
        base.newBuilder()
            .addPathSegment("api")
            .addQueryParameter("q", address.line1() + ", " + address.postcode().text())
            .addQueryParameter("limit", String.valueOf(RESULTS))
            .build();
    Request request = new Request.Builder().url(url).header("Accept", "application/json").build();
    return line.ask(request, answer -> read(answer, address));
  }

  private static ProviderResult<AddressLookup.Result> read(Answer answer, AddressLookup address) {
    JsonNode features = answer.body().path("features");
    if (!answer.isFound() || !features.isArray()) {
      return ProviderResult.failed(FailureReason.MALFORMED);
    }
    return StreamSupport.stream(features.spliterator(), false)
        .flatMap(feature -> match(feature, address).stream())
        .min(Comparator.comparing(AddressLookup.Result::outcome))
        .<ProviderResult<AddressLookup.Result>>map(ProviderResult.Found::new)
        .orElse(new ProviderResult.NotFound<>(ProviderResult.NotFoundReason.UNKNOWN));
  }

  private static Optional<AddressLookup.Result> match(JsonNode feature, AddressLookup address) {
    JsonNode found = feature.path("properties");
    boolean isOnStreet = !text(found, "street").isEmpty() || text(found, "type").equals("street");
    if (!isOnStreet || !text(found, "countrycode").equalsIgnoreCase(address.country())) {
      return Optional.empty();
    }
    // Either can be only the beginning of a postcode, and the map lacks many.
    String theirs = compact(text(found, "postcode"));
    String ours = compact(address.postcode().code().orElse(""));
    if (!theirs.startsWith(ours) && !ours.startsWith(theirs)) {
      return Optional.empty();
    }
    boolean isHouse =
        numbersIn(text(found, "housenumber")).stream()
            .anyMatch(numbersIn(address.line1())::contains);
    JsonNode point = feature.path("geometry").path("coordinates");
    return ProviderJsonFields.place(point.path(1), point.path(0))
        .map(
            place ->
                new AddressLookup.Result(
                    isHouse ? Outcome.HOUSE : Outcome.STREET,
                    new GeoPoint(place.latitude(), place.longitude())));
  }

  private static String text(JsonNode object, String field) {
    return ProviderJsonFields.text(object, field, FIELD_CHARS);
  }

  private static String compact(String postcode) {
    return postcode.replaceAll("[ -]", "").toUpperCase(Locale.ROOT);
  }

  private static List<String> numbersIn(String text) {
    return Arrays.stream(text.split("[^0-9]+", -1)).filter(part -> !part.isEmpty()).toList();
  }
}
