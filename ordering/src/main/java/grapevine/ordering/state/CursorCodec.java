package grapevine.ordering.state;

import grapevine.common.Base64Url;
import grapevine.protocol.CallId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Converts between positions in lists and the opaque cursors that clients get. Cursors contain no
 * secret. The cursor formats must never change: clients keep cursors across upgrades, members of
 * different releases read each other's, and a reconciliation stores one.
 */
public final class CursorCodec {
  private static final short MAGIC = 0x6f31;
  private static final int POSITION_BYTES = Short.BYTES + 3 * Long.BYTES;
  private static final String VOUCHER_TAG = "v";
  private static final String LEDGER_TAG = "l";
  private static final char SCAN_SEPARATOR = '.';

  /**
   * The lists whose cursors start with a letter, so that a cursor of a different list is refused.
   */
  public enum Tag {
    NOTICES("n"),
    THREAD("t"),
    INBOX("i"),
    REVIEWS("r");

    private final String letter;

    Tag(String letter) {
      this.letter = letter;
    }
  }

  /**
   * A position in a scan through the orders of many restaurants.
   *
   * @param after null for the start of the restaurant's orders
   */
  public record ScanPosition(String restaurantId, ListCursor after) {}

  /** The text is not a valid cursor for this list. The query is answered with PARAMETER_INVALID. */
  public static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    Refused() {
      super(null, null, false, false);
    }
  }

  private CursorCodec() {}

  public static String encode(ListCursor position) {
    ByteBuffer bytes = ByteBuffer.allocate(POSITION_BYTES);
    bytes.putShort(MAGIC).putLong(position.atMillis());
    bytes.putLong(position.callId().high()).putLong(position.callId().low());
    return Base64Url.encode(bytes.array());
  }

  /** The cursor with which a list continues after this row. */
  public static String encode(Tag list, OperationRow row) {
    return list.letter + encode(ListCursor.at(row));
  }

  /** A null cursor means the first page. */
  public static ListCursor decode(String cursor) {
    if (cursor == null) {
      return ListCursor.START;
    }
    ByteBuffer bytes = ByteBuffer.wrap(Base64Url.decode(cursor).orElseThrow(Refused::new));
    if (bytes.remaining() != POSITION_BYTES || bytes.getShort() != MAGIC) {
      throw new Refused();
    }
    return new ListCursor(bytes.getLong(), new CallId(bytes.getLong(), bytes.getLong()));
  }

  /** A null cursor means the first page. */
  public static ListCursor decode(Tag list, String cursor) {
    return cursor == null ? ListCursor.START : decode(withoutTag(list.letter, cursor));
  }

  public static String encodeVoucherNumber(int number) {
    return VOUCHER_TAG + number;
  }

  public static int decodeVoucherNumber(String cursor) {
    String digits = withoutTag(VOUCHER_TAG, cursor);
    if (!digits.matches("[0-9]{1,9}")) {
      throw new Refused();
    }
    return Integer.parseInt(digits);
  }

  public static String encodeScan(ScanPosition position) {
    String after = position.after() == null ? "" : encode(position.after());
    return after + SCAN_SEPARATOR + position.restaurantId();
  }

  public static ScanPosition decodeScan(String cursor) {
    int cut = cursor.indexOf(SCAN_SEPARATOR);
    if (cut < 0) {
      throw new Refused();
    }
    return new ScanPosition(
        cursor.substring(cut + 1), cut == 0 ? null : decode(cursor.substring(0, cut)));
  }

  /** A position in a list of ledger entries. */
  public record LedgerPosition(long atMillis, String entryId) {}

  public static String encodeLedger(LedgerPosition position) {
    return LEDGER_TAG + position.atMillis() + SCAN_SEPARATOR + position.entryId();
  }

  public static LedgerPosition decodeLedger(String cursor) {
    String[] parts = withoutTag(LEDGER_TAG, cursor).split("\\.", 2);
    if (parts.length < 2 || !parts[0].matches("-?[0-9]{1,15}")) {
      throw new Refused();
    }
    return new LedgerPosition(Long.parseLong(parts[0]), parts[1]);
  }

  /** For the restaurant search, whose position is a text. */
  public static String encodeText(String position) {
    return Base64Url.encode(position.getBytes(StandardCharsets.UTF_8));
  }

  /** Empty for a malformed cursor, which the search reports with its own message. */
  public static Optional<String> decodeText(String cursor) {
    return Base64Url.decode(cursor).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  private static String withoutTag(String tag, String cursor) {
    if (!cursor.startsWith(tag)) {
      throw new Refused();
    }
    return cursor.substring(tag.length());
  }
}
