package grapevine.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/**
 * The base class of the immutable JSON objects that the API returns. The subclasses are not
 * records, so that later releases can add fields: a new field would change a record's constructor
 * and patterns.
 */
abstract class Document {
  private final JsonNode json;

  Document(JsonNode json) {
    this.json = json;
  }

  /** The whole JSON object, which also has the fields that this class has no method for. */
  public final String json() {
    return json.toString();
  }

  /** The JSON object. */
  @Override
  public final String toString() {
    return json();
  }

  /** Whether both have the same JSON. */
  @Override
  public final boolean equals(Object other) {
    return other instanceof Document document && document.json.equals(json);
  }

  @Override
  public final int hashCode() {
    return json.hashCode();
  }

  final JsonNode at(String field) {
    return json.path(field);
  }

  final String text(String field) {
    return at(field).asText();
  }

  final long number(String field) {
    return at(field).asLong();
  }

  final boolean isTrue(String field) {
    return at(field).asBoolean();
  }

  final Optional<String> optionalText(String field) {
    return Optional.ofNullable(at(field).asText(null));
  }

  final Optional<Instant> time(String field) {
    return optionalText(field).map(text -> OffsetDateTime.parse(text).toInstant());
  }

  final <T> List<T> list(String field, Function<JsonNode, T> item) {
    return list(at(field), item);
  }

  static <T> List<T> list(JsonNode array, Function<JsonNode, T> item) {
    return StreamSupport.stream(array.spliterator(), false).map(item).toList();
  }
}
