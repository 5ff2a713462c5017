package grapevine.common;

import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Makes maps of limited size that drop the entry that was not used for longest. */
public final class LastUsed {
  private LastUsed() {}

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

  /** Drops the entries that were not used for longest, while all together weigh too much. */
  public static final class Weighed<K, V> {
    private final Map<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long weightMax;
    private final ToIntFunction<V> weigher;
    private long weight;

    public Weighed(long weightMax, ToIntFunction<V> weigher) {
      this.weightMax = weightMax;
      this.weigher = weigher;
    }

    /** Null if there is none. */
    public synchronized V get(K key) {
      return entries.get(key);
    }

    public synchronized void put(K key, V value) {
      V replaced = entries.put(key, value);
      weight += weigher.applyAsInt(value) - (replaced == null ? 0 : weigher.applyAsInt(replaced));
      for (Iterator<V> eldest = entries.values().iterator(); weight > weightMax; eldest.remove()) {
        weight -= weigher.applyAsInt(eldest.next());
      }
    }
  }
}
