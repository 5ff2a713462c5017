package grapevine.replica.repair;

import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.database.DamagedOperation;
import grapevine.database.DamagedRecordException;
import grapevine.database.ReplacementOperationRow;
import grapevine.database.ReplicaDatabase;
import grapevine.database.RowScrubber;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import grapevine.replica.status.ReplicaMetrics;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks all database rows at a low average rate, in rare bursts, and starts the repair of damaged
 * rows. An operation that cannot be repaired here is fetched from a peer. A damaged update log is
 * rewritten from the protocol core's in-memory copy. Damage that a query has found is repaired
 * before the regular scan continues.
 */
public final class ScrubJob {
  public static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * After the last row, the scrubber rests for as long as so many rows would take. Otherwise a
   * small database would be read all the time.
   */
  private static final int REST_ROWS = 15_000;

  /** Reading so many rows at once takes less time than waking up for a few each second. */
  private static final int BURST_ROWS = 1_500;

  private static final int MET_MAX = 64;
  private static final int KNOWN_MAX = 4_096;

  /** After this time, a repair that was handed over is on the disk. */
  private static final long REPAIR_NANOS = 2_000_000_000L;

  private static final Logger LOG = LoggerFactory.getLogger(ScrubJob.class);

  private final ReplicaDatabase database;
  private final RowScrubber scrub;
  private final OperationRepairClient peers;
  private final ReplicaMetrics metrics;
  private final int rowsPerSecond;
  private final HostClock clock;
  private final ArrayBlockingQueue<DamagedRecordException> met = new ArrayBlockingQueue<>(MET_MAX);
  // Damaged rows, with the time when their repair was handed over, or null if none was possible
  // yet.
  private final Map<Long, Long> known = new LinkedHashMap<>();
  private volatile Runnable onMet = () -> {};

  /**
   * @param rowsPerSecond 0 to check only the rows in which queries have found damage
   */
  public ScrubJob(
      ReplicaDatabase database,
      RowScrubber scrub,
      OperationRepairClient peers,
      ReplicaMetrics metrics,
      int rowsPerSecond,
      HostClock clock) {
    this.clock = clock;

    this.database = database;
    this.scrub = scrub;
    this.peers = peers;
    this.metrics = metrics;
    this.rowsPerSecond = rowsPerSecond;
  }

  public void start(Scheduler scheduler) {
    onMet = scheduler.pace("repair", PAUSE, this::mendMet);
    if (rowsPerSecond > 0) {
      scheduler.pace("scrub", PAUSE, this::burst);
    }
  }

  /** Reports damage that a query has found. Can be called on any thread. */
  public void met(DamagedRecordException damage) {
    // If the queue is full, the regular scan finds the damage later.
    var unused = met.offer(damage);
    onMet.run();
  }

  /** Mends what queries have found. */
  private Duration mendMet() throws InterruptedException {
    return withRows(
        () -> {
          for (int left = met.size(); left > 0; left--) {
            mend(scrub.look(met.remove()));
          }
          return Duration.ofDays(1);
        });
  }

  /** Reads the next rows, and pauses for as long as they would take at the average rate. */
  private Duration burst() throws InterruptedException {
    return withRows(
        () -> {
          RowScrubber.Findings findings = scrub.next(Math.max(rowsPerSecond, BURST_ROWS));
          take(findings);
          long restRows = findings.isRoundOver() ? REST_ROWS : 0;
          long rows = Math.max(rowsPerSecond, findings.rows()) + restRows;
          return PAUSE.multipliedBy(rows).dividedBy(rowsPerSecond);
        });
  }

  /** The two jobs share one connection. */
  private synchronized Duration withRows(Scheduler.PacedJob job) throws InterruptedException {
    try {
      return job.run();
    } catch (RuntimeException e) {
      LOG.error("cannot read the rows to check them for damage: check the disk", e);
      return PAUSE.multipliedBy(2);
    }
  }

  private void take(RowScrubber.Findings findings) throws InterruptedException {
    metrics.scrubbed(findings.rows());
    mend(findings.operations());
    if (findings.log().isPresent() && !database.isLogDamaged()) {
      metrics.damaged(true);
      LOG.error(
          "the log on the disk is damaged: {}; it will be rewritten from memory. Check the disk",
          findings.log().get());
      database.logIsDamaged();
    }
  }

  private void mend(List<DamagedOperation> damaged) throws InterruptedException {
    for (DamagedOperation operation : damaged) {
      Long handedOver = known.get(operation.id());
      if (handedOver == null || clock.nanos() - handedOver > REPAIR_NANOS) {
        mend(operation);
      }
    }
  }

  private void mend(DamagedOperation damaged) throws InterruptedException {
    // Null means that the damage is known and could not be repaired.
    boolean isNew = !known.containsKey(damaged.id()) || known.get(damaged.id()) != null;
    if (isNew) {
      metrics.damaged(false);
      LOG.error("{} is damaged on the disk. Check the disk", damaged);
    }
    Optional<ReplacementOperationRow> repair = damaged.repair();
    if (repair.isEmpty()) {
      repair = askPeers(damaged);
    }
    boolean isMended = repair.isPresent() && database.repair(repair.get());
    if (isMended) {
      LOG.info("{} is being repaired", damaged);
    } else if (isNew) {
      LOG.error(
          "{} cannot be repaired yet: no peer has sent a usable copy; will retry later", damaged);
    }
    if (known.size() < KNOWN_MAX || known.containsKey(damaged.id())) {
      known.put(damaged.id(), isMended ? clock.nanos() : null);
    }
  }

  private Optional<ReplacementOperationRow> askPeers(DamagedOperation damaged)
      throws InterruptedException {
    for (String peer : peers.peers()) {
      for (CallId callId : damaged.callIds()) {
        Optional<LogRecord> told = peers.ask(peer, callId);
        Optional<ReplacementOperationRow> repair =
            told.isEmpty()
                ? Optional.empty()
                : scrub.repair(damaged, told.get(), other -> peers.ask(peer, other));
        if (repair.isPresent()) {
          return repair;
        }
      }
    }
    return Optional.empty();
  }
}
