package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import grapevine.common.PermittedSubtypes;

/**
 * What a replica manager answers to a {@link Query}. The wrapper and its type tag stay inside the
 * cluster; clients get the wrapped body, which has API v1's shape.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "a")
@PermittedSubtypes(Query.Declarations.class)
public interface Answer {

  /** {@code code} is one of API v1's, such as RESTAURANT_UNKNOWN. */
  record NotFound(String code, String detail) implements Answer {}

  /** A well-formed question that makes no sense, such as a cursor of another query. */
  record Invalid(String code, String pointer, String detail) implements Answer {}

}
