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
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the {@link OrderSearchIndex}. An order has about 70 keys, and a row for each would cost
 * more than the order itself. So a segment has a few hundred large rows, its parts. The first parts
 * are buckets of keys, with one integer for each key of each entry, and looking up a key reads one
 * bucket. The other parts list the places of the entries.
 *
 * <p>The index is derived from the rows of operations, so it needs no schema version.
 */
@NullMarked
record OrderSearchTable(SqliteConnection connection) implements OrderSearchIndex {
  static final String TABLE = "order_search";

  /** What is left of a key then shares an integer with the number of an entry. */
  private static final int BUCKET_BITS = SearchKeys.KEY_BITS + SEGMENT_BITS - Integer.SIZE;

  private static final int BUCKETS = 1 << BUCKET_BITS;

  /** So many places fit into one page of the file. */
  private static final int PLACES_PER_PART = 128;

  private static final int PARTS = BUCKETS + (1 << SEGMENT_BITS) / PLACES_PER_PART;
  private static final int PLACE_BYTES = 3 * Long.BYTES;
  private static final int ENTRY_MASK = (1 << SEGMENT_BITS) - 1;

  /** Creates the tables in the open transaction, unless they are there. */
  void create() {
    connection.update(
        """
        CREATE TABLE IF NOT EXISTS order_search (
          segment INTEGER PRIMARY KEY, last_row INTEGER NOT NULL, entries INTEGER NOT NULL,
          oldest_millis INTEGER NOT NULL, newest_millis INTEGER NOT NULL, crc INTEGER NOT NULL)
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
        "SELECT segment, last_row, entries, oldest_millis, newest_millis, crc FROM order_search"
            + " ORDER BY segment");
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
    Map<Integer, byte[]> parts = new HashMap<>();
    List<ListCursor> found = new ArrayList<>();
    for (int entry : entries.stream().toArray()) {
      byte[] part = parts.computeIfAbsent(placesPart(entry), it -> part(segment.number(), it));
      ByteBuffer places = ByteBuffer.wrap(part).position(entry % PLACES_PER_PART * PLACE_BYTES);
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
    appendKeys(segment, entries);
    List<ListCursor> places = entries.stream().map(OrderSearchEntry::place).toList();
    appendPlaces(segment, places);
    LongSummaryStatistics times =
        places.stream().mapToLong(ListCursor::atMillis).summaryStatistics();
    put(
        new Segment(
            segment.number(),
            lastRow,
            segment.entries() + entries.size(),
            Math.min(segment.oldestMillis(), times.getMin()),
            Math.max(segment.newestMillis(), times.getMax())));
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

  /** A new segment gets its empty buckets too, so that a missing one shows damage. */
  private void appendKeys(Segment segment, List<OrderSearchEntry> entries) {
    List<IntStream.Builder> buckets = Stream.generate(IntStream::builder).limit(BUCKETS).toList();
    for (int i = 0; i < entries.size(); i++) {
      int entry = segment.entries() + i;
      entries.get(i).eachKey(key -> buckets.get(key % BUCKETS).add(posting(key, entry)));
    }
    boolean isNew = segment.equals(Segment.empty(segment.number()));
    for (int bucket = 0; bucket < BUCKETS; bucket++) {
      int[] added = buckets.get(bucket).build().toArray();
      if (isNew || added.length > 0) {
        byte[] old = isNew ? new byte[0] : part(segment.number(), bucket);
        ByteBuffer postings = ByteBuffer.allocate(old.length + added.length * Integer.BYTES);
        postings.put(old).asIntBuffer().put(added);
        putPart(segment.number(), bucket, postings.array());
      }
    }
  }

  private void appendPlaces(Segment segment, List<ListCursor> places) {
    for (int done = 0; done < places.size(); ) {
      int entry = segment.entries() + done;
      int kept = entry % PLACES_PER_PART;
      int added = Math.min(PLACES_PER_PART - kept, places.size() - done);
      ByteBuffer part = ByteBuffer.allocate((kept + added) * PLACE_BYTES);
      if (kept > 0) {
        part.put(part(segment.number(), placesPart(entry)));
      }
      for (ListCursor place : places.subList(done, done + added)) {
        part.putLong(place.atMillis()).putLong(place.callId().high()).putLong(place.callId().low());
      }
      putPart(segment.number(), placesPart(entry), part.array());
      done += added;
    }
  }

  private static int placesPart(int entry) {
    return BUCKETS + entry / PLACES_PER_PART;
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
        "INSERT OR REPLACE INTO order_search VALUES (?, ?, ?, ?, ?, ?)",
        segment.number(),
        segment.lastRow(),
        (long) segment.entries(),
        segment.oldestMillis(),
        segment.newestMillis(),
        checksum(segment).value());
  }

  private static Segment verified(ResultSet row) throws SQLException {
    Segment segment =
        new Segment(row.getLong(1), row.getLong(2), row.getInt(3), row.getLong(4), row.getLong(5));
    checksum(segment).verify(row.getLong(6), TABLE, segment.number());
    return segment;
  }

  private static RowChecksum checksum(Segment segment) {
    return new RowChecksum()
        .add(segment.number())
        .add(segment.lastRow())
        .add(segment.entries())
        .add(segment.oldestMillis())
        .add(segment.newestMillis());
  }
}
