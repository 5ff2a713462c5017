package grapevine.common;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Creates maps of limited size that evict the least recently used entry. Unlike {@link Caches},
 * these maps never evict a new entry, so a flood of other keys cannot easily reset a rate limit.
 */
public final class LruMaps {
  private LruMaps() {}

  /** Thread-safe, except for iteration. */
  public static <K, V> Map<K, V> map(int max) {
    return Collections.synchronizedMap(
        new LinkedHashMap<>(16, 0.75f, true) {
          private static final long serialVersionUID = 1;

          @Override
          protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > max;
          }
        });
  }
}
