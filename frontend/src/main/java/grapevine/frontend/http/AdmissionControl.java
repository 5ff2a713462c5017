package grapevine.frontend.http;

import grapevine.common.time.HostClock;
import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how many requests a front end processes concurrently. A request is either admitted with
 * all its steps or rejected before any work is done for it, so no work is wasted on requests that
 * cannot finish. Rejecting a request is cheap and never blocks.
 *
 * <p>Requests of a lower {@link Priority} are refused sooner. Their rate is also limited while a
 * new order would reach its kitchen or get its payment page late, because answering requests
 * quickly says nothing about the work that follows them. Thread-safe.
 */
public final class AdmissionControl {
  /** How many requests one customer may have running at once while there is room. */
  static final int CUSTOMER_MAX = 64;

  /** With little room, one customer gets at most a quarter of it, but at least four requests. */
  private static final int CUSTOMER_PART = 4;

  private static final int CUSTOMER_MIN = 4;

  /** So many requests beyond the limit may run for the orders that are under way. */
  static final int RESERVE = 256;

  // As parts of the time that a new order may take. Browsing stops first, and so slows checkouts.
  private static final double BROWSING_LATENESS_MAX = 0.4;
  private static final double CHECKOUT_LATENESS_MAX = 0.6;

  private static final long LOG_NANOS = 10_000_000_000L;
  private static final Logger LOG = LoggerFactory.getLogger(AdmissionControl.class);

  private final HostClock clock;
  private final DoubleSupplier lateness;
  private final AdaptiveRateLimit browsing;
  private final AdaptiveRateLimit checkouts;
  private final ConcurrencyLimit limit = new ConcurrencyLimit();
  private final Map<String, Integer> customers = new HashMap<>();
  private int underWay;
  private long refused;
  private long loggedNanos;

  public AdmissionControl(HostClock clock) {
    this(clock, () -> 0);
  }

  /**
   * @param lateness how long a new order would wait for its kitchen or its payment page, as a part
   *     of the time that it may wait
   */
  public AdmissionControl(HostClock clock, DoubleSupplier lateness) {
    this.lateness = lateness;
    this.browsing = new AdaptiveRateLimit(BROWSING_LATENESS_MAX, clock.nanos());
    this.checkouts = new AdaptiveRateLimit(CHECKOUT_LATENESS_MAX, clock.nanos());
    this.clock = clock;
    this.loggedNanos = clock.nanos() - LOG_NANOS;
  }

  /** The time by which requests are measured. */
  long nanos() {
    return clock.nanos();
  }

  /** Returns false when the limit is reached. After true, the caller must call {@link #leave}. */
  synchronized boolean enter(Priority priority) {
    if (!hasRoomFor(priority)) {
      refused++;
      logRefusals();
      return false;
    }
    underWay++;
    return true;
  }

  private boolean hasRoomFor(Priority priority) {
    int most = limit.get();
    return switch (priority) {
      case UNDER_WAY -> underWay < most + RESERVE;
      case CHECKOUT -> underWay < most && checkouts.admit(lateness, clock.nanos());
      case BROWSING ->
          underWay < (limit.isCut() ? most / 2 : most) && browsing.admit(lateness, clock.nanos());
    };
  }

  /**
   * @param reply null if the request failed without a reply
   */
  synchronized void leave(long admittedNanos, Reply reply) {
    underWay--;
    // Client errors are often answered without the cluster, so their times say nothing about it.
    if (reply != null && (reply.isSuccess() || reply.status() >= 500)) {
      limit.ended(admittedNanos, clock.nanos(), reply.isOverloaded(), underWay + 1);
    }
  }

  /**
   * Returns false when this customer already has too many requests running. After true, the caller
   * must call {@link #leaveCustomer}.
   */
  public synchronized boolean enterCustomer(String id) {
    int running = customers.getOrDefault(id, 0);
    int most = Math.min(CUSTOMER_MAX, Math.max(CUSTOMER_MIN, limit.get() / CUSTOMER_PART));
    if (running >= most) {
      return false;
    }
    customers.put(id, running + 1);
    return true;
  }

  /** How many requests may run at once, by the latest measurement. */
  public synchronized int limit() {
    return limit.get();
  }

  public synchronized int underWay() {
    return underWay;
  }

  public synchronized void leaveCustomer(String id) {
    customers.computeIfPresent(id, (same, running) -> running == 1 ? null : running - 1);
  }

  private void logRefusals() {
    long nowNanos = clock.nanos();
    if (nowNanos - loggedNanos >= LOG_NANOS) {
      LOG.warn("overloaded: {} requests were refused, and {} are running", refused, underWay);
      loggedNanos = nowNanos;
      refused = 0;
    }
  }
}
