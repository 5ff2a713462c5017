package grapevine.ordering.state;

import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The rows executed since the tables were last written. They are kept in memory, and the log has
 * them on disk. The core's thread writes them, and any thread may read them. A reader gives the
 * sequence number up to which it reads, and sees the rows as they were then.
 */
public final class RecentRows {
  /**
   * One state of a call id's row.
   *
   * @param older the row that this one replaced, if that is recent too
   */
  private record Version(OperationRow row, Version older) {
    Version asOf(long sequence) {
      Version version = this;
      while (version != null && version.row.sequence() > sequence) {
        version = version.older;
      }
      return version;
    }
  }

  /** Rows that are listed together, the newest first; never changed. */
  private record Filed(OperationRow row, Filed next) {}

  private final ConcurrentHashMap<CallId, Version> byCall = new ConcurrentHashMap<>();
  private final Map<FiledUnder, ConcurrentHashMap<Long, Filed>> filed = newIndexes();

  private final RecentListings listings = new RecentListings();

  private static Map<FiledUnder, ConcurrentHashMap<Long, Filed>> newIndexes() {
    Map<FiledUnder, ConcurrentHashMap<Long, Filed>> indexes = new EnumMap<>(FiledUnder.class);
    for (FiledUnder index : FiledUnder.values()) {
      indexes.put(index, new ConcurrentHashMap<>());
    }
    return indexes;
  }

  /** Adds a row. It replaces the row with the same call id, if there is one. */
  public void put(OperationRow row) {
    byCall.put(row.callId(), new Version(row, byCall.get(row.callId())));
    for (FiledUnder index : FiledUnder.values()) {
      Long key = index.of(row.filing());
      if (key != null) {
        filed.get(index).put(key, new Filed(row, filed.get(index).get(key)));
      }
    }
  }

  Optional<OperationRow> find(CallId callId, long upTo) {
    Version newest = byCall.get(callId);
    Version version = newest == null ? null : newest.asOf(upTo);
    return version == null ? Optional.empty() : Optional.of(version.row);
  }

  public Optional<OperationRow> newest(CallId callId) {
    return find(callId, Long.MAX_VALUE);
  }

  List<OperationRow> filedUnder(FiledUnder index, long key, OperationKind kind, long upTo) {
    List<OperationRow> rows = new ArrayList<>();
    for (Filed each = filed.get(index).get(key); each != null; each = each.next) {
      OperationRow row = each.row;
      boolean isCurrent =
          row.filing().kind() == kind
              && row.sequence() <= upTo
              && find(row.callId(), upTo).orElseThrow().sequence() == row.sequence();
      if (isCurrent) {
        rows.add(row);
      }
    }
    return rows;
  }

  boolean isAny(FiledUnder index, long key, long upTo) {
    for (Filed each = filed.get(index).get(key); each != null; each = each.next) {
      if (each.row.sequence() <= upTo) {
        return true;
      }
    }
    return false;
  }

  /** The newest row of each call id, in the order in which they were executed. */
  public List<OperationRow> all() {
    return byCall.values().stream()
        .map(Version::row)
        .sorted(Comparator.comparingLong(OperationRow::sequence))
        .toList();
  }

  public void eachCall(Consumer<CallId> visitor) {
    byCall.keySet().forEach(visitor);
  }

  public int size() {
    return byCall.size();
  }

  /** What these rows have changed in the lists of open work. */
  public RecentListings listings() {
    return listings;
  }
}
