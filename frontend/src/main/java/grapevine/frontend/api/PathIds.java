package grapevine.frontend.api;

import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.text.TextCleaner;

/**
 * Reads the id in a URL path. A malformed id is reported as not found, without a call to the
 * cluster.
 */
public final class PathIds {
  private PathIds() {}

  public static String order(ApiRequest request) {
    return order(request.capture(0));
  }

  public static String order(String id) {
    if (DerivedIds.parseOrderId(id).isEmpty()) {
      throw ProblemCode.ORDER_UNKNOWN.refused();
    }
    return id;
  }

  public static String restaurant(ApiRequest request) {
    return restaurant(request.capture(0));
  }

  public static String restaurant(String id) {
    if (id.isBlank() || id.length() > Bounds.ID_CHARS || !id.equals(TextCleaner.line(id))) {
      throw ProblemCode.RESTAURANT_UNKNOWN.refused();
    }
    return id;
  }
}
