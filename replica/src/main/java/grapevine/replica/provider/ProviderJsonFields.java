package grapevine.replica.provider;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads single fields from the JSON responses of external APIs. For any input, the result is either
 * empty or a value within fixed limits.
 */
final class ProviderJsonFields {
  private static final Pattern DEGREES = Pattern.compile("-?[0-9]{1,3}(\\.[0-9]{1,15})?");

  private ProviderJsonFields() {}

  /** The cleaned text; empty when it is absent, null or no text. */
  static String text(JsonNode object, String field, int maxChars) {
    JsonNode value = object.path(field);
    return value.isTextual() ? TextSanitizer.of(value.textValue(), maxChars) : "";
  }

  /** Numbers, or numbers written as text. */
  static Optional<Coordinates> place(JsonNode latitude, JsonNode longitude) {
    return Coordinates.of(degrees(latitude), degrees(longitude));
  }

  private static double degrees(JsonNode value) {
    if (value.isNumber()) {
      return value.doubleValue();
    }
    boolean isDegrees = value.isTextual() && DEGREES.matcher(value.textValue()).matches();
    return isDegrees ? Double.parseDouble(value.textValue()) : Double.NaN;
  }
}
