package grapevine.frontend.http;

import grapevine.common.LruMaps;
import grapevine.common.time.HostClock;
import grapevine.protocol.RetryBudget;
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

  /** So many lookups may come at once, such as for the orders of a front end that has failed. */
  static final int LOOKUPS_MAX = 200;

  /** As {@link RetryBudget#earn} counts time. */
  private static final long TICK_NANOS = 10_000_000;

  /** {@link #admittedPart} is an average over about so many requests. */
  private static final int RECENT_REQUESTS = 256;

  private static final long LOG_NANOS = 10_000_000_000L;
  private static final Logger LOG = LoggerFactory.getLogger(AdmissionControl.class);

  private final HostClock clock;
  private final DoubleSupplier lateness;
  private final AdaptiveRateLimit browsing;
  private final AdaptiveRateLimit quotes;
  private final AdaptiveRateLimit orders;
  private final RetryBudget lookups = new RetryBudget(LOOKUPS_MAX);
  private final Map<Long, Boolean> admittedOrders = LruMaps.map(REMEMBERED_ORDERS_MAX);
  private final ConcurrencyLimit limit = new ConcurrencyLimit();
  private final Map<String, Integer> customers = new HashMap<>();
  private int underWay;
  private double admittedPart = 1;
  private long refused;
  private long loggedNanos;
  private long earnedNanos;

  /** What a request may do. */
  enum Verdict {
    ADMITTED,

    /** It may find the order of an earlier try, but place none. */
    LOOK_UP_ONLY,

    REFUSED
  }

  public AdmissionControl(HostClock clock) {
    this(clock, () -> 0, () -> 0);
  }

  /**
   * Both waits are given as parts of the time in which a new order has to reach its kitchen.
   *
   * @param socketWait how long requests wait before they are read
   * @param laterWait how long a placed order waits for its payment and its kitchen's stream
   */
  public AdmissionControl(HostClock clock, DoubleSupplier socketWait, DoubleSupplier laterWait) {
    // Refused requests wait in the sockets too, and refusing more orders would not end their part
    // of the wait. If it counted, a flood would keep lowering the rate of orders.
    this.lateness = () -> admittedPart * socketWait.getAsDouble() + laterWait.getAsDouble();
    this.browsing = new AdaptiveRateLimit(BROWSING_LATENESS_MAX, BROWSING_BURST, clock.nanos());
    this.quotes = new AdaptiveRateLimit(QUOTE_LATENESS_MAX, CUSTOMERS_AT_ONCE, clock.nanos());
    this.orders = new AdaptiveRateLimit(ORDER_LATENESS_MAX, CUSTOMERS_AT_ONCE, clock.nanos());
    this.earnedNanos = clock.nanos();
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
      lookups.earn(1);
      return count(Verdict.ADMITTED);
    }
    boolean mayLookUp = hasRoomFor(Priority.UNDER_WAY, caller) && payForLookup();
    return count(mayLookUp ? Verdict.LOOK_UP_ONLY : Verdict.REFUSED);
  }

  /**
   * In a flood, nearly every lookup finds nothing, but it costs the cluster a query. So their
   * number follows what the cluster manages: one for ten admitted orders, and ten more a second.
   */
  private boolean payForLookup() {
    long ticks = (clock.nanos() - earnedNanos) / TICK_NANOS;
    earnedNanos += ticks * TICK_NANOS;
    lookups.earn(ticks);
    return lookups.spend();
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
    admittedPart += ((verdict == Verdict.ADMITTED ? 1 : 0) - admittedPart) / RECENT_REQUESTS;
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
