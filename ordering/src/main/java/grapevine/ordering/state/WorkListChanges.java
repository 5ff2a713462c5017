package grapevine.ordering.state;

import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How the lists of unfinished work have changed since the tables were last written. Only the event
 * loop's thread adds changes, and any thread may read them up to a given sequence number, as with
 * {@link RecentRows}.
 */
public final class WorkListChanges {
  /**
   * An order has entered a list, has changed in it, or has left it.
   *
   * @param sequence of the row that caused it
   */
  public record Change(long sequence, WorkListEntry listing, boolean isListed) {}

  /** The changes of one list, newest first; never changed. */
  private record Chain(Change change, Chain older) {}

  private final ConcurrentHashMap<Long, Chain> byList;

  /** As in {@link RecentRows}; may be null. */
  private final WorkListChanges before;

  WorkListChanges() {
    this(new ConcurrentHashMap<>(), null);
  }

  private WorkListChanges(ConcurrentHashMap<Long, Chain> byList, WorkListChanges before) {
    this.byList = byList;
    this.before = before;
  }

  WorkListChanges next() {
    return new WorkListChanges(new ConcurrentHashMap<>(), this);
  }

  WorkListChanges withoutOlder() {
    return new WorkListChanges(byList, null);
  }

  public void add(Change change) {
    byList.put(change.listing.list(), new Chain(change, byList.get(change.listing.list())));
  }

  /**
   * Keeps only the entries that are listed now, so that reads do not pass over all that ever
   * happened. Only for a store without tables, and while nobody reads an earlier state.
   */
  public void compact() {
    List<Change> last = all();
    byList.clear();
    last.stream().filter(Change::isListed).forEach(this::add);
  }

  /** The last change of each place in the range. Only to be looked up or sorted. */
  Map<ListCursor, Change> in(WorkListRange range, long upTo) {
    Map<ListCursor, Change> last = new HashMap<>();
    for (WorkListChanges part = this; part != null; part = part.before) {
      for (Chain each = part.byList.get(range.list()); each != null; each = each.older) {
        ListCursor place = each.change.listing.place();
        if (each.change.sequence <= upTo && range.has(place)) {
          last.putIfAbsent(place, each.change);
        }
      }
    }
    return last;
  }

  /** The call ids whose entries have changed. Only to be looked up. */
  public Set<CallId> calls() {
    Set<CallId> calls = before == null ? new HashSet<>() : before.calls();
    for (Chain chain : byList.values()) {
      for (Chain each = chain; each != null; each = each.older) {
        calls.add(each.change.listing.place().callId());
      }
    }
    return calls;
  }

  /** The last change of each place of each list, sorted by list and place. */
  public List<Change> all() {
    List<Change> all = new ArrayList<>();
    TreeSet<Long> lists = new TreeSet<>();
    for (WorkListChanges part = this; part != null; part = part.before) {
      lists.addAll(part.byList.keySet());
    }
    for (long list : lists) {
      TreeMap<ListCursor, Change> sorted = new TreeMap<>(ListCursor.OLDEST_FIRST);
      sorted.putAll(in(WorkListRange.all(list), Long.MAX_VALUE));
      all.addAll(sorted.values());
    }
    return all;
  }
}
