package grapevine.ordering.tablets;

import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.accounts.Tablet;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** A stored fact: the names of a restaurant's tablets by their ids, without the removed ones. */
@NullMarked
public record PairedTablets(SortedMap<String, String> names) {
  public static final int MAX = 50;

  private static final PairedTablets NONE = new PairedTablets(new TreeMap<>());

  static String key(String restaurantId) {
    return ForcedStorageSchema.key("tablets", restaurantId);
  }

  /** The names of those that have not ended, by their ids. The caller may change the map. */
  static <E extends Exception> SortedMap<String, String> working(
      FactSource<E> facts, String restaurantId) throws E {
    SortedMap<String, String> working = new TreeMap<>();
    for (String id :
        facts.find(key(restaurantId), PairedTablets.class).orElse(NONE).names.keySet()) {
      Tablet tablet = facts.find(Tablet.key(id), Tablet.class).orElseThrow();
      if (!tablet.hasEnded(id, facts)) {
        working.put(id, tablet.name());
      }
    }
    return working;
  }
}
