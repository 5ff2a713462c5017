package grapevine.database;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.OrderSearchEntry;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OrderSearchIndex;
import grapevine.ordering.text.SearchKeys;
import grapevine.protocol.CallId;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the {@link OrderSearchIndex}. An order has about 70 keys, and a row for each would cost
 * more than the order itself. So a segment has a fixed number of large rows, its parts. One part
 * lists the places of the entries. Each of the others is a bucket of keys, with one integer for
 * each key of each entry. Looking up a key reads one bucket.
 *
 * <p>The index is derived from the rows of operations, so it needs no schema version.
 */
@NullMarked
record OrderSearchTable(SqliteConnection connection) implements OrderSearchIndex {
  static final String TABLE = "order_search";

  /** What is left of a key then shares an integer with the number of an entry. */
  private static final int BUCKET_BITS = SearchKeys.KEY_BITS + SEGMENT_BITS - Integer.SIZE;

  private static final int BUCKETS = 1 << BUCKET_BITS;
  private static final int PLACES_PART = BUCKETS;
  private static final int PARTS = BUCKETS + 1;
  private static final int PLACE_BYTES = 3 * Long.BYTES;
  private static final int ENTRY_MASK = (1 << SEGMENT_BITS) - 1;

  /** Creates the tables in the open transaction, unless they are there. */
  void create() {
    connection.update(
        """
        CREATE TABLE IF NOT EXISTS order_search (
          segment INTEGER PRIMARY KEY, last_row INTEGER NOT NULL, oldest_millis INTEGER NOT NULL,
          newest_millis INTEGER NOT NULL, crc INTEGER NOT NULL)
        """);
    connection.update(
        """
        CREATE TABLE IF NOT EXISTS order_search_part (
          id INTEGER PRIMARY KEY, crc INTEGER NOT NULL, body BLOB NOT NULL)
        """);
  }

  @Override
  public List<Segment> segments() {
    return connection.all(
        OrderSearchTable::verified,
        "SELECT segment, last_row, oldest_millis, newest_millis, crc FROM order_search ORDER BY segment");
  }

  @Override
  public BitSet entriesWith(Segment segment, int key) {
    byte[] bucket = part(segment.number(), key % BUCKETS);
    int[] postings = new int[bucket.length / Integer.BYTES];
    ByteBuffer.wrap(bucket).asIntBuffer().get(postings);
    int sought = posting(key, 0);
    BitSet entries = new BitSet();
    for (int posting : postings) {
      if ((posting & ~ENTRY_MASK) == sought) {
        entries.set(posting & ENTRY_MASK);
      }
    }
    return entries;
  }

  @Override
  public List<ListCursor> placesOf(Segment segment, BitSet entries) {
    ByteBuffer places = ByteBuffer.wrap(part(segment.number(), PLACES_PART));
    List<ListCursor> found = new ArrayList<>();
    for (int entry : entries.stream().toArray()) {
      places.position(entry * PLACE_BYTES);
      found.add(new ListCursor(places.getLong(), new CallId(places.getLong(), places.getLong())));
    }
    return found;
  }

  /**
   * Adds the entries of the segment's next rows, in the open transaction.
   *
   * @param lastRow the sequence number of the last of these rows
   */
  void append(Segment segment, long lastRow, List<OrderSearchEntry> entries) {
    long number = segment.number();
    boolean isNew = segment.equals(Segment.empty(number));
    byte[] oldPlaces = isNew ? new byte[0] : part(number, PLACES_PART);
    ByteBuffer places = ByteBuffer.allocate(oldPlaces.length + entries.size() * PLACE_BYTES);
    places.put(oldPlaces);
    List<IntStream.Builder> buckets = Stream.generate(IntStream::builder).limit(BUCKETS).toList();
    long oldestMillis = segment.oldestMillis();
    long newestMillis = segment.newestMillis();
    for (OrderSearchEntry entry : entries) {
      int entryNumber = places.position() / PLACE_BYTES;
      entry.eachKey(key -> buckets.get(key % BUCKETS).add(posting(key, entryNumber)));
      ListCursor place = entry.place();
      places.putLong(place.atMillis()).putLong(place.callId().high()).putLong(place.callId().low());
      oldestMillis = Math.min(oldestMillis, place.atMillis());
      newestMillis = Math.max(newestMillis, place.atMillis());
    }
    for (int bucket = 0; bucket < BUCKETS; bucket++) {
      int[] added = buckets.get(bucket).build().toArray();
      if (isNew || added.length > 0) {
        byte[] old = isNew ? new byte[0] : part(number, bucket);
        ByteBuffer postings = ByteBuffer.allocate(old.length + added.length * Integer.BYTES);
        postings.put(old).asIntBuffer().put(added);
        putPart(number, bucket, postings.array());
      }
    }
    putPart(number, PLACES_PART, places.array());
    put(new Segment(number, lastRow, oldestMillis, newestMillis));
  }

  /** The numbers of the segments with a row of this order or event, or an event of this order. */
  List<Long> segmentsOf(CallId callId) {
    return connection
        .all(
            row -> Segment.numberOf(row.getLong(1)),
            "SELECT id FROM operation WHERE call_high = ? AND kind IN (?, ?)"
                + " UNION ALL SELECT id FROM operation WHERE subject = ? AND kind = ?",
            OperationTable.column(callId.high()),
            OperationKind.ORDER.number(),
            OperationKind.ORDER_EVENT.number(),
            IndexKeys.ofOrder(callId),
            OperationKind.ORDER_EVENT.number())
        .stream()
        .distinct()
        .toList();
  }

  void delete(long segment) {
    connection.update("DELETE FROM order_search WHERE segment = ?", segment);
    connection.update(
        "DELETE FROM order_search_part WHERE id >= ? AND id < ?",
        partId(segment, 0),
        partId(segment + 1, 0));
  }

  void clear() {
    connection.update("DELETE FROM order_search");
    connection.update("DELETE FROM order_search_part");
  }

  /** For a copy, which lacks the tables if an earlier release has made it. */
  void drop() {
    connection.update("DROP TABLE IF EXISTS order_search");
    connection.update("DROP TABLE IF EXISTS order_search_part");
  }

  private static int posting(int key, int entry) {
    return (key >>> BUCKET_BITS) << SEGMENT_BITS | entry;
  }

  private byte[] part(long segment, int part) {
    long id = partId(segment, part);
    return connection
        .first(
            row -> {
              byte[] stored = row.getBytes(2);
              byte[] body = stored == null ? new byte[0] : stored;
              new RowChecksum().add(id).add(body).verify(row.getLong(1), TABLE, segment);
              return body;
            },
            "SELECT crc, body FROM order_search_part WHERE id = ?",
            id)
        .orElseThrow(
            () -> new DamagedRecordException(TABLE, Long.toString(segment), "a part is missing"));
  }

  private void putPart(long segment, int part, byte[] body) {
    long id = partId(segment, part);
    connection.update(
        "INSERT OR REPLACE INTO order_search_part VALUES (?, ?, ?)",
        id,
        new RowChecksum().add(id).add(body).value(),
        body);
  }

  private static long partId(long segment, int part) {
    return segment * PARTS + part;
  }

  private void put(Segment segment) {
    connection.update(
        "INSERT OR REPLACE INTO order_search VALUES (?, ?, ?, ?, ?)",
        segment.number(),
        segment.lastRow(),
        segment.oldestMillis(),
        segment.newestMillis(),
        checksum(segment).value());
  }

  private static Segment verified(ResultSet row) throws SQLException {
    Segment segment = new Segment(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4));
    checksum(segment).verify(row.getLong(5), TABLE, segment.number());
    return segment;
  }

  private static RowChecksum checksum(Segment segment) {
    return new RowChecksum()
        .add(segment.number())
        .add(segment.lastRow())
        .add(segment.oldestMillis())
        .add(segment.newestMillis());
  }
}
