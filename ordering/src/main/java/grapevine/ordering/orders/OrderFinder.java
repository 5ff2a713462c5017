package grapevine.ordering.orders;

import grapevine.ordering.OperationKind;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.OrderSearchIndex;
import grapevine.ordering.state.OrderSearchIndex.Segment;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.text.SearchKeys;
import grapevine.ordering.text.SearchTerm;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Lists a restaurant's orders, the newest first, and passes over those that cannot match a search.
 * The caller still has to check each order. The {@link OrderSearchIndex} names the candidates, and
 * the few rows that it lacks are read one by one. If it lacks many, or the text is too short, every
 * order is a candidate. One instance serves one query.
 */
@NullMarked
public final class OrderFinder {
  /** With more, reading them all could take longer than a query may. */
  private static final int UNINDEXED_ROWS_MAX = 8_192;

  private final CommittedState committed;
  private final long sinceMillis;
  private final SearchKeys sought;
  private final OrderSearchIndex index;
  private final List<Segment> segments;
  private final boolean isIndexUsable;

  /** The rows that the index lacks, by the keys of their restaurants' lists. */
  private final Map<Long, List<RowOfOrder>> unindexed = new HashMap<>();

  /** The candidates of all restaurants in the segments that were read so far. */
  private final Map<Segment, BitSet> candidatesBySegment = new HashMap<>();

  private final Map<Long, Candidates> candidatesByList = new HashMap<>();

  private record RowOfOrder(OperationRow row, OperationRow order) {}

  private record RowRange(long after, long upTo) {}

  /**
   * @param text the number of an order or a receipt, or else a {@link SearchTerm}
   * @param sinceMillis leaves out the orders that are filed under an earlier time
   */
  public OrderFinder(CommittedState committed, String text, long sinceMillis)
      throws CommittedState.Outdated {
    this.committed = committed;
    this.sinceMillis = sinceMillis;
    this.sought =
        ReceiptNumbers.parse(text)
            .map(number -> SearchKeys.forWhole(number.orderNumber()))
            .orElseGet(() -> new SearchTerm(text).keys());
    this.index = committed.searchIndex();
    this.segments = index.segments();
    List<RowRange> gaps = gaps();
    this.isIndexUsable =
        !sought.words().isEmpty()
            && gaps.stream().mapToLong(gap -> gap.upTo - gap.after).sum() <= UNINDEXED_ROWS_MAX;
    if (isIndexUsable) {
      for (RowRange gap : gaps) {
        readUnindexed(gap);
      }
    }
  }

  /**
   * The next candidates; fewer than the limit only at the end.
   *
   * @param list the key of the restaurant's orders
   */
  public List<OperationRow> next(long list, ListCursor after, int limit)
      throws CommittedState.Outdated {
    if (!isIndexUsable) {
      return committed.newest(RowIndex.AUDIENCE, list, OperationKind.ORDER, after, limit).stream()
          .takeWhile(row -> row.indexEntry().atMillis() >= sinceMillis)
          .toList();
    }
    Candidates candidates = candidatesByList.computeIfAbsent(list, Candidates::new);
    List<OperationRow> rows = new ArrayList<>();
    for (ListCursor at = after; rows.size() < limit; ) {
      Optional<ListCursor> next = candidates.after(at);
      if (next.isEmpty()) {
        break;
      }
      at = next.get();
      // Keys can collide, and a variant of the order may have replaced the indexed row (R10).
      order(at.callId())
          .filter(row -> RowIndex.AUDIENCE.has(list, row) && ListCursor.at(row).equals(next.get()))
          .ifPresent(rows::add);
    }
    return rows;
  }

  private List<RowRange> gaps() {
    List<RowRange> gaps = new ArrayList<>();
    long covered = 0;
    for (Segment segment : segments) {
      long start = Math.min(Segment.rowsBefore(segment.number()), committed.writtenSequence());
      gaps.add(new RowRange(covered, start));
      covered = Math.min(segment.lastRow(), committed.writtenSequence());
    }
    gaps.add(new RowRange(covered, committed.sequence()));
    gaps.removeIf(gap -> gap.after == gap.upTo);
    return gaps;
  }

  private void readUnindexed(RowRange gap) throws CommittedState.Outdated {
    for (OperationRow row : committed.between(gap.after, gap.upTo, OrderSearchEntry.KINDS)) {
      Optional<CallId> id = OrderSearchEntry.orderOf(row);
      if (id.isPresent()) {
        (id.get().equals(row.callId()) ? Optional.of(row) : order(id.get()))
            .filter(order -> order.indexEntry().atMillis() >= sinceMillis)
            .ifPresent(
                order ->
                    unindexed
                        .computeIfAbsent(order.indexEntry().audience(), list -> new ArrayList<>())
                        .add(new RowOfOrder(row, order)));
      }
    }
  }

  private Optional<OperationRow> order(CallId id) throws CommittedState.Outdated {
    return committed.operation(id).filter(row -> row.indexEntry().kind() == OperationKind.ORDER);
  }

  /** One restaurant's candidates. A segment is read only when it can hold the next one. */
  private final class Candidates {
    private final int listKey;
    private final NavigableSet<ListCursor> places = new TreeSet<>(ListCursor.OLDEST_FIRST);
    private final Queue<Segment> unread =
        new PriorityQueue<>(Comparator.comparingLong(Segment::newestMillis).reversed());

    Candidates(long list) {
      this.listKey = OrderSearchEntry.keyOfList(list);
      segments.stream().filter(it -> it.newestMillis() >= sinceMillis).forEach(unread::add);
      for (RowOfOrder each : unindexed.getOrDefault(list, List.of())) {
        OrderSearchEntry entry = OrderSearchEntry.of(each.row, each.order);
        if (entry.isCandidate(sought)) {
          places.add(entry.place());
        }
      }
    }

    /** Each call must name the same place as the last one, or an older place. */
    Optional<ListCursor> after(ListCursor place) {
      ListCursor next = places.lower(place);
      while (!unread.isEmpty()
          && (next == null || unread.element().newestMillis() >= next.atMillis())) {
        Segment segment = unread.remove();
        if (segment.oldestMillis() <= place.atMillis()) {
          read(segment);
          next = places.lower(place);
        }
      }
      return Optional.ofNullable(next).filter(it -> it.atMillis() >= sinceMillis);
    }

    private void read(Segment segment) {
      BitSet ofAll = candidatesBySegment.computeIfAbsent(segment, OrderFinder.this::candidatesIn);
      if (!ofAll.isEmpty()) {
        BitSet own = index.entriesWith(segment, listKey);
        own.and(ofAll);
        if (!own.isEmpty()) {
          places.addAll(index.placesOf(segment, own));
        }
      }
    }
  }

  private BitSet candidatesIn(Segment segment) {
    Map<Integer, BitSet> known = new HashMap<>();
    return OrderSearchEntry.candidates(
        sought, key -> known.computeIfAbsent(key, absent -> index.entriesWith(segment, key)));
  }
}
