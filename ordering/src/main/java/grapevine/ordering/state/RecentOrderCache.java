package grapevine.ordering.state;

import com.github.benmanes.caffeine.cache.Cache;
import grapevine.common.Caches;
import grapevine.common.LruMaps;
import grapevine.protocol.CallId;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Caches the state of recently changed orders: all open orders that fit, and the most recently
 * finished ones. Only {@code WorkListUpdater} writes to this cache, and it replaces or removes an
 * order whenever a row changes that order. Any thread may read the cache.
 */
public final class RecentOrderCache {
  /**
   * The state of one order. The package {@code orders} defines it; this cache needs only its size.
   */
  public interface State {
    /** The size of the order's rows as JSON. */
    int bytes();
  }

  /** About 15,000 orders. */
  private static final int BYTES_MAX = 48 << 20;

  /** With so many in memory, an order is kept only from its first event on. */
  private static final int CROWDED = 8_000;

  /**
   * A finished order stays for a moment, because streams and notifications are about to read it.
   */
  static final int FINISHED_MAX = 512;

  /**
   * @param sequence of the row from which on this is the order's state
   * @param previous for readers whose view lacks that row; may be null
   */
  private record Version(long sequence, State progress, Version previous) {
    /** Parsed rows take about three times the room of their JSON. */
    int bytes() {
      return 500 + 3 * progress.bytes();
    }
  }

  /** Several readers ask for an order within a moment of its change, and then nobody does. */
  private static final int COMPUTED_MAX = 256;

  private record Computed(Object inputs, Object value) {}

  private final Cache<CallId, Version> orders = Caches.ofWeight(BYTES_MAX, Version::bytes);
  private final Set<CallId> finished = new LinkedHashSet<>();
  private final Map<CallId, Computed> computed = LruMaps.map(COMPUTED_MAX);

  /**
   * The order in the view that ends at this sequence number. Empty if it must be read from rows.
   */
  public <T extends State> Optional<T> find(CallId order, long upTo, Class<T> type) {
    Version version = orders.getIfPresent(order);
    while (version != null && version.sequence > upTo) {
      version = version.previous;
    }
    return Optional.ofNullable(version).map(Version::progress).map(type::cast);
  }

  /** See {@link CommittedState#computedFrom}. Any thread may call this. */
  @SuppressWarnings("unchecked") // Equal inputs have the same type, and so have their values.
  <I, V> V computedFrom(CallId order, I inputs, Function<I, V> compute) {
    Computed last = computed.get(order);
    if (last == null || !last.inputs.equals(inputs)) {
      last = new Computed(inputs, compute.apply(inputs));
      computed.put(order, last);
    }
    return (V) last.value;
  }

  /** A flood of orders that nobody answers must not slow down the writer, or displace others. */
  public void putNew(CallId order, State progress, long sequence) {
    if (orders.estimatedSize() < CROWDED) {
      put(order, progress, sequence, true);
    }
  }

  /**
   * @param isOpen whether the order is in any work list
   */
  public void put(CallId order, State progress, long sequence, boolean isOpen) {
    Version last = orders.policy().getIfPresentQuietly(order);
    Version previous = last == null ? null : new Version(last.sequence, last.progress, null);
    orders.put(order, new Version(sequence, progress, previous));
    finished.remove(order);
    if (!isOpen && finished.add(order) && finished.size() > FINISHED_MAX) {
      remove(finished.iterator().next());
    }
  }

  void clear() {
    finished.clear();
    orders.invalidateAll();
    computed.clear();
  }

  public void remove(CallId order) {
    finished.remove(order);
    orders.invalidate(order);
    computed.remove(order);
  }
}
