package grapevine.replica.reservation;

import grapevine.ordering.orders.AdjustReservation;
import grapevine.ordering.orders.Adjustments;
import grapevine.replica.input.CoreView;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.OwnUpdates;
import grapevine.replica.process.Stopping;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets orders give back what they took, or take it again, on a thread of its own (invariant 31). A
 * front end does it at once for the orders that it ends. This is for all others, such as expired
 * ones. Every replica manager tries, because the same update counts once.
 */
public final class Adjuster implements AutoCloseable {
  private static final long PAUSE_MILLIS = 250;
  private static final Logger LOG = LoggerFactory.getLogger(Adjuster.class);

  private final CoreView view;
  private final OwnUpdates updates;
  private final Adjustments adjustments;
  private final Thread thread;
  private volatile boolean isStopping;

  public Adjuster(String name, CoreView view, InputQueue queue, Adjustments adjustments) {
    this.view = view;
    this.updates = new OwnUpdates(queue);
    this.adjustments = adjustments;
    this.thread = new Thread(this::run, name + "-reservations");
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
    try (adjustments) {
      while (!isStopping) {
        if (CoreView.isActive(view.report())) {
          look();
        }
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** An order stays listed until it is adjusted, so a later look repeats what was refused. */
  private void look() throws InterruptedException {
    try {
      for (AdjustReservation adjustment : adjustments.next()) {
        if (!updates.force(adjustment.toUpdate())) {
          return;
        }
      }
    } catch (RuntimeException e) {
      LOG.error("orders give nothing back here for now: check the disk", e);
    }
  }
}
