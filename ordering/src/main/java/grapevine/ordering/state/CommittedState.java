package grapevine.ordering.state;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.state.CacheInvalidator.Read;
import grapevine.protocol.CallId;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads the rows of one commit: first the recent ones in memory, then the tables. If the tables
 * already contain a later commit, a read throws {@link Outdated}. This class records which keys are
 * read, so that a {@link ReadCache} can invalidate its values. Not thread-safe.
 */
public final class CommittedState {
  /** Newest first, as {@link TableRowReader#newest} orders them. */
  public static final Comparator<OperationRow> NEWEST_FIRST =
      Comparator.comparingLong((OperationRow row) -> row.indexEntry().atMillis())
          .thenComparing(OperationRow::callId)
          .reversed();

  private final TableRowReader table;
  private final ReadView view;
  private final boolean isCaching;
  private final long generation;

  /** Null unless {@link #newest} leaves rows out. */
  private Predicate<OperationRow> hidden;

  private boolean isChecked;

  /** Null unless a value is being read for a cache. */
  private Set<Read> reads;

  /** The tables are newer than the view. The caller must use a newer view. */
  public static final class Outdated extends Exception {
    private static final long serialVersionUID = 1;

    Outdated() {
      super(null, null, false, false);
    }
  }

  public CommittedState(TableRowReader table, ReadView view) {
    this(table, view, true, view.recent().dependencies().generation());
  }

  private CommittedState(TableRowReader table, ReadView view, boolean isCaching, long generation) {
    this.table = table;
    this.view = view;
    this.isCaching = isCaching;
    this.generation = generation;
  }

  /** The same state, but everything is computed from the rows, and nothing is cached. */
  public CommittedState uncached() {
    return new CommittedState(table, view, false, generation);
  }

  /** The same state, in which {@link #newest} finds none of these rows. Nothing is cached. */
  public CommittedState without(Predicate<OperationRow> rows) {
    CommittedState state = uncached();
    state.hidden = rows;
    return state;
  }

  /** The same state, for reads on which the value that is being cached does not depend. */
  public CommittedState unrecorded() {
    return new CommittedState(table, view, isCaching, generation);
  }

  public Timestamps timestamps() {
    return view.timestamps();
  }

  /**
   * A small value that many queries need, from a {@link ReadCache} that all readers share.
   *
   * @param name identifies the value, and so its type
   */
  @SuppressWarnings("unchecked") // A name always has the same type.
  public <T> T cached(String name, ReadCache.Reading<T> reading) throws Outdated {
    return (T) view.recent().values().get(name, this, reading::read);
  }

  /** Empty if the order is not in memory. Reads no row. */
  public <T extends RecentOrderCache.State> Optional<T> liveOrder(CallId order, Class<T> type) {
    dependOn(IndexKeys.ofOrder(order));
    return isCaching ? view.recent().orders().find(order, view.sequence(), type) : Optional.empty();
  }

  /**
   * An immutable value that is computed for an order. The next reader gets the same value if its
   * inputs are equal, so the value cannot be stale.
   *
   * @param compute must read nothing but the inputs, and be the only function for their type
   */
  public <I, V> V computedFrom(CallId order, I inputs, Function<I, V> compute) {
    return isCaching
        ? view.recent().orders().computedFrom(order, inputs, compute)
        : compute.apply(inputs);
  }

  public Optional<OperationRow> operation(CallId callId) throws Outdated {
    dependOn(callId.high());
    return row(callId);
  }

  /**
   * As {@link #operation}, but records no dependency. The caller must {@link #dependOn} a key under
   * which the row's changes are reported.
   */
  public Optional<OperationRow> row(CallId callId) throws Outdated {
    Optional<OperationRow> recent =
        view.recent()
            .find(callId, view.sequence())
            .or(() -> view.recent().facts().find(callId, view.sequence()));
    if (recent.isPresent()) {
      return recent.filter(row -> !row.isRemoved());
    }
    // Most facts were never written. Finding that out needs no transaction.
    return table.mayHave(callId) ? tables().find(callId) : Optional.empty();
  }

  /** A fact that forced updates have left. */
  public <T> Optional<T> fact(String key, Class<T> type) throws Outdated {
    return operation(Fact.callId(key)).map(row -> Fact.read(row, key, type));
  }

  /** The {@link WorkListFact} that is in a list of this state. */
  public <T extends WorkListFact> T fact(WorkListEntry entry, Class<T> type) throws Outdated {
    OperationRow row = operation(entry.place().callId()).orElseThrow();
    return Fact.read(row, type);
  }

  /** The operation of this call id, if it is there, and the events indexed under it. */
  public List<OperationRow> orderAndEvents(CallId order) throws Outdated {
    dependOn(IndexKeys.ofOrder(order));
    List<OperationRow> rows = new ArrayList<>();
    view.recent().find(order, view.sequence()).ifPresent(rows::add);
    rows.addAll(recent(RowIndex.SUBJECT, IndexKeys.ofOrder(order), OperationKind.ORDER_EVENT));
    addUnreplaced(tables().orderAndEvents(order), rows);
    return rows;
  }

  /** The rows of orders whose call ids begin with these 64 bits, the newest first. */
  public List<OperationRow> ordersWithPrefix(long idPrefix) throws Outdated {
    dependOn(idPrefix);
    List<OperationRow> rows = new ArrayList<>();
    for (CallId callId : view.recent().callsWithPrefix(idPrefix)) {
      view.recent()
          .find(callId, view.sequence())
          .filter(row -> !row.isRemoved() && row.indexEntry().kind() == OperationKind.ORDER)
          .ifPresent(rows::add);
    }
    addUnreplaced(tables().ordersWithPrefix(idPrefix), rows);
    rows.sort(NEWEST_FIRST);
    return rows;
  }

  public List<OperationRow> ofSubject(long subject, OperationKind kind) throws Outdated {
    dependOn(subject);
    List<OperationRow> rows = new ArrayList<>(recent(RowIndex.SUBJECT, subject, kind));
    addUnreplaced(tables().ofSubject(subject, kind), rows);
    return rows;
  }

  /** The newest {@code limit} rows that come after {@code after}. */
  public List<OperationRow> newest(
      RowIndex index, long key, OperationKind kind, ListCursor after, int limit) throws Outdated {
    List<OperationRow> page = page(index, key, kind, after, limit);
    if (hidden == null) {
      return page;
    }
    List<OperationRow> rows = new ArrayList<>(page.stream().filter(hidden.negate()).toList());
    while (rows.size() < limit && page.size() == limit) {
      page = page(index, key, kind, ListCursor.at(page.get(limit - 1)), limit);
      page.stream().filter(hidden.negate()).forEach(rows::add);
    }
    return rows.subList(0, Math.min(limit, rows.size()));
  }

  private List<OperationRow> page(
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
    boolean isFull = limit > 0 && rows.size() >= limit;
    long fromMillis = isFull ? rows.get(limit - 1).indexEntry().atMillis() : Long.MIN_VALUE;
    record(List.of(new Read(key, fromMillis, after.atMillis())));
    return rows.subList(0, Math.min(limit, rows.size()));
  }

  /** Whether any row is indexed under this key, or was until another row replaced it. */
  public boolean isAny(RowIndex index, long key) throws Outdated {
    dependOn(key);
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

  /** The first orders in this part of a work list. */
  public List<WorkListEntry> listed(WorkListRange range, int limit) throws Outdated {
    requireNotRecording();
    Map<ListCursor, WorkListChanges.Change> changes =
        view.recent().listings().in(range, view.sequence());
    List<WorkListEntry> listed = new ArrayList<>();
    for (WorkListChanges.Change change : changes.values()) {
      if (change.isListed()) {
        listed.add(change.listing());
      }
    }
    // Some in the table may have left the list, so as many more are read.
    long enough = (long) limit + changes.size() - listed.size();
    for (WorkListEntry written : tables().listed(range, enough)) {
      if (!changes.containsKey(written.place())) {
        listed.add(written);
      }
    }
    listed.sort(Comparator.comparing(WorkListEntry::place, range.order()));
    return listed.subList(0, Math.min(limit, listed.size()));
  }

  /** The rows of these kinds after one sequence number, up to and including another. */
  public List<OperationRow> between(long after, long upTo, List<OperationKind> kinds)
      throws Outdated {
    requireNotRecording();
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

  /** It knows nothing of the rows after {@link #writtenSequence}, which can replace its rows. */
  public OrderSearchIndex searchIndex() throws Outdated {
    requireNotRecording();
    return tables().searchIndex();
  }

  /** The rows after this sequence number are read from memory. */
  public long writtenSequence() {
    return view.written();
  }

  /** Records a read of all rows under a key, for a reader that has them in memory. */
  public void dependOn(long key) {
    record(List.of(Read.all(key)));
  }

  boolean isCaching() {
    return isCaching;
  }

  /** See {@link CacheInvalidator#generation}. */
  long generation() {
    return generation;
  }

  CacheInvalidator dependencies() {
    return view.recent().dependencies();
  }

  /** Collects what a value reads. A value that is computed from it has read the same. */
  <T> T recording(Set<Read> into, ReadCache.Reading<T> reading) throws Outdated {
    Set<Read> outer = reads;
    reads = into;
    try {
      return reading.read();
    } finally {
      reads = outer;
      record(into);
    }
  }

  void record(Collection<Read> more) {
    if (reads != null) {
      reads.addAll(more);
    }
  }

  private void requireNotRecording() {
    if (reads != null) {
      throw new IllegalStateException("this read has no key, so its result cannot be cached");
    }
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

  private TableRowReader tables() throws Outdated {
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
