package grapevine.frontend.api.restaurants;

import grapevine.frontend.api.AmountLimit;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.text.TextCleaner;
import java.util.Map;
import java.util.Optional;

/** Builds the error for an invalid change to a restaurant. The error names the invalid field. */
final class RestaurantEditErrors {
  static final AmountLimit PRICES = new AmountLimit(Bounds.DISH_PENCE, ProblemCode.EDIT_INVALID);

  private RestaurantEditErrors() {}

  static void unless(boolean isValid, String pointer, String otherwise) {
    unless(isValid, pointer, otherwise, Map.of());
  }

  static void unless(boolean isValid, String pointer, String key, Map<String, ?> values) {
    if (!isValid) {
      throw ProblemCode.EDIT_INVALID.refusedAt(pointer, key, values);
    }
  }

  static void unless(boolean isValid, String pointer, Problem.Wording otherwise) {
    if (!isValid) {
      throw ProblemCode.EDIT_INVALID.refusedAt(pointer, otherwise);
    }
  }

  static String text(String pointer, String sent, Optional<String> now, int max) {
    if (sent == null) {
      return now.orElse(null);
    }
    String text = sent.strip();
    unless(
        TextCleaner.length(text) <= max,
        pointer,
        "This field can have at most {{max}} characters.",
        Map.of("max", max));
    return text.isEmpty() ? null : text;
  }

  /** The upper limit is checked when the body is read; see {@link #PRICES}. */
  static long pence(String pointer, Long sent) {
    unless(
        sent != null && sent >= 0, pointer, "This amount is required, and must not be negative.");
    return sent;
  }
}
