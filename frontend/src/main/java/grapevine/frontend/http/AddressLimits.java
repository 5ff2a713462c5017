package grapevine.frontend.http;

import grapevine.common.LruMaps;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits how much one address can ask for, far above what an office, a school or a mobile network
 * needs. Each front end counts its own requests. Thread-safe.
 */
final class AddressLimits {
  static final int ADDRESSES_MAX = 20_000;

  private final LongSupplier nanos;

  /**
   * For each address and kind, the time at which everything so far would be done if it came at the
   * lasting rate. That is all a token bucket has to know.
   */
  private final Map<String, Map<Kind, Long>> doneNanos = LruMaps.map(ADDRESSES_MAX);

  /** What a request costs. Each kind from READ on also counts as those between READ and it. */
  enum Kind {
    /**
     * A menu asks for dozens. They are counted apart, so that they cannot keep anybody from
     * ordering.
     */
    PHOTO(20_000, TimeUnit.SECONDS.toNanos(1) / 400),
    READ(5_000, TimeUnit.SECONDS.toNanos(1) / 100),
    WRITE(300, TimeUnit.SECONDS.toNanos(1) / 10),

    /** A new entry of something that anybody could fill up: accounts, names, notices. */
    ENTRY(60, TimeUnit.MINUTES.toNanos(1) / 4);

    final int atOnceMax;
    final long intervalNanos;

    Kind(int atOnceMax, long intervalNanos) {
      this.atOnceMax = atOnceMax;
      this.intervalNanos = intervalNanos;
    }
  }

  AddressLimits(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Counts a request and returns 0; or returns how many nanoseconds it comes too early. */
  long take(String network, Kind kind) {
    long now = nanos.getAsLong();
    Map<Kind, Long> done = doneNanos.computeIfAbsent(network, first -> new EnumMap<>(Kind.class));
    synchronized (done) {
      Set<Kind> counted = kind == Kind.PHOTO ? EnumSet.of(kind) : EnumSet.range(Kind.READ, kind);
      long early = 0;
      for (Kind each : counted) {
        long ahead = done.getOrDefault(each, now) - now;
        early = Math.max(early, ahead - (each.atOnceMax - 1) * each.intervalNanos);
      }
      if (early == 0) {
        counted.forEach(
            each -> {
              long ahead = Math.max(0, done.getOrDefault(each, now) - now);
              done.put(each, now + ahead + each.intervalNanos);
            });
      }
      return early;
    }
  }
}
