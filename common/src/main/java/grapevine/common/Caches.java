package grapevine.common;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.function.ToIntFunction;

/**
 * Makes thread-safe caches of limited size. A full cache keeps what is used most often, so it may
 * drop a new entry at once. Use it only for values that can be computed again, and {@link LruMaps}
 * for limits and other state.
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

  public static <K, V> Cache<K, V> ofWeight(long weightMax, ToIntFunction<V> weigher) {
    return builder()
        .maximumWeight(weightMax)
        .<K, V>weigher((key, value) -> weigher.applyAsInt(value))
        .build();
  }
}
