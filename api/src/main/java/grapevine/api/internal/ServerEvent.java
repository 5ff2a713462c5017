package grapevine.api.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.EOFException;
import java.io.IOException;
import okio.BufferedSource;

/**
 * One server-sent event, whose data is one line of JSON as front ends write it.
 *
 * @param name empty if it has none
 * @param id empty if it has none
 * @param data null if it has none, as after a comment
 */
record ServerEvent(String name, String id, JsonNode data) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** A body can hold a page of 100 orders, and an event a list of 1,000. */
  static final long LINE_BYTES_MAX = 10 * FrontEndConnection.BODY_LIMIT_BYTES;

  /**
   * Reads up to the next empty line.
   *
   * @throws IOException at the end of the stream too
   * @throws RequestFailed if a line is too long, because the next connection would bring it again
   */
  static ServerEvent read(BufferedSource lines) throws IOException {
    String name = "";
    String id = "";
    JsonNode data = null;
    for (String line = line(lines); !line.isEmpty(); line = line(lines)) {
      if (line.startsWith("event:")) {
        name = line.substring(6).strip();
      } else if (line.startsWith("id:")) {
        id = line.substring(3).strip();
      } else if (line.startsWith("data:")) {
        data = MAPPER.readTree(line.substring(5));
      }
    }
    return new ServerEvent(name, id, data);
  }

  private static String line(BufferedSource lines) throws IOException {
    try {
      return lines.readUtf8LineStrict(LINE_BYTES_MAX);
    } catch (EOFException e) {
      if (lines.getBuffer().size() <= LINE_BYTES_MAX) {
        throw e;
      }
      String detail = "An event is longer than " + LINE_BYTES_MAX + " bytes.";
      throw new RequestFailed(
          Problem.madeHere(Problem.NOT_AN_ANSWER, "The stream cannot be read", detail), null);
    }
  }
}
