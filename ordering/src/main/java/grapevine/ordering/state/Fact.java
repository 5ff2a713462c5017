package grapevine.ordering.state;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.ordering.Subjects;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;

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
        IndexEntry.ofFact(by.dot().n(), key, json.path("courier").textValue()),
        by.update().lamport(),
        by.update().requestHash(),
        Payload.of(Json.bytes(fact)),
        by.dot());
  }

  /** The value in the row that was found under the key's call id. */
  public static byte[] valueIn(OperationRow row, String key) {
    Fact fact =
        row.indexEntry().kind() == OperationKind.FACT
            ? Json.readOwn(row.body().bytes(), Fact.class)
            : null;
    if (fact == null || !fact.key.equals(key)) {
      throw new IllegalStateException("operation " + row.callId() + " is not the fact " + key);
    }
    return Json.bytes(fact.value);
  }
}
