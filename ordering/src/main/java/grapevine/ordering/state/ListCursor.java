package grapevine.ordering.state;

import grapevine.protocol.CallId;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Comparator;

/**
 * Marks where a page of a list ended. It is opaque to clients, has a fixed length and contains no
 * secret. {@code atMillis} is what the list is sorted by: the time when a row was made, or its
 * Lamport timestamp.
 */
public record ListCursor(long atMillis, CallId callId) {
  private static final short KIND = 0x6f31;
  private static final int BYTES = Short.BYTES + 3 * Long.BYTES;

  /** The start of a list, before its newest row. */
  public static final ListCursor START = new ListCursor(Long.MAX_VALUE, new CallId(-1, -1));

  public static final Comparator<ListCursor> OLDEST_FIRST =
      Comparator.comparingLong(ListCursor::atMillis).thenComparing(ListCursor::callId);

  /** The position between all rows up to this time and all later ones. */
  public static ListCursor endOf(long atMillis) {
    return new ListCursor(atMillis, START.callId);
  }

  /** Whether the row comes after this position in a list that starts with the newest row. */
  boolean isBefore(OperationRow row) {
    int byTime = Long.compare(row.indexEntry().atMillis(), atMillis);
    return (byTime != 0 ? byTime : row.callId().compareTo(callId)) < 0;
  }

  /** The position right after this row. */
  public static ListCursor at(OperationRow row) {
    return new ListCursor(row.indexEntry().atMillis(), row.callId());
  }

  public String encode() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    bytes.putShort(KIND).putLong(atMillis).putLong(callId.high()).putLong(callId.low());
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
  }

  /** Decodes a cursor. The text is null for the first page. */
  public static ListCursor decodeOrStart(String text) {
    return text == null ? START : decode(text);
  }

  /**
   * @throws Refused if the text is no cursor of this kind
   */
  public static ListCursor decode(String text) {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
      if (bytes.remaining() != BYTES || bytes.getShort() != KIND) {
        throw new Refused();
      }
      return new ListCursor(bytes.getLong(), new CallId(bytes.getLong(), bytes.getLong()));
    } catch (IllegalArgumentException notBase64) {
      throw new Refused();
    }
  }

  /** The text is not a cursor of this list. The query is then answered with a refusal. */
  public static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Refused() {
      super(null, null, false, false);
    }
  }
}
