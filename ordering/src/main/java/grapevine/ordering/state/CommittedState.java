package grapevine.ordering.state;

import grapevine.common.Json;
import grapevine.ordering.Subjects;
import grapevine.protocol.CallId;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the rows of one commit: first the recent ones in memory, then the tables. If the tables are
 * newer than the view, this throws {@link Outdated}.
 */
public final class CommittedState {
  /** Newest first, as {@link WrittenRows#newest} orders them. */
  public static final Comparator<OperationRow> NEWEST_FIRST =
      Comparator.comparingLong((OperationRow row) -> row.indexEntry().atMillis())
          .thenComparing(OperationRow::callId)
          .reversed();

  private final WrittenRows table;
  private final ReadView view;
  private boolean isChecked;

  /** The tables are newer than the view. The caller must use a newer view. */
  public static final class Outdated extends Exception {
    private static final long serialVersionUID = 1;

    Outdated() {
      super(null, null, false, false);
    }
  }

  public CommittedState(WrittenRows table, ReadView view) {
    this.table = table;
    this.view = view;
  }

  public Timestamps timestamps() {
    return view.timestamps();
  }

  public Optional<OperationRow> operation(CallId callId) throws Outdated {
    Optional<OperationRow> recent =
        view.recent()
            .find(callId, view.sequence())
            .or(() -> view.recent().facts().find(callId, view.sequence()));
    return recent.isPresent() ? recent.filter(row -> !row.isRemoved()) : tables().find(callId);
  }

  /** A fact that forced updates have left. */
  public <T> Optional<T> fact(String key, Class<T> type) throws Outdated {
    return operation(Fact.callId(key)).map(row -> Json.readOwn(Fact.valueIn(row, key), type));
  }

  /** The {@link ListedFact} that stands in a list of this state. */
  public <T extends ListedFact> T fact(Listing entry, Class<T> type) throws Outdated {
    OperationRow row = operation(entry.place().callId()).orElseThrow();
    return Json.readOwn(Fact.valueIn(row, Fact.keyIn(row)), type);
  }

  /** The operation of this call id, if it is there, and the events indexed under it. */
  public List<OperationRow> orderAndEvents(CallId order) throws Outdated {
    List<OperationRow> rows = new ArrayList<>();
    view.recent().find(order, view.sequence()).ifPresent(rows::add);
    rows.addAll(recent(RowIndex.SUBJECT, Subjects.ofOrder(order), OperationKind.ORDER_EVENT));
    addUnreplaced(tables().orderAndEvents(order), rows);
    return rows;
  }

  public List<OperationRow> ofSubject(long subject, OperationKind kind) throws Outdated {
    List<OperationRow> rows = new ArrayList<>(recent(RowIndex.SUBJECT, subject, kind));
    addUnreplaced(tables().ofSubject(subject, kind), rows);
    return rows;
  }

  /** The newest {@code limit} rows that come after {@code after}. */
  public List<OperationRow> newest(
      RowIndex index, long key, OperationKind kind, ListCursor after, int limit) throws Outdated {
    List<OperationRow> rows = new ArrayList<>();
    for (OperationRow row : recent(index, key, kind)) {
      if (after.isBefore(row)) {
        rows.add(row);
      }
    }
    List<OperationRow> written = tables().newest(index, key, kind, after, limit);
    // Recent rows can replace rows of the table. That is rare; then as many more rows are read as
    // there are recent ones.
    if (written.size() == limit && written.stream().anyMatch(this::isReplaced)) {
      written = tables().newest(index, key, kind, after, (long) limit + view.recent().size());
    }
    addUnreplaced(written, rows);
    rows.sort(NEWEST_FIRST);
    return rows.subList(0, Math.min(limit, rows.size()));
  }

  /** Whether any row is indexed under this key, or was until another row replaced it. */
  public boolean isAny(RowIndex index, long key) throws Outdated {
    return view.recent().isAny(index, key, view.sequence()) || tables().isAny(index, key);
  }

  /** The feature level that the cluster had agreed on (R26). */
  public int level() {
    return view.level();
  }

  /** The members that were met, with the retired ones. */
  public List<Member> members() {
    return view.members();
  }

  public long sequence() {
    return view.sequence();
  }

  /** The first orders in this part of a list of open work. */
  public List<Listing> listed(ListRange range, int limit) throws Outdated {
    Map<ListCursor, RecentListings.Change> changes =
        view.recent().listings().in(range, view.sequence());
    List<Listing> listed = new ArrayList<>();
    for (RecentListings.Change change : changes.values()) {
      if (change.isListed()) {
        listed.add(change.listing());
      }
    }
    // Some in the table may have left the list, so as many more are read.
    long enough = (long) limit + changes.size() - listed.size();
    for (Listing written : tables().listed(range, enough)) {
      if (!changes.containsKey(written.place())) {
        listed.add(written);
      }
    }
    listed.sort(Comparator.comparing(Listing::place, range.order()));
    return listed.subList(0, Math.min(limit, listed.size()));
  }

  /** The rows of these kinds after one sequence number, up to and including another. */
  public List<OperationRow> between(long after, long upTo, List<OperationKind> kinds)
      throws Outdated {
    List<OperationRow> rows = new ArrayList<>();
    addUnreplaced(tables().between(after, Math.min(upTo, view.written()), kinds), rows);
    if (upTo > view.written()) {
      for (OperationRow row :
          view.recent().between(Math.max(after, view.written()), upTo, view.sequence())) {
        if (kinds.contains(row.indexEntry().kind())) {
          rows.add(row);
        }
      }
    }
    return rows;
  }

  private List<OperationRow> recent(RowIndex index, long key, OperationKind kind) {
    return view.recent().indexedUnder(index, key, kind, view.sequence());
  }

  private void addUnreplaced(List<OperationRow> written, List<OperationRow> rows) {
    for (OperationRow row : written) {
      if (!isReplaced(row)) {
        rows.add(row);
      }
    }
  }

  private boolean isReplaced(OperationRow written) {
    return view.recent().find(written.callId(), view.sequence()).isPresent();
  }

  private WrittenRows tables() throws Outdated {
    if (!isChecked) {
      // Newer tables will do, as long as the recent rows hide everything that is new in them.
      long sequence = table.sequence();
      if (sequence < view.written() || sequence > view.sequence()) {
        throw new Outdated();
      }
    }
    isChecked = true;
    return table;
  }
}
