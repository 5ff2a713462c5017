package grapevine.ordering.tablets;

import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** A stored fact: the names of a restaurant's tablets by their ids, without the removed ones. */
@NullMarked
public record PairedTablets(SortedMap<String, String> names) {
  public static final int MAX = 50;

  static final PairedTablets NONE = new PairedTablets(new TreeMap<>());

  static String key(String restaurantId) {
    return ForcedStorageSchema.key("tablets", restaurantId);
  }

  static SortedMap<String, String> in(ForcedState state, String restaurantId) {
    return new TreeMap<>(state.find(key(restaurantId), PairedTablets.class).orElse(NONE).names);
  }
}
