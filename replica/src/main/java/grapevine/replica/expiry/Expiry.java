package grapevine.replica.expiry;

import grapevine.ordering.orders.UnansweredOrders;
import grapevine.protocol.ReplicaReport;
import grapevine.protocol.Update;
import grapevine.replica.input.CoreView;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.OwnUpdates;
import grapevine.replica.process.Stopping;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Expires orders that no restaurant has answered in time. Its own thread reads the committed
 * orders, and submits updates like any other caller. A refused update is not repeated here: another
 * replica manager makes it after the grace period, or this one does after a restart.
 */
public final class Expiry implements AutoCloseable {
  private static final long PAUSE_MILLIS = 500;

  /** The pause while it catches up, so that it uses only a part of a processor. */
  private static final long SHORT_PAUSE_MILLIS = 50;

  /**
   * After each update, it rests so many times longer than the update took. Otherwise a burst of
   * orders that nobody answers would slow down new orders ten minutes later.
   */
  private static final int RESTS = 4;

  private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);

  private final CoreView view;
  private final OwnUpdates updates;
  private final UnansweredOrders orders;
  private final BooleanSupplier isOpen;
  private final List<ExpiryScan> scans;
  private final LongSupplier nowMillis;
  private final Thread thread;
  private volatile boolean isStopping;

  /**
   * @param isOpen whether this replica manager takes updates
   */
  public Expiry(
      String name,
      CoreView view,
      InputQueue queue,
      UnansweredOrders orders,
      BooleanSupplier isOpen,
      LongSupplier nowMillis) {
    this.isOpen = isOpen;
    this.view = view;
    this.updates = new OwnUpdates(queue);
    this.orders = orders;
    this.scans = List.of(new ExpiryScan(orders, false), new ExpiryScan(orders, true));
    this.nowMillis = nowMillis;
    this.thread = new Thread(this::run, name + "-expiry");
    thread.setDaemon(true);
  }

  public void start() {
    thread.start();
  }

  @Override
  public void close() {
    isStopping = true;
    thread.interrupt();
    Stopping.await(thread);
  }

  private void run() {
    try (orders) {
      while (!isStopping) {
        boolean isAll = true;
        ReplicaReport report = view.report();
        if (CoreView.isActive(report) && !report.isStarting() && isOpen.getAsBoolean()) {
          isAll = look(report);
        }
        TimeUnit.MILLISECONDS.sleep(isAll ? PAUSE_MILLIS : SHORT_PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean look(ReplicaReport report) throws InterruptedException {
    boolean isAll = true;
    try {
      for (ExpiryScan scan : scans) {
        ExpiryScan.Step step = scan.step(report, nowMillis.getAsLong());
        for (Update update : step.updates()) {
          make(update);
        }
        isAll &= step.isAll();
      }
    } catch (RuntimeException e) {
      LOG.error("orders that nobody answers do not expire here for now: check the disk", e);
    }
    return isAll;
  }

  private void make(Update update) throws InterruptedException {
    long beganNanos = System.nanoTime();
    if (updates.make(update).isEmpty()) {
      LOG.info("an order does not expire for now: the update was refused");
    }
    TimeUnit.NANOSECONDS.sleep(RESTS * (System.nanoTime() - beganNanos));
  }
}
