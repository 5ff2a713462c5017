package grapevine.benchmark.evening;

/**
 * Finds fields in the compact JSON of a front end without parsing it. A quoted name with its colon
 * cannot be part of a string, because quotes are escaped there.
 */
final class JsonText {
  private JsonText() {}

  /**
   * Returns the value of the next such field; null if there is none, or if it is not a string.
   *
   * @param field with its quotes and colon
   */
  static String string(String json, String field, int from) {
    int at = json.indexOf(field, from);
    int quote = at + field.length();
    return at < 0 || json.charAt(quote) != '"'
        ? null
        : json.substring(quote + 1, json.indexOf('"', quote + 1));
  }
}
