package grapevine.common;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.function.ToIntFunction;

/**
 * Creates thread-safe caches of limited size. A full cache keeps its most frequently used entries,
 * so it may evict a new entry immediately. Use these caches only for values that can be recomputed,
 * and {@link LruMaps} for rate limits and other state.
 */
public final class Caches {
  private Caches() {}

  /** Its maintenance runs on the calling thread, so it starts no threads. */
  public static Caffeine<Object, Object> builder() {
    return Caffeine.newBuilder().executor(Runnable::run);
  }

  public static <K, V> Cache<K, V> ofSize(long entriesMax) {
    return builder().maximumSize(entriesMax).build();
  }

  /** The weights are bytes, and their limit follows the heap ({@link HeapBudget}). */
  public static <K, V> Cache<K, V> ofWeight(long weightMax, ToIntFunction<V> weigher) {
    return builder()
        .maximumWeight(HeapBudget.scale(weightMax))
        .<K, V>weigher((key, value) -> weigher.applyAsInt(value))
        .build();
  }
}
