package grapevine.database;

import grapevine.ordering.OperationKind;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RecentRows;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.protocol.CallId;
import java.util.List;
import java.util.Optional;

/**
 * The operation table, as the event loop reads it and the {@link TableWriter} writes it. A Bloom
 * filter answers most lookups of absent call ids without reading the disk.
 */
final class BloomFilteredOperationTable implements RowsOnDisk {
  private final OperationTable table;
  private final OperationTable reads;
  private final UnfinishedWorkIndexWriter openWork;
  private final OrderSearchWriter search;
  private final CallIdBloomFilter calls = new CallIdBloomFilter();
  private volatile long erasedAt;

  /**
   * @param state the state that the table holds. If the lists of open work are not those of this
   *     state, they are made in the open transaction
   */
  BloomFilteredOperationTable(
      SqliteConnection writer, SqliteConnection reader, AppliedStateRow state) {
    this.table = new OperationTable(writer, new MemberDictionary(writer));
    this.reads = new OperationTable(reader, new MemberDictionary(reader));
    this.openWork = new UnfinishedWorkIndexWriter(table);
    openWork.open(state);
    this.search = new OrderSearchWriter(table);
    calls.loadSome(table);
  }

  /** Whether the table can have this call id. Any thread, for the newest view that it knows. */
  boolean mayContain(CallId callId) {
    return calls.mayContain(callId.high());
  }

  @Override
  public Optional<OperationRow> find(CallId callId) {
    return mayContain(callId) ? reads.find(callId) : Optional.empty();
  }

  @Override
  public OperationRow get(CallId callId) {
    return find(callId)
        .orElseThrow(
            () ->
                new DamagedRecordException(
                    OperationRowCodec.TABLE,
                    callId.toString(),
                    "the row of an executed call id is missing"));
  }

  @Override
  public List<OperationRow> rowsOfOrder(CallId order, List<CallId> facts) {
    return openWork.rowsOfOrder(reads, order, facts.stream().filter(this::mayContain).toList());
  }

  @Override
  public boolean mayBeListed(ListCursor place, List<Long> lists) {
    return reads.lists().hasAny(place, lists);
  }

  @Override
  public boolean hasOrphans() {
    return openWork.hasOrphans();
  }

  UnfinishedWorkIndexWriter openWork() {
    return openWork;
  }

  OrderSearchWriter search() {
    return search;
  }

  /**
   * Writes the rows and the lists of open work in the open transaction.
   *
   * @param state the state that the tables hold then
   */
  void write(RecentRows recent, AppliedStateRow state, boolean hasOrphans) {
    calls.loadSome(table);
    for (OperationRow row : recent.all()) {
      if (row.isErased() || row.isRemoved()) {
        erasedAt = state.sequence();
      }
      if (outdatesSearchIndex(row, hasOrphans)) {
        search.forget(row.callId());
      }
      if (row.isErased() && table.overwrite(row)) {
        continue;
      }
      if (mayContain(row.callId())) {
        table.delete(row.callId());
      }
      if (!row.isRemoved()) {
        table.insert(row);
      }
    }
    openWork.write(recent.listings(), state, hasOrphans);
  }

  /** Whether the row may replace an indexed one, or is an order whose amendments came first. */
  private boolean outdatesSearchIndex(OperationRow row, boolean hasOrphans) {
    OperationKind kind = row.indexEntry().kind();
    return (kind != OperationKind.FACT && mayContain(row.callId()))
        || (kind == OperationKind.ORDER && hasOrphans);
  }

  /** The sequence number after the last write that erased a row; 0 if none did. Any thread. */
  long erasedAt() {
    return erasedAt;
  }

  /** Call this when the rows of {@link #write} are committed. */
  void committed(RecentRows recent) {
    recent.eachCall(callId -> calls.add(callId.high()));
    openWork.committed();
  }

  /** Call this when the changes since the last commit were rolled back. */
  void rolledBack() {
    table.rolledBack();
  }

  /**
   * Repairs a row in the open transaction. Returns false if the row is no longer the one that was
   * found damaged.
   */
  boolean repair(ReplacementOperationRow repair) {
    // The filter may have loaded the damaged call id.
    calls.add(repair.row().callId().high());
    openWork.repaired();
    boolean isRepaired = table.repair(repair);
    // Only now is the row found by its call id for certain.
    search.forget(repair.row().callId());
    return isRepaired;
  }
}
