package grapevine.simulator.disk;

import grapevine.ordering.answer.CommittedStates;
import grapevine.ordering.answer.QueryAnswering;
import grapevine.ordering.answer.QueryResult;
import grapevine.ordering.answer.RestaurantMemory;
import grapevine.ordering.catalogue.CatalogueQueries;
import grapevine.ordering.orders.UnansweredOrders;
import grapevine.ordering.orders.UnansweredOrders.Unanswered;
import grapevine.ordering.places.ProviderMode;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.OrderingState;
import grapevine.ordering.state.ReadView;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.ordering.state.WrittenRows;
import grapevine.protocol.CallId;
import grapevine.protocol.DiskFullException;
import grapevine.protocol.DurableState;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.ExecutedOperations;
import grapevine.protocol.Journal;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Value;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A disk in memory with the real {@link OrderingState} on it. Runs with erasures need it, because
 * {@link MemoryDisk} has a value of its own, which cannot erase. A crash undoes a transaction by
 * executing the committed records again.
 */
public final class StateDisk implements Disk {
  private final MemberId me;
  private final MemoryLog log = new MemoryLog();
  private final List<LogRecord> executed = new ArrayList<>();
  private OrderingState state = replayed();
  private Saved saved = new Saved(List.of(), Timestamps.ZERO);
  private boolean isOpen;
  private boolean isFull;

  private record Saved(List<Member> members, Timestamps timestamps) {}

  public StateDisk(MemberId me) {
    this.me = me;
  }

  @Override
  public OpenDisk open() {
    if (isOpen) {
      throw new IllegalStateException("another process has the disk of " + me + " open");
    }
    isOpen = true;
    // A crash can strike in the middle of a step, but never in the middle of a record.
    state = state.hasExecutedSinceCommit() ? replayed() : state;
    return new Opened();
  }

  @Override
  public Disk copyFor(MemberId member) {
    StateDisk copy = new StateDisk(member);
    copy.log.addAll(log);
    copy.executed.addAll(executed);
    copy.state = replayed();
    copy.saved = new Saved(saved.members, MemoryDisk.withoutOwn(saved.timestamps));
    return copy;
  }

  @Override
  public void full(boolean isFullNow) {
    isFull = isFullNow;
  }

  @Override
  public void close() {}

  private OrderingState replayed() {
    OrderingState again = new OrderingState(RowsOnDisk.NONE, 0, 0, row -> {});
    executed.forEach(again::executeAgain);
    again.committed();
    return again;
  }

  /** The disk as one process sees it. Its fields hold the open transaction. */
  private final class Opened implements OpenDisk, Journal, OpenLists {
    private final DurableState recovered =
        new DurableState(me, saved.members, saved.timestamps, log.records());
    private final QueryAnswering answering =
        new QueryAnswering(
            me, CatalogueQueries.builtIn(), new RestaurantMemory(), ProviderMode.OFFLINE);
    private final List<Runnable> newInLog = new ArrayList<>();
    private Saved unsaved = saved;
    private ReadView committed = view();

    @Override
    public DurableState recovered() {
      return recovered;
    }

    @Override
    public Journal journal() {
      return this;
    }

    @Override
    public Value value() {
      return state;
    }

    @Override
    public ExecutedOperations executedOperations() {
      return state;
    }

    @Override
    public void append(LogRecord record) {
      newInLog.add(() -> log.append(record));
    }

    @Override
    public void discard(VectorTimestamp floor) {
      newInLog.add(() -> log.discard(floor));
    }

    @Override
    public void save(List<Member> members, Timestamps timestamps) {
      unsaved = new Saved(List.copyOf(members), timestamps);
    }

    @Override
    public boolean hasWork() {
      return !newInLog.isEmpty() || state.hasExecutedSinceCommit() || !unsaved.equals(saved);
    }

    @Override
    public void commit() {
      if (!hasWork()) {
        return;
      }
      if (isFull) {
        throw new DiskFullException("the disk of " + me + " is full", null);
      }
      newInLog.forEach(Runnable::run);
      newInLog.clear();
      executed.addAll(state.executedSinceCommit());
      state.committed();
      saved = unsaved;
      committed = view();
    }

    @Override
    public QueryResult answer(Payload query) {
      return read(shown -> answering.answer(query, shown));
    }

    @Override
    public Optional<Unanswered> unanswered(CallId order) {
      return read(shown -> UnansweredOrders.find(order, shown));
    }

    @Override
    public OpenLists lists() {
      return this;
    }

    @Override
    public <T> T read(CommittedStates.Reading<T> reading) {
      return OpenLists.inMemory(() -> new CommittedState(WrittenRows.NONE, committed))
          .read(reading);
    }

    @Override
    public int unwrittenRows() {
      return 0;
    }

    @Override
    public List<OperationRow> allRows() {
      return state.recent().all();
    }

    @Override
    public void close() {
      isOpen = false;
    }

    private ReadView view() {
      return new ReadView(
          saved.timestamps, saved.members, state.sequence(), 0, state.level(), state.recent());
    }
  }
}
