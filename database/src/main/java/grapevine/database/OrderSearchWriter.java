package grapevine.database;

import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.OrderSearchEntry;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.OrderSearchIndex.Segment;
import grapevine.protocol.CallId;
import grapevine.protocol.DiskFullException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the {@link OrderSearchTable} from the rows in the tables, in short steps that a background
 * job asks for. So placing an order and starting the process never wait for the index. When an
 * indexed row is erased, replaced or repaired, the same transaction deletes its whole segment, and
 * later steps build it again.
 *
 * <p>Only the thread that owns the write connection calls the methods that do not say otherwise.
 */
@NullMarked
final class OrderSearchWriter {
  private static final int STEP_ROWS = 1_024;

  private static final Logger LOG = LoggerFactory.getLogger(OrderSearchWriter.class);

  private final OperationTable operations;
  private final SqliteConnection connection;
  private final OrderSearchTable index;

  /**
   * The last indexed row of each segment, so that other threads can tell whether a step is due.
   * After a rollback a segment can be missing here, which only causes a step without work.
   */
  private final Map<Long, Long> lastRows = new ConcurrentHashMap<>();

  private final AtomicReference<@Nullable Runnable> requestedStep = new AtomicReference<>();
  private volatile boolean isDamaged;

  /** Creates the tables in the open transaction, unless they are there. */
  OrderSearchWriter(OperationTable operations) {
    this.operations = operations;
    this.connection = operations.connection();
    this.index = operations.searchIndex();
    index.create();
    try {
      index.segments().forEach(segment -> lastRows.put(segment.number(), segment.lastRow()));
    } catch (DamagedRecordException e) {
      foundDamaged(e);
    }
  }

  /** See {@link ReplicaDatabase#indexOrders}. Any thread. */
  boolean requestStep(long sequence, int newRowsMin, Consumer<Runnable> runner) {
    for (long number = Segment.numberOf(sequence); number >= 0; number--) {
      long end = Segment.rowsBefore(number + 1);
      long indexed = lastRows.getOrDefault(number, Segment.rowsBefore(number));
      if (isDamaged || (end <= sequence ? indexed < end : sequence - indexed >= newRowsMin)) {
        long segment = number;
        requestedStep.set(() -> runner.accept(() -> step(segment)));
        return true;
      }
    }
    return false;
  }

  /** Any thread. */
  boolean isStepRequested() {
    return requestedStep.get() != null;
  }

  /** The requested step, which has to follow a write of the tables. Any thread. */
  Optional<Runnable> takeStep() {
    return Optional.ofNullable(requestedStep.getAndSet(null));
  }

  /** The next step deletes the whole index. Any thread. */
  void foundDamaged(DamagedRecordException damage) {
    LOG.error("{}; the index for searches will be rebuilt. Check the disk", damage.finding());
    isDamaged = true;
  }

  /** Deletes all that was indexed from an order or an event. The row must be in the table. */
  void forget(CallId callId) {
    for (long number : index.segmentsOf(callId)) {
      index.delete(number);
      lastRows.remove(number);
    }
  }

  private void step(long number) {
    try {
      if (isDamaged) {
        lastRows.clear();
        index.clear();
        connection.commit();
        isDamaged = false;
      }
      extend(number);
    } catch (DiskFullException e) {
      connection.abandon();
      LOG.warn("cannot index orders, so searches may be slow: {}", e.getMessage());
    } catch (DamagedRecordException e) {
      connection.abandon();
      foundDamaged(e);
    }
    connection.checkpointIfDue();
    connection.emptyCache();
  }

  private void extend(long number) {
    Segment segment =
        index.segments().stream()
            .filter(it -> it.number() == number)
            .findFirst()
            .orElse(Segment.empty(number));
    long end = Math.min(Segment.rowsBefore(number + 1), operations.sequence());
    long lastRow = Math.min(end, segment.lastRow() + STEP_ROWS);
    if (lastRow > segment.lastRow()) {
      index.append(segment, lastRow, entriesBetween(segment.lastRow(), lastRow));
    }
    connection.commit();
    lastRows.put(number, lastRow);
  }

  private List<OrderSearchEntry> entriesBetween(long after, long upTo) {
    List<OrderSearchEntry> entries = new ArrayList<>();
    operations.eachBetween(
        after,
        upTo,
        OrderSearchEntry.KINDS,
        row -> orderOf(row).ifPresent(order -> entries.add(OrderSearchEntry.of(row, order))),
        damage ->
            LOG.warn("searches miss a damaged row until it is repaired: {}", damage.finding()));
    return entries;
  }

  private Optional<OperationRow> orderOf(OperationRow row) {
    return OrderSearchEntry.orderOf(row)
        .flatMap(id -> id.equals(row.callId()) ? Optional.of(row) : operations.find(id))
        .filter(order -> order.indexEntry().kind() == OperationKind.ORDER);
  }
}
