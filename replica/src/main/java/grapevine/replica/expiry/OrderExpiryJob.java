package grapevine.replica.expiry;

import grapevine.common.time.HostClock;
import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.orders.UnansweredOrders;
import grapevine.ordering.state.ListCursor;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Update;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.InternalUpdateSubmitter;
import grapevine.replica.input.PublishedCoreState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Expires orders that no restaurant has answered in time. The job reads the committed orders, and
 * submits updates like any other caller. This job does not retry a refused update: another replica
 * manager submits the update after the grace period, or this replica manager does after a restart.
 */
public final class OrderExpiryJob {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** The pause if no order expires within it. An order that arrives overdue waits this long. */
  private static final Duration IDLE_PAUSE = Duration.ofSeconds(5);

  /** The pause while it catches up, so that it uses only a part of a processor. */
  private static final Duration SHORT_PAUSE = Duration.ofMillis(50);

  /**
   * After each update, it rests so many times longer than the update took. Otherwise a burst of
   * orders that nobody answers would slow down new orders ten minutes later.
   */
  private static final int RESTS = 4;

  /** Only a wrong clock dates orders in the future, so it looks for them seldom. */
  private static final Duration FUTURE_PAUSE = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(OrderExpiryJob.class);

  private final PublishedCoreState view;
  private final UnansweredOrders orders;
  private final InternalUpdateSubmitter updates;

  private final BooleanSupplier isOpen;
  private final List<OrderExpiryScan> scans;
  private final FutureOrderScan futureOrders;
  private final Supplier<TrustedDate> dates;
  private final HostClock clock;
  private final ArrayDeque<Update> due = new ArrayDeque<>();
  private boolean isCaughtUp;
  private long nextFutureScanNanos;

  /**
   * @param isOpen whether this replica manager takes updates
   */
  public OrderExpiryJob(
      PublishedCoreState view,
      InputQueue queue,
      UnansweredOrders orders,
      BooleanSupplier isOpen,
      Supplier<TrustedDate> dates,
      HostClock clock) {
    this.dates = dates;
    this.futureOrders = new FutureOrderScan(orders);
    this.isOpen = isOpen;
    this.view = view;
    this.orders = orders;
    this.updates = new InternalUpdateSubmitter(queue);

    this.scans = List.of(new OrderExpiryScan(orders, false), new OrderExpiryScan(orders, true));
    this.clock = clock;
    this.nextFutureScanNanos = clock.nanos();
  }

  /** Makes the next update, or looks for more. Returns the pause before the next call. */
  public Duration look() throws InterruptedException {
    if (due.isEmpty() && clock.nanos() - nextFutureScanNanos >= 0 && mayExpire(view.report())) {
      due.addAll(futureOrders.step(dates.get()));
      nextFutureScanNanos = clock.nanos() + FUTURE_PAUSE.toNanos();
    }
    if (due.isEmpty()) {
      if (!isAnyDueSoon()) {
        return IDLE_PAUSE;
      }
      scan();
    }
    Duration rest = due.isEmpty() ? Duration.ZERO : make(due.remove());
    return due.isEmpty() ? rest.plus(isCaughtUp ? PAUSE : SHORT_PAUSE) : rest;
  }

  private boolean isAnyDueSoon() {
    long now = clock.millis();
    long until = now - UnansweredOrders.ANSWER_MILLIS_MAX + IDLE_PAUSE.toMillis();
    return !orders
        .due(ListCursor.endOf(now - OrderExpiryScan.LOOK_BACK_MILLIS), until, 1)
        .isEmpty();
  }

  private boolean mayExpire(ReplicaStateReport report) {
    return PublishedCoreState.isActive(report) && !report.isStarting() && isOpen.getAsBoolean();
  }

  private void scan() {
    isCaughtUp = true;
    ReplicaStateReport report = view.report();
    if (!mayExpire(report)) {
      return;
    }
    try {
      for (OrderExpiryScan scan : scans) {
        OrderExpiryScan.ScanResult step = scan.step(report, clock.millis());
        due.addAll(step.updates());
        isCaughtUp &= step.isAll();
      }
    } catch (RuntimeException e) {
      LOG.error("cannot expire unanswered orders at the moment: check the disk", e);
    }
  }

  private Duration make(Update update) throws InterruptedException {
    long beganNanos = clock.nanos();
    if (updates.make(update).isEmpty()) {
      LOG.info("an unanswered order was not expired, because the update was refused");
    }
    return Duration.ofNanos(RESTS * (clock.nanos() - beganNanos));
  }
}
