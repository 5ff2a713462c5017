package grapevine.ordering.state;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the index by which orders are searched. The rows of operations are divided into segments by
 * their sequence numbers. A segment has an entry for each order and each amendment in its rows, and
 * knows which entries have a key. Segments are written in the background, so any of them can be
 * missing or incomplete.
 */
@NullMarked
public interface OrderSearchIndex {
  OrderSearchIndex NONE = new None();

  /** A segment has at most 2 to the power of this many rows. */
  int SEGMENT_BITS = 14;

  /**
   * @param lastRow the sequence number up to which its rows are indexed
   * @param entries how many it has
   * @param oldestMillis the earliest time under which one of its orders is filed
   * @param newestMillis the latest one
   */
  record Segment(long number, long lastRow, int entries, long oldestMillis, long newestMillis) {
    public static Segment empty(long number) {
      return new Segment(number, rowsBefore(number), 0, Long.MAX_VALUE, Long.MIN_VALUE);
    }

    /** The sequence number of the last row that belongs to an earlier segment. */
    public static long rowsBefore(long number) {
      return number << SEGMENT_BITS;
    }

    public static long numberOf(long sequence) {
      return (sequence - 1) >> SEGMENT_BITS;
    }
  }

  /** In the order of their numbers. */
  List<Segment> segments();

  /** The numbers of the segment's entries that have this key. */
  BitSet entriesWith(Segment segment, int key);

  /** Where the orders of these entries stand in their restaurants' lists. */
  List<ListCursor> placesOf(Segment segment, BitSet entries);

  /** An index without segments. */
  final class None implements OrderSearchIndex {
    private None() {}

    @Override
    public List<Segment> segments() {
      return List.of();
    }

    @Override
    public BitSet entriesWith(Segment segment, int key) {
      return new BitSet();
    }

    @Override
    public List<ListCursor> placesOf(Segment segment, BitSet entries) {
      return List.of();
    }
  }
}
