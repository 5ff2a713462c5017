package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import grapevine.common.Json;
import grapevine.common.PermittedSubtypes;
import grapevine.protocol.Payload;

/**
 * The result that a replica manager returns for a read request ({@link Query}). An answer's wrapper
 * and type tag stay inside the cluster; clients get only the wrapped body, in the format of API v1.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "a")
@PermittedSubtypes(Query.Declarations.class)
public interface Answer {

  /** The answer that a replica manager of this cluster has sent. */
  static Answer in(Payload payload) {
    return payload
        .decoded(Answer.class)
        .orElseGet(() -> Json.readOwn(payload.bytes(), Answer.class));
  }

  /**
   * The requested resource does not exist. {@code code} is a problem code of API v1, such as
   * RESTAURANT_UNKNOWN.
   */
  record NotFound(String code, String detail) implements Answer {}

  /** The query is well-formed but has an invalid value, such as a cursor from a different query. */
  record Invalid(String code, String pointer, String detail) implements Answer {}
}
