package grapevine.frontend.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import grapevine.common.Json;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.text.TextCleaner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Set;

/**
 * Copies a JSON request body and {@link TextCleaner cleans} every string in it, because JSON
 * escapes can produce control characters and unpaired surrogates. Endpoints therefore never see
 * control characters.
 */
final class JsonSanitizer {
  /** The fields that people write in several lines. All others have one line. */
  private static final Set<String> OF_LINES =
      Set.of("note", "text", "reason", "description", "address", "notice", "terms");

  private static final byte DELETE = 0x7f;

  private JsonSanitizer() {}

  static byte[] copy(byte[] json) {
    ByteArrayOutputStream copied = new ByteArrayOutputStream(json.length);
    try (JsonParser parser = Json.mapper().createParser(json);
        JsonGenerator generator = Json.mapper().createGenerator(copied)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        copy(parser, token, generator);
      }
    } catch (IOException e) {
      throw malformed("The body is not well-formed JSON, or it has a duplicate field.");
    }
    return copied.toByteArray();
  }

  /**
   * @param field null for an entry of a list, which has one line
   */
  private static boolean isOfLines(String field) {
    return field != null && OF_LINES.contains(field);
  }

  private static void copy(JsonParser parser, JsonToken token, JsonGenerator generator)
      throws IOException {
    switch (token) {
      case FIELD_NAME -> {
        String name = parser.currentName();
        if (!name.equals(TextCleaner.line(name))) {
          throw malformed("A field name contains control characters or invalid Unicode.");
        }
        generator.writeFieldName(name);
      }
      case VALUE_STRING ->
          generator.writeString(
              isOfLines(parser.currentName())
                  ? TextCleaner.lines(parser.getText())
                  : TextCleaner.line(parser.getText()));
      // As text, because a number that is too large is refused later, with its pointer.
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> generator.writeNumber(parser.getText());
      default -> generator.copyCurrentEvent(parser);
    }
  }

  /**
   * Whether a body certainly has clean strings only, because it consists of printable ASCII without
   * escapes. This saves parsing most bodies twice. Line ends and tabs are allowed here, because the
   * JSON parser accepts them only between values.
   */
  static boolean isPlainAscii(byte[] json) {
    for (byte b : json) {
      boolean isBetweenValues = b == '\n' || b == '\r' || b == '\t';
      if ((b < ' ' && !isBetweenValues) || b == DELETE || b == '\\') {
        return false;
      }
    }
    return true;
  }

  private static RuntimeException malformed(String detail) {
    return ProblemCode.MALFORMED_JSON.refused(detail);
  }
}
