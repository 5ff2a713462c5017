package grapevine.frontend.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import grapevine.common.Json;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/**
 * The limit on every amount in a request's body. It depends on the region, which the records that a
 * body is read into do not know, so the amounts are found by their names.
 *
 * @param pence before it is scaled by the region
 */
public record AmountLimit(long pence, ProblemCode code) {
  static final AmountLimit USUAL = new AmountLimit(Bounds.PENCE, ProblemCode.FIELD_INVALID);

  void check(byte[] body, ApiCallContext call) {
    try (JsonParser json = Json.mapper().createParser(body)) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        JsonStreamContext at = json.getParsingContext();
        double size = token.isNumeric() && isAmount(at) ? Math.abs(json.getDoubleValue()) : 0;
        if (size > (double) pence && size > (double) call.region().scaled(pence)) {
          throw code.refusedAt(
              at.pathAsPointer().toString(),
              "{{field}} must be at most {{max}}.",
              Map.of("field", at.getCurrentName(), "max", call.region().scaled(pence)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the body was read once already", e);
    }
  }

  private static boolean isAmount(JsonStreamContext at) {
    String name = at.getCurrentName();
    return name != null
        && (name.equals("pence")
            || name.endsWith("Pence")
            || "pricesByVariant".equals(at.getParent().getCurrentName()));
  }
}
