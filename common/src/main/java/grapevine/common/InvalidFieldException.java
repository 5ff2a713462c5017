package grapevine.common;

import java.util.Map;

/**
 * Thrown by a record's constructor when a field is invalid. The exception names the field, so that
 * the API's error response can report which field is wrong.
 */
public final class InvalidFieldException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final String field;
  private final String key;
  private final transient Map<String, ?> values;

  /**
   * @param field its name in JSON
   * @param detail for the client
   */
  public InvalidFieldException(String field, String detail) {
    this(field, detail, Map.of());
  }

  /** For a detail that is a text of the catalogue, with the values of its placeholders. */
  public InvalidFieldException(String field, String key, Map<String, ?> values) {
    super(Placeholders.fill(key, values));
    this.field = field;
    this.key = key;
    this.values = values;
  }

  public String field() {
    return field;
  }

  public String key() {
    return key;
  }

  public Map<String, ?> values() {
    return values;
  }
}
