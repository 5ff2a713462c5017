package grapevine.ordering.state;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.ordering.Subjects;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;

/**
 * A fact that forced updates have left (R23), as the body of a row. The row's call id is derived
 * from the fact's key. So facts are treated like executed operations: the digest and snapshots
 * contain them, and peers can repair them. A later value replaces the row.
 *
 * @param op always {@link #OP}, by which the row is indexed
 */
public record Fact(String op, String key, JsonNode value) {
  public static final String OP = "fact";

  public static CallId callId(String key) {
    return Subjects.ofFact(key);
  }

  /**
   * @param value a JSON object
   * @param by the forced record that wrote the fact; its dot shows how new the fact is
   */
  public static OperationRow row(long sequence, String key, byte[] value, LogRecord by) {
    if (!by.origin().equals(MemberId.FORCED)) {
      throw new IllegalArgumentException(by.dot() + " is no forced record");
    }
    JsonNode json = Json.read(value, JsonNode.class);
    Fact fact = new Fact(OP, key, json);
    return new OperationRow(
        sequence,
        callId(key),
        IndexEntry.ofFact(
            by.dot().n(), key, json.path("courier").textValue(), json.path("audience").textValue()),
        by.update().lamport(),
        0, // The hash of the request would outlive an erasure.
        Payload.of(Json.bytes(fact)),
        by.dot());
  }

  /** The key in the row of a fact. The value is not read. */
  public static String keyIn(OperationRow row) {
    try (JsonParser parser = parserAt("key", row.body().bytes())) {
      return parser.getText();
    } catch (IOException e) {
      throw new UncheckedIOException("operation " + row.callId() + " is no fact", e);
    }
  }

  /** The value in the row that was found under the key's call id. */
  public static byte[] valueIn(OperationRow row, String key) {
    if (row.indexEntry().kind() != OperationKind.FACT || !keyIn(row).equals(key)) {
      throw new IllegalStateException("operation " + row.callId() + " is not the fact " + key);
    }
    byte[] body = row.body().bytes();
    try (JsonParser parser = parserAt("value", body)) {
      // The value is the last field, so only the closing brace follows it.
      int begin = (int) parser.currentTokenLocation().getByteOffset();
      return Arrays.copyOfRange(body, begin, body.length - 1);
    } catch (IOException e) {
      throw new UncheckedIOException("operation " + row.callId() + " is no fact", e);
    }
  }

  private static JsonParser parserAt(String field, byte[] body) throws IOException {
    JsonParser parser = Json.mapper().createParser(body);
    parser.nextToken();
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      parser.nextToken();
      if (name.equals(field)) {
        return parser;
      }
      parser.skipChildren();
    }
    throw new IOException("it has no " + field);
  }
}
