package grapevine.replica.endpoint;

import grapevine.common.link.LinkMessage;
import grapevine.protocol.ReplicaStatus;
import grapevine.replica.input.CoreView;
import grapevine.replica.input.DiskSpace;
import grapevine.replica.input.InputQueue;
import grapevine.replica.link.FrontEndDirectory;
import grapevine.replica.link.IncomingLinks;
import grapevine.replica.loop.QueryReaders;
import grapevine.replica.member.Resubmission;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.status.StatusBoard;
import grapevine.replica.status.StatusGauge;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the status and sends it to every connected front end: at once when it changes, otherwise
 * every 200 ms. Has its own thread, so that a disk that hangs shows as OVERLOADED.
 */
public final class StatusBroadcast implements AutoCloseable {
  static final long PUSH_MILLIS = 200;
  private static final long MEASURE_MILLIS = 100;
  private static final long SIMULATE_MILLIS = 1000;
  private static final Logger LOG = LoggerFactory.getLogger(StatusBroadcast.class);

  private final InputQueue queue;
  private final StatusGauge gauge;
  private final QueryReaders readers;
  private final DiskSpace space;
  private final CoreView view;
  private final Resubmission resubmission;
  private final FrontEndDirectory frontEnds;
  private final IncomingLinks connections;
  private final StatusBoard board;
  private final ScheduledExecutorService scheduler;
  private long tickedMillis;

  public StatusBroadcast(
      ReplicaConfiguration configuration,
      InputQueue queue,
      StatusGauge gauge,
      QueryReaders readers,
      DiskSpace space,
      CoreView view,
      Resubmission resubmission,
      FrontEndDirectory frontEnds,
      IncomingLinks connections) {
    this.queue = queue;
    this.gauge = gauge;
    this.readers = readers;
    this.space = space;
    this.view = view;
    this.resubmission = resubmission;
    this.frontEnds = frontEnds;
    this.connections = connections;
    // Seeded with the name, so that a lesson can be repeated, and the replica managers do not all
    // fail at the same time.
    Random random = new Random(configuration.name().hashCode());
    this.board =
        new StatusBoard(configuration.simulatedStatusProbability(), random, status -> push());
    this.scheduler =
        Executors.newSingleThreadScheduledExecutor(
            task -> {
              Thread thread = new Thread(task, configuration.name() + "-status");
              thread.setDaemon(true);
              return thread;
            });
  }

  public StatusBoard board() {
    return board;
  }

  public void start() {
    // Ends only with the scheduler.
    var unused =
        scheduler.scheduleWithFixedDelay(
            this::tick, MEASURE_MILLIS, MEASURE_MILLIS, TimeUnit.MILLISECONDS);
  }

  // One task does all, because waking the thread costs more than the work.
  private void tick() {
    tickedMillis += MEASURE_MILLIS;
    try {
      board.measured(measure(System.nanoTime()));
      if (tickedMillis % SIMULATE_MILLIS == 0) {
        board.simulate();
      }
      if (tickedMillis % PUSH_MILLIS == 0) {
        push();
      }
    } catch (RuntimeException e) {
      // An exception would silently end the schedule.
      LOG.error("the status could not be told", e);
    }
  }

  public LinkMessage message() {
    return new LinkMessage.Status(
        board.current(), view.report(), frontEnds.current(System.nanoTime()));
  }

  @Override
  public void close() {
    scheduler.shutdownNow();
  }

  // Updates wait for the event loop, and queries also wait for the readers. The worst status
  // counts.
  private ReplicaStatus measure(long nowNanos) {
    if (resubmission.isPending() || !CoreView.isActive(view.report())) {
      return ReplicaStatus.OFFLINE; // It would refuse every call.
    }
    ReplicaStatus ofLoop = gauge.measure(nowNanos, queue.oldestWaitNanos());
    ReplicaStatus ofReaders = readers.status(nowNanos);
    // Front ends then prefer other replica managers. This one refuses updates, but still answers
    // queries.
    ReplicaStatus ofDisk = space.isShort() ? ReplicaStatus.OVERLOADED : ReplicaStatus.ACTIVE;
    return Collections.max(List.of(ofLoop, ofReaders, ofDisk));
  }

  private void push() {
    connections.sendToFrontEnds(message());
  }
}
