package grapevine.frontend.http;

import grapevine.common.LruMaps;
import grapevine.common.TokenBucket;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Rate limits per IP address, set far above what an office, a school or a mobile network needs.
 * Each front end counts requests separately. Thread-safe.
 */
final class IpRateLimits {
  static final int ADDRESSES_MAX = 20_000;

  private final LongSupplier nanos;

  private final Map<String, Map<Kind, TokenBucket>> byAddress = LruMaps.map(ADDRESSES_MAX);

  /**
   * The rate limit that applies to a request. A WRITE also counts as a READ, and an ENTRY as both.
   */
  enum Kind {
    /**
     * A menu asks for dozens. They are counted apart, so that they cannot keep anybody from
     * ordering.
     */
    PHOTO(20_000, TimeUnit.SECONDS.toNanos(1) / 400),
    /** A kitchen's answer to a new order. It must not wait behind a tablet's upload. */
    ANSWER(300, TimeUnit.SECONDS.toNanos(1) / 10),
    READ(5_000, TimeUnit.SECONDS.toNanos(1) / 100),
    WRITE(300, TimeUnit.SECONDS.toNanos(1) / 10),

    /** A new entry of something that anybody could fill up: accounts, names, notices. */
    ENTRY(60, TimeUnit.MINUTES.toNanos(1) / 4);

    final int burst;
    final long intervalNanos;

    Kind(int burst, long intervalNanos) {
      this.burst = burst;
      this.intervalNanos = intervalNanos;
    }
  }

  IpRateLimits(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Counts a request and returns 0; or returns how many nanoseconds it comes too early. */
  long take(String network, Kind kind) {
    long now = nanos.getAsLong();
    Map<Kind, TokenBucket> buckets =
        byAddress.computeIfAbsent(network, first -> new EnumMap<>(Kind.class));
    synchronized (buckets) {
      Set<Kind> counted =
          kind.compareTo(Kind.READ) < 0 ? EnumSet.of(kind) : EnumSet.range(Kind.READ, kind);
      long early = 0;
      for (Kind each : counted) {
        TokenBucket bucket =
            buckets.computeIfAbsent(
                each, first -> new TokenBucket(first.burst, first.intervalNanos, now));
        early = Math.max(early, bucket.timeUntilToken(now));
      }
      if (early == 0) {
        counted.forEach(each -> buckets.get(each).take(now));
      }
      return early;
    }
  }
}
