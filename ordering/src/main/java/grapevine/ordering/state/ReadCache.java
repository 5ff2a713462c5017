package grapevine.ordering.state;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import grapevine.common.Caches;
import grapevine.common.HeapBudget;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/**
 * Caches values that are computed from committed rows. {@link CommittedState} records which keys
 * were read to compute a cached value, also through other caches, and a new row under one of them
 * invalidates the value. A cached value must therefore depend on nothing but its key and the rows:
 * not on the time, the feature level or the timestamps. Thread-safe.
 */
public final class ReadCache<K, V> {
  /** Roughly what an entry costs beside its value, and what each key costs that it has read. */
  private static final int ENTRY_BYTES = 300;

  private static final int READ_BYTES = 130;

  private final Cache<K, CacheInvalidator.Entry<V>> entries;
  private final Predicate<V> isKept;
  private final ObjLongConsumer<K> onChange;

  /** Computes a value, which is never null. */
  public interface Reading<V> {
    V read() throws CommittedState.Outdated;
  }

  private ReadCache(
      Caffeine<? super K, ? super CacheInvalidator.Entry<V>> builder,
      Predicate<V> isKept,
      ObjLongConsumer<K> onChange) {
    this.entries =
        builder
            .<K, CacheInvalidator.Entry<V>>removalListener((key, old, why) -> old.invalidate())
            .build();
    this.isKept = isKept;
    this.onChange = onChange;
  }

  /**
   * @param bytes estimates the size of a value
   */
  public static <K, V> ReadCache<K, V> of(
      long bytesMax, ToIntFunction<V> bytes, Predicate<V> isKept) {
    return new ReadCache<>(
        Caches.builder()
            .maximumWeight(HeapBudget.scale(bytesMax))
            .<K, CacheInvalidator.Entry<V>>weigher((key, entry) -> weigh(entry, bytes)),
        isKept,
        (key, sequence) -> {});
  }

  public static <K, V> ReadCache<K, V> of(long bytesMax, ToIntFunction<V> bytes) {
    return of(bytesMax, bytes, value -> true);
  }

  /**
   * A cache that drops nothing, and so is faster. The caller must limit the number of keys.
   *
   * @param onChange gets the key of each value that becomes invalid, and the sequence number of the
   *     row that has caused it. It must not block
   */
  public static <K, V> ReadCache<K, V> ofAll(Predicate<V> isKept, ObjLongConsumer<K> onChange) {
    return new ReadCache<>(Caches.builder(), isKept, onChange);
  }

  /** The value as this state gives it. */
  public V get(K key, CommittedState state, Reading<V> reading) throws CommittedState.Outdated {
    Optional<V> cached = find(key, state);
    return cached.isPresent() ? cached.get() : read(key, state, reading);
  }

  /** Empty if the value has to be read. */
  public Optional<V> find(K key, CommittedState state) {
    CacheInvalidator.Entry<V> entry = state.isCaching() ? entries.getIfPresent(key) : null;
    V value = entry == null || entry.sequence > state.sequence() ? null : entry.value.get();
    if (value != null) {
      state.record(entry.reads);
    }
    return Optional.ofNullable(value);
  }

  /** Reads the value, even if it is cached, and caches it. */
  public V read(K key, CommittedState state, Reading<V> reading) throws CommittedState.Outdated {
    Set<CacheInvalidator.Read> reads = new HashSet<>();
    V value = state.recording(reads, reading);
    if (state.isCaching() && isKept.test(value)) {
      LongConsumer changed = sequence -> onChange.accept(key, sequence);
      CacheInvalidator.Entry<V> entry =
          state.dependencies().add(value, state.sequence(), state.generation(), reads, changed);
      // A reader with an old view must not displace the value of a newer one.
      if (entry.value.get() != null) {
        entries.put(key, entry);
      }
    }
    return value;
  }

  /** Frees the memory of values that nobody will ask for again. */
  public void removeIf(Predicate<K> isUnneeded) {
    entries.asMap().keySet().removeIf(isUnneeded);
  }

  /** Replaces each value by an equivalent one. */
  public void replaceAll(UnaryOperator<V> equivalent) {
    for (CacheInvalidator.Entry<V> entry : entries.asMap().values()) {
      entry.value.updateAndGet(value -> value == null ? null : equivalent.apply(value));
    }
  }

  /** The estimated size of all entries; 0 for {@link #ofAll}. */
  public long bytes() {
    return entries.policy().eviction().map(size -> size.weightedSize().orElse(0)).orElse(0L);
  }

  private static <V> int weigh(CacheInvalidator.Entry<V> entry, ToIntFunction<V> bytes) {
    V value = entry.value.get();
    return ENTRY_BYTES
        + READ_BYTES * entry.reads.size()
        + (value == null ? 0 : bytes.applyAsInt(value));
  }
}
