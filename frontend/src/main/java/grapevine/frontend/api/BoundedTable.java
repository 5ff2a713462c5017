package grapevine.frontend.api;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map of limited size. When it is full, it drops the oldest entry. Not thread-safe. */
public final class BoundedTable<V> {
  private final Map<String, V> entries;

  public BoundedTable(int max) {
    entries =
        new LinkedHashMap<>() {
          private static final long serialVersionUID = 1;

          @Override
          protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
            return size() > max;
          }
        };
  }

  /** The value, or null. */
  public V get(String key) {
    return entries.get(key);
  }

  /** Adds or replaces an entry, which becomes the newest. */
  public void put(String key, V value) {
    entries.remove(key);
    entries.put(key, value);
  }

  public void remove(String key) {
    entries.remove(key);
  }
}
