package grapevine.client.api;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Problem;
import grapevine.api.internal.RequestFailed;
import grapevine.common.Json;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.QuoteRequest;
import java.io.IOException;
import java.util.Map;
import java.util.function.Supplier;

/** Makes the requests for quotes and orders, and writes them as the API accepts them. */
public final class OrderBody {
  /** Later releases may add fields, and clients must ignore them. */
  private static final ObjectReader BASKET =
      Json.mapper()
          .readerFor(QuoteRequest.class)
          .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  private OrderBody() {}

  /**
   * Makes a request. If its record refuses a value, the user sees the same problem as after a
   * refusal by the front end.
   */
  public static <T> T checked(Supplier<T> request) {
    try {
      return request.get();
    } catch (IllegalArgumentException e) {
      throw new RequestFailed(Problem.fieldInvalid(e.getMessage()), null);
    }
  }

  /**
   * Reads the basket of an earlier order.
   *
   * @param request the field {@code request} of what {@link FavouriteCalls#basket} returns
   */
  public static QuoteRequest read(JsonNode request) {
    try {
      return BASKET.readValue(request);
    } catch (IOException e) {
      Problem problem =
          Problem.madeHere(Problem.NOT_AN_ANSWER, "The basket in the answer is not readable", "");
      throw new RequestFailed(problem, null);
    }
  }

  /**
   * The body that takes dishes off an order.
   *
   * @param left how many are left, by the number of the line as people count, from 1
   * @param reason null if there is none
   */
  public static ObjectNode shorter(Map<Integer, Integer> left, String reason) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    ArrayNode lines = body.putArray("lines");
    left.forEach(
        (line, quantity) -> lines.addObject().put("line", line - 1).put("quantity", quantity));
    return reason == null ? body : body.put("reason", reason);
  }

  static ObjectNode json(QuoteRequest request) {
    return withoutAbsent(request);
  }

  static ObjectNode json(OrderRequest request) {
    ObjectNode json = withoutAbsent(request);
    if (json.get("deliverTo") instanceof ObjectNode deliverTo) {
      deliverTo.removeIf(JsonNode::isNull);
    }
    return json;
  }

  /** Leaves out null, which the API does not accept for every field, and a tip of 0. */
  private static ObjectNode withoutAbsent(Record request) {
    ObjectNode json = Json.mapper().valueToTree(request);
    json.removeIf(JsonNode::isNull);
    if (json.path("tipPence").asLong() == 0) {
      json.remove("tipPence");
    }
    return json;
  }
}
