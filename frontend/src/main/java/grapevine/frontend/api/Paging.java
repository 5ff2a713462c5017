package grapevine.frontend.api;

import grapevine.frontend.http.QueryParameters;
import grapevine.ordering.Query;

/**
 * Reads the pagination parameters, {@code limit} and {@code cursor}. The front end treats cursors
 * as opaque; the replica managers validate them.
 */
public final class Paging {
  private Paging() {}

  public static int limit(QueryParameters parameters) {
    return parameters.number("limit", Query.DEFAULT_LIMIT, 1, Query.MAX_LIMIT);
  }

  public static String cursor(QueryParameters parameters) {
    return parameters.text("cursor").orElse(null);
  }
}
