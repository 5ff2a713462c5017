package grapevine.frontend.http;

import grapevine.common.LruMaps;
import grapevine.common.TokenBucket;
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
 * new order would reach its kitchen late, because answering requests quickly says nothing about the
 * work that follows them.
 *
 * <p>A customer who retries an order must learn what has become of it. So the retry of an order
 * that was admitted here counts as under way. One that went to another front end looks like a new
 * order, so an order beyond the limit may still be looked up. Thread-safe.
 */
public final class AdmissionControl {
  /** How many requests one customer may have running at once while there is room. */
  static final int CUSTOMER_MAX = 64;

  /** With little room, one customer gets at most a quarter of it, but at least four requests. */
  private static final int CUSTOMER_PART = 4;

  private static final int CUSTOMER_MIN = 4;

  /** So many requests beyond the limit may run for the orders that are under way. */
  static final int RESERVE = 256;

  // As parts of the time that a new order may take. Each limit slows what the next one gets.
  private static final double BROWSING_LATENESS_MAX = 0.4;
  private static final double QUOTE_LATENESS_MAX = 0.6;
  private static final double ORDER_LATENESS_MAX = 0.8;

  /** So many get in at once under any limit, such as those who have waited for a restart. */
  private static final int CUSTOMERS_AT_ONCE = 40;

  private static final int BROWSING_BURST = CUSTOMERS_AT_ONCE * AdaptiveRateLimit.CALLER_MIN;

  /** Minutes of orders on a busy machine. */
  static final int REMEMBERED_ORDERS_MAX = 20_000;

  /** In a second. A flood of orders must not spend the machine on looking them up. */
  static final int LOOKUPS_MAX = 200;

  private static final long LOG_NANOS = 10_000_000_000L;
  private static final Logger LOG = LoggerFactory.getLogger(AdmissionControl.class);

  private final HostClock clock;
  private final DoubleSupplier lateness;
  private final AdaptiveRateLimit browsing;
  private final AdaptiveRateLimit quotes;
  private final AdaptiveRateLimit orders;
  private final TokenBucket lookups;
  private final Map<Long, Boolean> admittedOrders = LruMaps.map(REMEMBERED_ORDERS_MAX);
  private final ConcurrencyLimit limit = new ConcurrencyLimit();
  private final Map<String, Integer> customers = new HashMap<>();
  private int underWay;
  private long refused;
  private long loggedNanos;

  /** What a request may do. */
  enum Verdict {
    ADMITTED,

    /** It may find the order of an earlier try, but place none. */
    LOOK_UP_ONLY,

    REFUSED
  }

  public AdmissionControl(HostClock clock) {
    this(clock, () -> 0);
  }

  /**
   * @param lateness how long a new order would wait for its kitchen, as a part of the time that it
   *     may wait
   */
  public AdmissionControl(HostClock clock, DoubleSupplier lateness) {
    this.lateness = lateness;
    this.browsing = new AdaptiveRateLimit(BROWSING_LATENESS_MAX, BROWSING_BURST, clock.nanos());
    this.quotes = new AdaptiveRateLimit(QUOTE_LATENESS_MAX, CUSTOMERS_AT_ONCE, clock.nanos());
    this.orders = new AdaptiveRateLimit(ORDER_LATENESS_MAX, CUSTOMERS_AT_ONCE, clock.nanos());
    this.lookups = new TokenBucket(LOOKUPS_MAX, 1_000_000_000 / LOOKUPS_MAX, clock.nanos());
    this.clock = clock;
    this.loggedNanos = clock.nanos() - LOG_NANOS;
  }

  /** The time by which requests are measured. */
  long nanos() {
    return clock.nanos();
  }

  /**
   * For all but orders. Unless the request is refused, it must {@link #leave}.
   *
   * @param caller empty if nothing tells this caller from others
   */
  synchronized Verdict enter(Priority priority, String caller) {
    return count(hasRoomFor(priority, caller) ? Verdict.ADMITTED : Verdict.REFUSED);
  }

  /**
   * The same for an order.
   *
   * @param id the same for all tries of one order
   */
  synchronized Verdict enterOrder(long id, String caller) {
    boolean isRetry = admittedOrders.get(id) != null;
    if (hasRoomFor(isRetry ? Priority.UNDER_WAY : Priority.ORDER, caller)) {
      admittedOrders.put(id, true);
      return count(Verdict.ADMITTED);
    }
    if (lookups.timeUntilToken(clock.nanos()) == 0 && hasRoomFor(Priority.UNDER_WAY, caller)) {
      lookups.take(clock.nanos());
      return count(Verdict.LOOK_UP_ONLY);
    }
    return count(Verdict.REFUSED);
  }

  private boolean hasRoomFor(Priority priority, String caller) {
    int most = limit.get();
    long nowNanos = clock.nanos();
    return switch (priority) {
      case UNDER_WAY -> underWay < most + RESERVE;
      case ORDER -> underWay < most && orders.admit(caller, lateness, nowNanos);
      case QUOTE ->
          underWay < (limit.isCut() ? most * 3 / 4 : most)
              && quotes.admit(caller, lateness, nowNanos);
      case BROWSING ->
          underWay < (limit.isCut() ? most / 2 : most)
              && browsing.admit(caller, lateness, nowNanos);
    };
  }

  private Verdict count(Verdict verdict) {
    if (verdict != Verdict.REFUSED) {
      underWay++;
    }
    if (verdict != Verdict.ADMITTED) {
      refused++;
      logRefusals();
    }
    return verdict;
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
