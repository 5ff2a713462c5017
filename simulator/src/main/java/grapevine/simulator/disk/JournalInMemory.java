package grapevine.simulator.disk;

import grapevine.ordering.orders.UnansweredOrders;
import grapevine.ordering.orders.UnansweredOrders.Unanswered;
import grapevine.protocol.CallId;
import grapevine.protocol.DiskFullException;
import grapevine.protocol.DurableState;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.Journal;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The base class of the in-memory disks: it stores the log, the members and the timestamps, with
 * transactions. A subclass adds the application state.
 */
abstract class JournalInMemory implements Disk {
  final MemberId me;
  // The core appends the records of each origin in sequence.
  private final TreeMap<MemberId, ArrayDeque<LogRecord>> log = new TreeMap<>();
  private Saved saved = new Saved(List.of(), Timestamps.ZERO);
  private Opened process;
  private boolean isFull;

  record Saved(List<Member> members, Timestamps timestamps) {}

  JournalInMemory(MemberId me) {
    this.me = me;
  }

  /** A new process, which must not see what an earlier one has left uncommitted. */
  abstract Opened newProcess();

  @Override
  public final OpenDisk open() {
    if (process != null) {
      throw new IllegalStateException("another process has the disk of " + me + " open");
    }
    process = newProcess();
    return process;
  }

  @Override
  public final void full(boolean isFullNow) {
    isFull = isFullNow;
  }

  @Override
  public final void close() {
    process = null;
  }

  final Saved saved() {
    return saved;
  }

  /** The copy is another member, so it does not get the counts of the donor's own records. */
  final void copyJournalTo(JournalInMemory copy) {
    log.forEach((origin, run) -> copy.log.put(origin, new ArrayDeque<>(run)));
    Timestamps seen = saved.timestamps;
    Timestamps kept =
        new Timestamps(
            seen.value(), seen.floor(), seen.settled(), 0, 0, seen.lamport(), seen.forcedIndex());
    copy.saved = new Saved(saved.members, kept);
  }

  private void discardUpTo(VectorTimestamp floor) {
    for (ArrayDeque<LogRecord> run : log.values()) {
      while (!run.isEmpty() && floor.covers(run.getFirst().dot())) {
        run.removeFirst();
      }
    }
  }

  /** The disk as one process sees it. Its fields hold the open transaction. */
  abstract class Opened implements OpenDisk, Journal {
    private final DurableState recovered =
        new DurableState(
            me,
            saved.members,
            saved.timestamps,
            log.values().stream().flatMap(ArrayDeque::stream).toList());
    private final List<Runnable> newInLog = new ArrayList<>();
    private Saved unsaved = saved;

    abstract boolean isValueChanged();

    /** Called last in a commit. */
    abstract void commitValue();

    @Override
    public final DurableState recovered() {
      return recovered;
    }

    @Override
    public final Journal journal() {
      return this;
    }

    @Override
    public final void append(LogRecord record) {
      newInLog.add(
          () -> log.computeIfAbsent(record.origin(), any -> new ArrayDeque<>()).add(record));
    }

    @Override
    public final void discard(VectorTimestamp floor) {
      newInLog.add(() -> discardUpTo(floor));
    }

    @Override
    public final void save(List<Member> members, Timestamps timestamps) {
      unsaved = new Saved(List.copyOf(members), timestamps);
    }

    @Override
    public final boolean hasWork() {
      return !newInLog.isEmpty() || isValueChanged() || !unsaved.equals(saved);
    }

    @Override
    public final void commit() {
      requireOpen();
      if (!hasWork()) {
        return;
      }
      if (isFull) {
        throw new DiskFullException("the disk of " + me + " is full", null);
      }
      newInLog.forEach(Runnable::run);
      newInLog.clear();
      saved = unsaved;
      commitValue();
    }

    @Override
    public final Optional<Unanswered> unanswered(CallId order) {
      requireOpen();
      return lists().read(shown -> UnansweredOrders.find(order, shown));
    }

    @Override
    public final void close() {
      if (process == this) {
        process = null;
      }
    }

    final void requireOpen() {
      if (process != this) {
        throw new IllegalStateException("this process has closed the disk of " + me);
      }
    }
  }
}
