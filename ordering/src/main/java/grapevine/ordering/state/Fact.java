package grapevine.ordering.state;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.RecentResults;
import grapevine.ordering.ImmutableFact;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A key-value pair that a forced update has written (R23), stored as the body of a row. The row's
 * call id is derived from the fact's key, so facts are treated like executed operations: the digest
 * and snapshots contain them, and peers can repair them. Writing a new value for a key replaces its
 * row.
 *
 * @param op always {@link #OP}, by which the row is indexed
 */
public record Fact(String op, String key, JsonNode value) {
  public static final String OP = IndexEntry.FACT_OP;

  // How this record is written as JSON. Each decision reads and writes many, so no parser does it.
  private static final byte[] BEFORE_KEY =
      ("{\"op\":\"" + OP + "\",\"key\":").getBytes(StandardCharsets.UTF_8);
  private static final byte[] BEFORE_VALUE = ",\"value\":".getBytes(StandardCharsets.UTF_8);

  // A payment's next step, the work lists and the outbox use the same few facts in quick
  // succession.
  private static final int REMEMBERED_MAX = 256;
  private static final int REMEMBERED_BYTES_MAX = 4 << 10;
  private static final RecentResults<String, CallId> CALL_IDS =
      new RecentResults<>(REMEMBERED_MAX, IndexKeys::ofFact);
  private static final RecentResults<Unparsed, Object> VALUES =
      new RecentResults<>(REMEMBERED_MAX, Unparsed::parse);

  /** Only its bytes and its type decide what a value is. */
  private record Unparsed(OperationRow row, Class<?> type) {
    Object parse() {
      return Json.readOwn(valueIn(row, keyIn(row)), type);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Unparsed that
          && type == that.type
          && row.body().equals(that.row.body());
    }

    /** Equal bodies have the same key. So a fact's new value displaces its old one. */
    @Override
    public int hashCode() {
      return Long.hashCode(row.callId().low());
    }
  }

  public static CallId callId(String key) {
    return CALL_IDS.of(key);
  }

  /**
   * @param value a JSON object, as {@link Json} writes it
   * @param by the forced record that wrote the fact; its dot shows how new the fact is
   */
  public static OperationRow row(long sequence, String key, byte[] value, LogRecord by) {
    if (!by.origin().equals(MemberId.FORCED)) {
      throw new IllegalArgumentException(by.dot() + " is not a forced record");
    }
    byte[] quoted = Json.bytes(key);
    ByteBuffer body =
        ByteBuffer.allocate(
            BEFORE_KEY.length + quoted.length + BEFORE_VALUE.length + value.length + 1);
    body.put(BEFORE_KEY).put(quoted).put(BEFORE_VALUE).put(value).put((byte) '}');
    return new OperationRow(
        sequence,
        callId(key),
        indexEntry(by.dot().n(), key, value),
        by.update().lamport(),
        0, // The hash of the request would outlive an erasure.
        Payload.of(body.array()),
        by.dot());
  }

  private static IndexEntry indexEntry(long forced, String key, byte[] value) {
    String text = new String(value, StandardCharsets.ISO_8859_1);
    if (!text.contains("\"courier\"") && !text.contains("\"audience\"")) {
      return IndexEntry.ofFact(forced, key, null, null);
    }
    String courier = null;
    String audience = null;
    try (JsonParser parser = Json.mapper().createParser(value)) {
      parser.disable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
      parser.nextToken();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        if (name.equals("courier")) {
          courier = parser.nextTextValue();
        } else if (name.equals("audience")) {
          audience = parser.nextTextValue();
        } else {
          parser.nextToken();
        }
        parser.skipChildren();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the fact " + key + " is no JSON", e);
    }
    return IndexEntry.ofFact(forced, key, courier, audience);
  }

  /** The key in the row of a fact. The value is not read. */
  public static String keyIn(OperationRow row) {
    byte[] body = row.body().bytes();
    int end = endOfKey(row);
    String quoted =
        new String(body, BEFORE_KEY.length, end - BEFORE_KEY.length, StandardCharsets.UTF_8);
    return quoted.indexOf('\\') < 0
        ? quoted.substring(1, quoted.length() - 1)
        : Json.read(quoted, String.class);
  }

  /** The value in the row of a fact, whatever its key. Callers share an {@link ImmutableFact}. */
  public static <T> T read(OperationRow row, Class<T> type) {
    Unparsed value = new Unparsed(row, type);
    boolean isShared =
        ImmutableFact.class.isAssignableFrom(type) && row.body().length() <= REMEMBERED_BYTES_MAX;
    return type.cast(isShared ? VALUES.of(value) : value.parse());
  }

  /** The same for the row that was found under the key's call id. */
  public static <T> T read(OperationRow row, String key, Class<T> type) {
    requireKey(row, key);
    return read(row, type);
  }

  /** The value in the row that was found under the key's call id. */
  public static byte[] valueIn(OperationRow row, String key) {
    requireKey(row, key);
    byte[] body = row.body().bytes();
    // The value is the last field, so only the closing brace follows it.
    return Arrays.copyOfRange(body, endOfKey(row) + BEFORE_VALUE.length, body.length - 1);
  }

  private static void requireKey(OperationRow row, String key) {
    if (row.indexEntry().kind() != OperationKind.FACT || !keyIn(row).equals(key)) {
      // Without the key, which can hold a name.
      throw new IllegalStateException("operation " + row.callId() + " is not the wanted fact");
    }
  }

  /** The place after the key's closing quotation mark. */
  private static int endOfKey(OperationRow row) {
    byte[] body = row.body().bytes();
    int at = BEFORE_KEY.length + 1;
    while (at < body.length && body[at] != '"') {
      at += body[at] == '\\' ? 2 : 1;
    }
    if (!has(body, 0, BEFORE_KEY) || !has(body, at + 1, BEFORE_VALUE)) {
      throw new IllegalStateException("operation " + row.callId() + " is not a fact");
    }
    return at + 1;
  }

  private static boolean has(byte[] body, int at, byte[] part) {
    return at + part.length <= body.length
        && Arrays.equals(body, at, at + part.length, part, 0, part.length);
  }
}
